package io.helenus.test.restore;

import static com.datastax.oss.driver.api.core.ConsistencyLevel.ONE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.helenus.test.node.Waiting;
import io.helenus.test.restore.History.Moment;
import io.helenus.test.restore.TableModel.Snapshot;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// Three nodes with replication factor 2 go through a random [History]. Then tables are restored to random moments and
/// compared with the model: with all nodes up, with one down, and in a new cluster. `-Dhelenus.seed=N` tries another
/// history.
@Tag("extended")
@Timeout(900)
@EnabledOnOs(OS.LINUX) // where all of 127.0.0.0/8 is this machine
final class RestoreModelTest {
    private static final long SEED = Long.getLong("helenus.seed", 1);
    private static final int STEPS_PER_PHASE = 100;

    @TempDir Path directory;

    private final Random random = new Random(SEED);
    private int copies;

    private record Copy(String keyspace, String name, Moment moment) {}

    @Test
    void everyRestoreEqualsTheModel() throws Exception {
        Path clockFile = directory.resolve("clock");
        Path location = directory.resolve("location");
        SharedClock clock = new SharedClock(clockFile);
        clock.set(Instant.now().truncatedTo(ChronoUnit.SECONDS));
        List<Moment> moments;
        try (ClockedCluster cluster =
                new ClockedCluster(directory.resolve("old"), clockFile, location)) {
            for (int node = 0; node < 3; node++) {
                cluster.start(node);
            }
            cluster.awaitGossip();
            moments = makeHistory(cluster, clock);
            createKeyspace(cluster, "copies", 2);
            createKeyspace(cluster, "single", 1);
            restoreAndCompare(cluster, sample(moments, 50));
            cluster.kill(2);
            cluster.awaitGossip();
            restoreAndCompare(cluster, sample(moments, 3));
            resumeAfterTheCoordinatorIsKilled(cluster, largest(moments));
        }
        clock.set(clock.instant().plusSeconds(3600));
        try (ClockedCluster cluster =
                new ClockedCluster(directory.resolve("new"), clockFile, location)) {
            cluster.start(0);
            createKeyspace(cluster, "copies", 1);
            restoreAndCompare(cluster, sample(moments, 5));
            restoreAndCompare(cluster, moments.subList(moments.size() - 2, moments.size()));
        }
    }

    private List<Moment> makeHistory(ClockedCluster cluster, SharedClock clock)
            throws IOException, InterruptedException {
        History history = new History(cluster, clock, directory, random);
        history.createTables();
        history.run(STEPS_PER_PHASE);
        history.killAndRestart(random.nextInt(3));
        history.run(STEPS_PER_PHASE);
        history.dropAndCreate();
        history.run(STEPS_PER_PHASE);
        history.killAndRestart(random.nextInt(3));
        history.run(STEPS_PER_PHASE);
        return history.moments();
    }

    /// One in five is of the counter table.
    private List<Moment> sample(List<Moment> moments, int count) {
        List<Moment> sample = new ArrayList<>();
        while (sample.size() < count) {
            Moment moment = moments.get(random.nextInt(moments.size()));
            if (moment.table().equals(sample.size() % 5 == 1 ? "counts" : "t")) {
                sample.add(moment);
            }
        }
        return sample;
    }

    private static Moment largest(List<Moment> moments) {
        return moments.stream()
                .max(Comparator.comparingInt(moment -> moment.content().rows().size()))
                .orElseThrow();
    }

    private static void createKeyspace(ClockedCluster cluster, String name, int factor)
            throws IOException {
        var _ =
                cluster.execute(
                        0,
                        ONE,
                        "CREATE KEYSPACE %s WITH replication = {'class': 'SimpleStrategy', 'replication_factor': %d}"
                                .formatted(name, factor));
        cluster.awaitSchemaAgreement();
    }

    private void restoreAndCompare(ClockedCluster cluster, List<Moment> moments)
            throws IOException {
        for (Moment moment : moments) {
            compare(cluster, start(cluster, anyNode(cluster), "copies", moment));
        }
    }

    /// The restore cannot finish before node 2 is back, because that is the only replica of some rows.
    private void resumeAfterTheCoordinatorIsKilled(ClockedCluster cluster, Moment moment)
            throws IOException, InterruptedException {
        Copy copy = start(cluster, 1, "single", moment);
        cluster.awaitSchemaAgreement();
        assertThatThrownBy(() -> cluster.execute(0, ONE, "SELECT * FROM single." + copy.name))
                .hasMessageContaining("is still being restored");
        cluster.kill(1);
        cluster.start(2);
        cluster.start(1);
        cluster.awaitGossip();
        compare(cluster, copy);
    }

    private int anyNode(ClockedCluster cluster) {
        List<Integer> live = cluster.liveNodes();
        return live.get(random.nextInt(live.size()));
    }

    private Copy start(ClockedCluster cluster, int node, String keyspace, Moment moment) {
        Copy copy = new Copy(keyspace, "copy" + copies++, moment);
        var _ =
                cluster.execute(
                        node,
                        ONE,
                        "RESTORE TABLE %s.%s FROM TABLE ks.%s WITH restore_timestamp = '%s'"
                                .formatted(keyspace, copy.name, moment.table(), moment.time()));
        return copy;
    }

    /// Reads at `ONE`, so that no read repair can hide rows that a replica lacks.
    private void compare(ClockedCluster cluster, Copy copy) throws IOException {
        String status =
                "SELECT status, message FROM system_views.restores WHERE keyspace_name = '%s' AND table_name = '%s'"
                        .formatted(copy.keyspace, copy.name);
        for (int node : cluster.liveNodes()) {
            Waiting.until(
                    "restored",
                    () -> {
                        var row = cluster.execute(node, ONE, status).one();
                        if (row == null) {
                            return "the node does not have the table";
                        }
                        assertThat(row.getString("status"))
                                .as(row.getFormattedContents())
                                .isNotEqualTo("failed");
                        return Objects.equals(row.getString("status"), "completed")
                                ? null
                                : row.getFormattedContents();
                    });
            Snapshot restored =
                    Snapshot.of(
                            cluster.execute(
                                    node,
                                    ONE,
                                    "SELECT * FROM %s.%s".formatted(copy.keyspace, copy.name)));
            assertThat(restored)
                    .as(
                            "seed %d, ks.%s at %s, after %s, read on node %d",
                            SEED,
                            copy.moment.table(),
                            copy.moment.time(),
                            copy.moment.after(),
                            node)
                    .isEqualTo(copy.moment.content());
        }
    }
}
