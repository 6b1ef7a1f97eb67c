package io.helenus.tools.command.bulk;

import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.storage.files.NioStorageFiles;
import io.helenus.sstable.cache.BlockCache;
import io.helenus.sstable.file.SSTableReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// `helenus bulk write` with write times and TTLs from the input.
class BackfillTest extends BulkToolFixture {
    private static final String READINGS =
            "CREATE TABLE ks.cities (k int, at timestamp, v int, s int static, PRIMARY KEY (k, at))"
                    + " WITH default_time_to_live = 900000 AND compaction = {'class': 'TimeWindowCompactionStrategy'}";

    private int writeRows(String name, String rows, String... options) throws IOException {
        return write(file("schema.cql", READINGS), file(name, rows), options);
    }

    private void load() throws IOException {
        start(Map.of(), KEYSPACE, READINGS);
        assertThat(run("load", "--host", host(), "--table", "ks.cities", "--source", path("out")))
                .as(err)
                .isZero();
    }

    private long number(String cql) {
        return ((Number) Objects.requireNonNull(session().execute(cql).one().get(0))).longValue();
    }

    @Test
    void eachFileHasOneDay() throws IOException {
        StringBuilder rows = new StringBuilder("k,at,v\n");
        for (int day = 0; day < 150; day++) {
            rows.append("1,%s,1\n".formatted(Instant.EPOCH.plus(20_000 + day, ChronoUnit.DAYS)));
        }
        assertThat(writeRows("rows.csv", rows.toString(), "--timestamp-column", "at"))
                .as(err)
                .isZero();

        Set<Long> days = new TreeSet<>();
        try (Stream<Path> files = Files.list(Path.of(path("out")))) {
            for (Path file : files.toList()) {
                try (SSTableReader reader =
                        SSTableReader.open(new NioStorageFiles(), file, new BlockCache(1 << 20))) {
                    assertThat(reader.metadata().rows()).isOne();
                    days.add(TimeUnit.MICROSECONDS.toDays(reader.metadata().maxTimestamp()));
                }
            }
        }
        assertThat(days).hasSize(150).startsWith(20_000L).endsWith(20_149L);
    }

    @Test
    void aLoadStoresAClosedWindowInColumns() throws IOException {
        StringBuilder rows = new StringBuilder("k,at,v\n");
        for (int second = 0; second < 3000; second++) {
            rows.append("1,%s,%s\n".formatted(Instant.ofEpochSecond(second), second));
        }
        assertThat(writeRows("rows.csv", rows.toString(), "--timestamp-column", "at"))
                .as(err)
                .isZero();
        load();

        assertThat(number("SELECT sum(v) FROM ks.cities")).isEqualTo(2999L * 3000 / 2);
        try (Stream<Path> files = Files.walk(Path.of(path("")))) {
            assertThat(files.filter(file -> file.toString().matches(".*/ks/cities-.*\\.sst")))
                    .singleElement()
                    .matches(file -> file.toFile().length() < 3000);
        }
    }

    @Test
    void extraColumnsGiveTheWriteTimeAndTheTtl() throws IOException {
        String rows =
                """
                written,k,at,v,s,left
                11,1,2025-01-01,1,,5000
                12,2,2025-01-01,1,,
                13,3,,,7,0
                ,4,2025-01-01,1,,5
                15,5,2025-01-01,1,,-1
                """;
        assertThat(
                        writeRows(
                                "rows.csv",
                                rows,
                                "--timestamp-column",
                                "written",
                                "--ttl-column",
                                "left"))
                .isOne();
        assertThat(out).contains("Rows written   3", "Rejected       2").doesNotContain("Skipped");
        load();
        assertThat(number("SELECT writetime(v) FROM ks.cities WHERE k = 1")).isEqualTo(11);
        assertThat(number("SELECT ttl(v) FROM ks.cities WHERE k = 1")).isBetween(4_000L, 5_000L);
        assertThat(number("SELECT ttl(v) FROM ks.cities WHERE k = 2"))
                .isBetween(899_000L, 900_000L);
        assertThat(rows("SELECT writetime(s) AS w, ttl(s) AS t FROM ks.cities WHERE k = 3"))
                .containsExactly("[w=13, t=null]");
    }

    @Test
    void aTtlCanCountFromTheWriteTime() throws IOException {
        Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
        String row = "{\"k\": %d, \"at\": \"%s\", \"v\": 1}\n";
        String rows =
                row.formatted(1, now.minusSeconds(500_000))
                        + row.formatted(2, now.minusSeconds(1_000_000));
        assertThat(
                        writeRows(
                                "rows.json",
                                rows,
                                "--format",
                                "json",
                                "--timestamp-column",
                                "at",
                                "--ttl-from-timestamp"))
                .as(err)
                .isZero();
        load();
        assertThat(rows("SELECT k FROM ks.cities")).containsExactly("[k=1]");
        assertThat(number("SELECT ttl(v) FROM ks.cities WHERE k = 1"))
                .isBetween(399_000L, 400_000L);
    }

    @Test
    void unusableColumnsAreRefused() throws IOException {
        String rows = "k,at,v\n1,2025-01-01,1\n";
        assertThat(writeRows("rows.csv", rows, "--timestamp-column", "v")).isOne();
        assertThat(err).contains("must be of type timestamp");
        assertThat(writeRows("rows.csv", rows, "--ttl-column", "left")).isOne();
        assertThat(err).contains("the input has no column left");
        assertThat(writeRows("rows.csv", rows, "--timestamp-column", "at", "--timestamp", "1"))
                .isEqualTo(2);
        assertThat(writeRows("rows.csv", rows, "--ttl-from-timestamp")).isEqualTo(2);
    }
}
