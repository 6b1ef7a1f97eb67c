package io.helenus.test.simulation.data.transaction;

import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;

import io.helenus.test.simulation.data.Answer;
import io.helenus.test.simulation.data.DataNode;
import io.helenus.test.simulation.data.Query;
import io.helenus.test.simulation.data.QuietReader;
import java.util.ArrayList;
import java.util.List;

/// A row with the list `l`, and with `last`, which every append sets to its value.
///
/// @param c the clustering key in [#WIDE]; unused in [#NARROW]
record ListRow(String table, int p, int c) {
    /// Two rows in each partition.
    static final String WIDE = "wide";

    static final String NARROW = "narrow";
    static final String FULL = " WITH transactional_mode = 'full'";
    static final String CREATE_WIDE =
            "CREATE TABLE wide (p int, c int, l list<int>, last int, PRIMARY KEY (p, c))";
    static final String CREATE_NARROW =
            "CREATE TABLE narrow (p int PRIMARY KEY, l list<int>, last int)";

    /// A table like [#NARROW].
    static String create(String table) {
        return CREATE_NARROW.replace(NARROW, table);
    }

    /// The values of all lists of such a table, by a scan, which neither waits for locks nor recovers them.
    static List<Integer> scan(QuietReader reader, DataNode node, String table) {
        Answer answer = reader.read(node, Query.of(QUORUM, "SELECT l FROM " + table));
        List<Integer> values = new ArrayList<>();
        for (int row = 0; row < answer.rows().size(); row++) {
            values.addAll(answer.list(row, 0));
        }
        return values;
    }

    /// The rows of so many partitions in each table.
    static List<ListRow> all(int partitions) {
        List<ListRow> rows = new ArrayList<>();
        for (int p = 0; p < partitions; p++) {
            rows.add(new ListRow(WIDE, p, 0));
            rows.add(new ListRow(WIDE, p, 1));
            rows.add(new ListRow(NARROW, 2 * p, 0)); // only some share a token with WIDE
        }
        return rows;
    }

    boolean isWide() {
        return table.equals(WIDE);
    }

    String where() {
        return " WHERE p = " + p + (isWide() ? " AND c = " + c : "");
    }

    String select() {
        return "SELECT l, last FROM " + table + where();
    }

    String append(int value) {
        return "UPDATE %s SET l = l + [%d], last = %d%s".formatted(table, value, value, where());
    }

    @Override
    public String toString() {
        return table + "/" + p + (isWide() ? "/" + c : "");
    }
}
