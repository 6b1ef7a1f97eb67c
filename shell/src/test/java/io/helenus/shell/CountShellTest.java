package io.helenus.shell;

import static io.helenus.shell.FakeClient.column;
import static io.helenus.shell.FakeClient.columns;
import static io.helenus.shell.FakeClient.rows;
import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.driver.api.core.DriverTimeoutException;
import com.datastax.oss.driver.api.core.servererrors.InvalidQueryException;
import com.datastax.oss.driver.api.core.type.DataTypes;
import io.helenus.shell.client.CqlClient.Column;
import io.helenus.shell.client.CqlClient.Page;
import io.helenus.shell.client.CqlClient.Request;
import io.helenus.shell.client.CqlException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Counts a table of which one request can read only a limited number of rows.
class CountShellTest {
    private static final Pattern RANGE = Pattern.compile("> (-?\\d+) AND .* <= (-?\\d+)");

    private final NavigableMap<Long, Integer> rowsByToken = new TreeMap<>();
    private ShellFixture shell;
    private int rowsPerRequest = 300;
    private int pageSizeMax = Integer.MAX_VALUE;

    @BeforeEach
    void createTable(@TempDir Path folder) {
        new Random(1).longs(20_000).forEach(token -> rowsByToken.put(token, 1));
        for (long boundary = -511; boundary < 512; boundary++) {
            rowsByToken.put(boundary << 54, 1);
        }
        rowsByToken.put(Long.MIN_VALUE + 1, 1);
        rowsByToken.put(Long.MAX_VALUE, 50_000);
        List<Column> schema = new ArrayList<>(columns("", "", "column_name", "kind"));
        schema.add(column("position", DataTypes.INT));
        shell = new ShellFixture(folder);
        shell.client
                .on("system_schema.columns", rows(schema, List.of("k", "partition_key", 0)))
                .on("FROM ks.t", this::respond);
        usePartitioner("Murmur3Partitioner");
    }

    private void usePartitioner(String name) {
        shell.client.on("SELECT partitioner", rows(columns("", "", "partitioner"), List.of(name)));
    }

    private Page respond(Request request) {
        if (request.pageSize() > pageSizeMax) {
            throw new CqlException(
                    "InvalidRequest",
                    "Guardrail page_size violated",
                    new InvalidQueryException(null, ""));
        }
        Matcher range = RANGE.matcher(request.cql());
        boolean isBounded = range.find();
        long after = isBounded ? Long.parseLong(range.group(1)) : Long.MIN_VALUE;
        long last = isBounded ? Long.parseLong(range.group(2)) : Long.MAX_VALUE;
        int count =
                rowsByToken.subMap(after, false, last, true).values().stream()
                        .reduce(0, Integer::sum);
        if (request.cql().contains("FILTERING")) {
            read(count); // a page may have to scan the whole range
        }
        if (request.cql().startsWith("SELECT k ")) {
            return page(count, request.pageSize());
        }
        read(count);
        return rows(List.of(column("count", DataTypes.BIGINT)), List.of((long) count));
    }

    private Page page(int remaining, int pageSize) {
        int count = Math.min(remaining, pageSize);
        read(count);
        return new Page(
                List.of(),
                Collections.nCopies(count, List.of()),
                List.of(),
                null,
                true,
                count == remaining ? null : () -> page(remaining - count, pageSize));
    }

    private void read(int count) {
        if (count > rowsPerRequest) {
            throw new CqlException("OperationTimedOut", "", new DriverTimeoutException(""));
        }
    }

    @Test
    void rangeBoundariesAndAHugePartitionAreCountedOnce() {
        assertThat(shell.run("SELECT count(*) FROM ks.t;")).isZero();
        assertThat(shell.out).isEqualTo("\n count\n-------\n 71024\n\n(1 rows)\n");
        assertThat(shell.err).isEmpty();
    }

    @Test
    void aFilterOnThePartitionKeyIsCountedByRange() {
        rowsByToken.remove(Long.MAX_VALUE);
        assertThat(shell.run("SELECT count(*) FROM ks.t WHERE k > 0 ALLOW FILTERING;")).isZero();
        assertThat(shell.out).contains(" 21024\n");
    }

    @Test
    void aPageSizeGuardrailDoesNotPreventCountingByRange() {
        rowsByToken.remove(Long.MAX_VALUE);
        pageSizeMax = 500;
        assertThat(shell.run("SELECT count(*) FROM ks.t WHERE v = 0 ALLOW FILTERING;")).isZero();
        assertThat(shell.out).contains(" 21024\n");
    }

    @Test
    void anotherPartitionerIsCountedWithoutTokens() {
        usePartitioner("RandomPartitioner");
        assertThat(shell.run("SELECT count(*) AS n FROM ks.t;", "--format", "json")).isZero();
        assertThat(shell.out).isEqualTo("{\"n\": 71024}\n");
        assertThat(shell.client.statements()).noneMatch(RANGE.asPredicate());
    }

    @Test
    void aServerThatAlwaysTimesOutGivesAnErrorAndNoPartialCount() {
        rowsPerRequest = -1;
        assertThat(shell.run("SELECT count(*) FROM ks.t;")).isEqualTo(Shell.STATEMENT_FAILED);
        assertThat(shell.out).isEmpty();
        assertThat(shell.client.requests).hasSizeLessThan(10);
    }

    @Test
    void groupsAndExplicitTimeoutsAreNotSplit() {
        for (String clause : List.of("GROUP BY k", "PER PARTITION LIMIT 1", "USING TIMEOUT 1s")) {
            assertThat(shell.run("SELECT count(*) FROM ks.t " + clause + ";"))
                    .isEqualTo(Shell.STATEMENT_FAILED);
        }
    }
}
