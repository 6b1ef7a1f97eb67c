package io.helenus.tools.command.nodetool;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.helenus.engine.EmbeddedSession;
import io.helenus.engine.util.json.Json;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/// What an operator sees of a node in this process. Titles are those that Cassandra's nodetool prints.
@Tag("ci")
final class MetricsCommandsTest {
    private static final int READS = 40;

    @TempDir Path directory;

    private final ListAppender<ILoggingEvent> log = new ListAppender<>();
    private final Logger root = (Logger) LoggerFactory.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
    private AdministeredNode node;
    private EmbeddedSession session;

    @BeforeEach
    void start() throws IOException {
        log.start();
        root.addAppender(log);
        node = new AdministeredNode(directory);
        session = node.session();
        session.execute(
                "CREATE KEYSPACE ks WITH replication ="
                        + " {'class': 'SimpleStrategy', 'replication_factor': 1}");
        session.execute("CREATE TABLE ks.t (a text, b int, v text, PRIMARY KEY ((a, b)))");
    }

    @AfterEach
    void stop() {
        node.close();
        root.detachAppender(log);
    }

    private void writeAndRead() {
        session.execute("INSERT INTO ks.t (a, b, v) VALUES ('x:y', 7, 'secret')");
        for (int i = 0; i < READS; i++) {
            session.execute("SELECT v FROM ks.t WHERE a = 'x:y' AND b = 7");
        }
    }

    private List<String> logged() {
        synchronized (log) {
            return log.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
        }
    }

    @Test
    void conditionalWritesCountAlsoIfTheyAreNotApplied() {
        session.execute("UPDATE ks.t SET v = 'a' WHERE a = 'x' AND b = 1 IF v = 'b'");
        String max =
                node.run(0, "proxyhistograms")
                        .lines()
                        .filter(line -> line.startsWith("Max"))
                        .findFirst()
                        .orElseThrow();
        List<String> columns = List.of(max.split("\\s+"));
        assertThat(columns.get(2)).as("writes").isEqualTo("0.00");
        assertThat(Double.parseDouble(columns.get(5))).as("conditional writes").isPositive();
    }

    @Test
    void tablesHaveHistograms() {
        writeAndRead();
        assertThat(node.run(0, "flush")).isEmpty();
        session.execute("SELECT v FROM ks.t WHERE a = 'x:y' AND b = 7");
        List<String> lines = node.run(0, "tablehistograms", "ks", "t").lines().toList();
        assertThat(lines)
                .startsWith(
                        "ks/t histograms",
                        "Percentile      Read Latency     Write Latency          SSTables    Partition Size        Cell Count",
                        "                    (micros)          (micros)                             (bytes)                  ")
                .hasSize(11);
        String[] most = lines.get(9).strip().split(" +");
        assertThat(most[0]).isEqualTo("Max");
        assertThat(Double.parseDouble(most[1])).as("reads").isPositive();
        assertThat(Double.parseDouble(most[2])).as("writes").isPositive();
        assertThat(most[3]).as("files").isEqualTo("1.00");
        assertThat(node.run(0, "tablehistograms", "ks.t")).startsWith("ks/t histograms\n");
        assertThat(node.run(1, "tablehistograms", "ks.nope")).contains("ks.nope");
        assertThat(node.run(2, "tablehistograms", "ks"))
                .contains("requires keyspace and table name");
    }

    @Test
    void theNodeHasHistogramsAndPools() {
        writeAndRead();
        assertThat(node.run(0, "proxyhistograms"))
                .startsWith(
                        """
                        proxy histograms
                        Percentile       Read Latency      Write Latency      Range Latency   CAS Read Latency  CAS Write Latency View Write Latency
                                             (micros)           (micros)           (micros)           (micros)           (micros)           (micros)
                        50% \
                        """);
        Json.Members answer = (Json.Members) Json.parse(node.run(0, "proxyhistograms", "--json"));
        assertThat(answer.object("read_latency").whole("count")).isEqualTo(READS);
        assertThat(node.run(0, "tpstats"))
                .containsPattern("Pool Name +Active Pending Completed Blocked All time blocked")
                .containsPattern("(?m)^MutationStage +0 +0 +1 +0 +0 +$")
                .containsPattern("(?m)^Message type +Dropped +50% +95% +99% +Max *$");
        assertThat(node.run(0, "netstats"))
                .isEqualTo(
                        """
                        Mode: NORMAL
                        Not sending any streams.
                        Read Repair Statistics:
                        Attempted: 0
                        Mismatch (Blocking): 0
                        Mismatch (Background): 0
                        Pool Name                    Active   Pending      Completed   Dropped
                        Large messages                  n/a         0              0         0
                        Small messages                  n/a         0              0         0
                        Gossip messages                 n/a         0              0         0
                        """);
    }

    @Test
    void tablestatsCountsRequests() {
        writeAndRead();
        assertThat(node.run(0, "tablestats", "ks.t"))
                .contains(
                        "Space used (total): ",
                        "Live data (estimate): ",
                        "Dead data (estimate): 0\n")
                .contains("\tRead Count: 40\n", "\tWrite Count: 1\n")
                .contains("\t\tLocal read count: 40\n", "\t\tLocal read/write ratio: 40.00000\n")
                .containsPattern("\t\tLocal write latency: [0-9.]+ ms\n")
                .contains("Maximum live cells per slice (last five minutes): 1\n");
    }

    @Test
    void toppartitionsSeesWhoIsBusy() throws InterruptedException {
        AtomicBoolean ended = new AtomicBoolean();
        Thread client =
                Thread.ofPlatform()
                        .start(() -> {
                            while (!ended.get()) {
                                writeAndRead();
                            }
                        });
        try {
            assertThat(node.run(0, "toppartitions", "ks", "t", "1000", "-a", "READS,WRITE_SIZE"))
                    .containsPattern(
                            "Frequency of reads by partition:\n   Table Partition +Count +\\+/-\n   ks.t  x\\\\:y:7 +[0-9]+ +0 *\n")
                    .contains("Max mutation size by partition:\n   Table Partition Bytes")
                    .doesNotContain("Frequency of writes");
        } finally {
            ended.set(true);
            client.join();
        }
        assertThat(node.run(0, "toppartitions", "1", "-a", "WRITES"))
                .contains("   Nothing recorded during sampling period...\n");
        assertThat(node.run(1, "toppartitions", "1", "-a", "NOBODY"))
                .contains("no sampler 'NOBODY'");
    }

    @Test
    void scansCountInTablestatsAndForEachPartitionInToppartitions() throws InterruptedException {
        session.execute("CREATE TABLE ks.wide (p int, c int, v int, PRIMARY KEY (p, c))");
        for (int c = 0; c < 60; c++) {
            session.execute(
                    "INSERT INTO ks.wide (p, c) VALUES (%s, %s)".formatted(c < 50 ? 0 : c, c));
        }
        String scan = "SELECT * FROM ks.wide WHERE v = 1 ALLOW FILTERING";
        session.execute(scan);
        assertThat(node.run(0, "tablestats", "ks.wide")).contains("Local read count: 1\n");
        AtomicBoolean ended = new AtomicBoolean();
        Thread client =
                Thread.ofPlatform()
                        .start(() -> {
                            while (!ended.get()) {
                                session.execute(scan);
                            }
                        });
        try {
            assertThat(node.run(0, "toppartitions", "ks", "wide", "1000", "-a", "READ_ROW_COUNT"))
                    .containsPattern("Rows *\n +ks.wide +0 +50 *\n +ks.wide +5\\d +1 *\n");
        } finally {
            ended.set(true);
            client.join();
        }
    }

    @Test
    void theLogTellsWhoDroppedATable() {
        session.execute("INSERT INTO ks.t (a, b, v) VALUES ('x', 7, 'secret')");
        node.run(0, "flush");
        node.run(0, "snapshot", "-t", "before", "ks");
        session.execute("TRUNCATE ks.t");
        session.execute("ALTER TABLE ks.t\n  ADD w int");
        session.execute("DROP TABLE ks.t");
        session.execute("DROP TABLE IF EXISTS ks.t");
        String all = String.join("\n", logged());
        assertThat(all)
                .containsPattern("CREATED TABLE ks.t by \\S+: CREATE TABLE ks.t")
                .containsPattern(
                        "Table ks.t: flushed 1 rows of 1 partitions to \\d+.sst, \\d+ bytes")
                .containsPattern("POST /v1/snapshots .*\"before\".* by 127.0.0.1:\\d+ in \\d+ ms")
                .containsPattern("TRUNCATED TABLE ks.t by \\S+ in \\d+ ms")
                .containsPattern("UPDATED TABLE ks.t by \\S+: ALTER TABLE ks.t ADD w int")
                .containsOnlyOnce("DROPPED TABLE ks.t by ")
                .doesNotContain("secret");
    }

    @Test
    void levelsOfLoggersChange() {
        node.run(0, "setlogginglevel", "io.helenus.example", "debug");
        assertThat(node.run(0, "getlogginglevels"))
                .startsWith("\nLogger Name                                        Log Level\n")
                .contains("io.helenus.example                                     DEBUG\n");
        assertThat(node.run(1, "setlogginglevel", "io.helenus.example", "LOUD"))
                .contains("there is no level 'LOUD'");
        node.run(0, "setlogginglevel", "io.helenus.example");
        assertThat(node.run(0, "getlogginglevels")).doesNotContain("io.helenus.example");
        node.run(0, "setlogginglevel", "cql", "TRACE");
        assertThat(node.run(0, "getlogginglevels")).contains("io.helenus.engine.query  ");
        node.run(0, "setlogginglevel");
        assertThat(node.run(0, "getlogginglevels")).doesNotContain("io.helenus.engine.query  ");
    }
}
