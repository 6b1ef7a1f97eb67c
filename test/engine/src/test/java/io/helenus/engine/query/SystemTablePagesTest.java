package io.helenus.engine.query;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.helenus.engine.Helenus;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// System tables resume after the last key of a page, and compute only the rows that a read reaches.
class SystemTablePagesTest {
    private static final int TABLES = 30;
    private static final String COLUMNS =
            "SELECT table_name, column_name FROM system_schema.columns";

    @TempDir static Path directory;
    private static Helenus helenus;
    private static LocalNode node;

    @BeforeAll
    static void start() throws IOException {
        helenus = Helenus.embedded().dataDirectory(directory).start();
        node = new LocalNode(helenus);
        node.run("CREATE KEYSPACE few", "CREATE KEYSPACE many", "CREATE KEYSPACE changing");
        for (int i = 0; i < TABLES; i++) {
            node.run("CREATE TABLE many.t%d (k int PRIMARY KEY, a int, b int)".formatted(i));
        }
        node.run("CREATE TABLE few.t1 (k int PRIMARY KEY, a int, b int)");
    }

    @AfterAll
    static void stop() throws IOException {
        helenus.close();
    }

    private static List<String> rows(String query, int pageSize) {
        List<String> rows = new ArrayList<>();
        byte[] state = null;
        do {
            Answer page = node.query(query, pageSize, state);
            assertThat(page.isRows()).as("%s", page.lines()).isTrue();
            rows.addAll(page.lines().subList(1, page.lines().size()));
            state = page.pagingState();
        } while (state != null);
        return rows;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                COLUMNS,
                COLUMNS + " PER PARTITION LIMIT 4 LIMIT 13",
                COLUMNS + " WHERE keyspace_name = 'many' ORDER BY table_name DESC",
                COLUMNS + " WHERE keyspace_name IN ('few', 'many') ORDER BY table_name DESC",
                COLUMNS + " WHERE kind = 'clustering' ALLOW FILTERING",
                "SELECT DISTINCT keyspace_name FROM system_schema.columns",
                "SELECT table_name, count(*) FROM system_schema.columns GROUP BY keyspace_name, table_name",
                "SELECT keyspace_name, count(*) FROM system_schema.columns GROUP BY keyspace_name",
                "SELECT table_name, column_name FROM system_virtual_schema.columns",
                "SELECT table_name, range_start FROM system.table_estimates WHERE keyspace_name = 'few'",
                "SELECT keyspace_name, table_name FROM system_views.disk_usage",
                "SELECT name FROM system_views.settings"
            })
    void pagesOfAnySizeHaveTheSameRows(String query) {
        List<String> whole = rows(query, 0);
        assertThat(whole).hasSizeGreaterThan(3);
        assertThat(rows(query, 1)).isEqualTo(whole);
        assertThat(rows(query, 7)).isEqualTo(whole);
    }

    @Test
    void restrictionsOfTheKeySelectTheirRows() {
        String many = COLUMNS + " WHERE keyspace_name = 'many' AND ";
        assertThat(rows(many + "table_name IN ('t2', 'none', 't10') AND column_name > 'a'", 1))
                .containsExactly(": 't10', 'b'", ": 't10', 'k'", ": 't2', 'b'", ": 't2', 'k'");
        assertThat(rows(many + "(table_name, column_name) > ('t8', 'b')", 2))
                .containsExactly(": 't8', 'k'", ": 't9', 'a'", ": 't9', 'b'", ": 't9', 'k'");
        assertThat(rows(many + "table_name >= 't1' AND table_name <= 't10'", 2)).hasSize(6);
        assertThat(rows(many + "table_name = ''", 2)).isEmpty();
    }

    @Test
    void aTableThatIsDroppedBetweenPagesDisplacesNoOther() {
        for (String name : List.of("a", "b", "c")) {
            node.run("CREATE TABLE changing.%s (k int PRIMARY KEY)".formatted(name));
        }
        String query =
                "SELECT table_name FROM system_schema.tables WHERE keyspace_name = 'changing'";
        Answer first = node.query(query, 1, null);
        node.run("DROP TABLE changing.a");
        assertThat(node.query(query, 5, first.pagingState()).lines()).endsWith(": 'b'", ": 'c'");
    }

    /// The node executes these reads on the calling thread.
    private static long allocated(String query, int pageSize) {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        assertThat(rows(query, pageSize)).isNotEmpty();
        long before = threads.getCurrentThreadAllocatedBytes();
        var _ = rows(query, pageSize);
        return threads.getCurrentThreadAllocatedBytes() - before;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"system_schema.tables", "system_schema.columns", "system.size_estimates"})
    void aReadByKeyComputesOnlyItsTable(String table) {
        String query =
                "SELECT * FROM " + table + " WHERE keyspace_name = '%s' AND table_name = 't1'";
        long alone = allocated(query.formatted("few"), 100);
        assertThat(allocated(query.formatted("many"), 100)).isLessThan(alone * 3 / 2);
        assertThat(allocated("SELECT keyspace_name FROM " + table, 0)).isGreaterThan(2 * alone);
    }

    @ParameterizedTest
    @ValueSource(strings = {"system_schema.columns", "system_views.metrics"})
    void aScanComputesEachRowOnceForAllPages(String table) {
        String query = "SELECT * FROM " + table;
        assertThat(allocated(query, 50)).isLessThan(2 * allocated(query, 0));
    }
}
