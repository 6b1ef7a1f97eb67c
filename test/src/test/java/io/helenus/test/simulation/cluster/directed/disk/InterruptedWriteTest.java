package io.helenus.test.simulation.cluster.directed.disk;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.test.simulation.machine.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.util.json.Json;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.bugs.KnownBug;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A node ends between two steps of a change, and starts again.
@ExtendWith(Directed.class)
final class InterruptedWriteTest {
    private static final int ROUNDS = 6;

    /// Kills a node before it opens a file of this name for writing, or fsyncs it, for the n-th time.
    private static void killAt(SimulatedNode node, String file, int nth) {
        AtomicInteger seen = new AtomicInteger();
        node.disk.setObserver(path -> {
            if (path.endsWith(file) && seen.incrementAndGet() == nth) {
                node.disk.setObserver(null);
                node.kill();
            }
        });
    }

    /// Recovery deletes the inputs of a compaction whose manifest edit the killed process had not fsynced.
    @Test
    void aPowerLossAfterRecoveryKeepsTheManifest(Script script) {
        script.start(3);
        SimulatedNode node = script.node(0);
        node.disk.loseAllUnsynced();
        for (int round = 0; round < ROUNDS; round++) {
            script.insert(node, ALL, 5);
            script.post(node, "/v1/flush");
            killAt(node, "manifest", 2);
            script.scenario.admin.post(node, "/v1/compact", Json.object().put("keyspace", "ks"));
            assertThat(node.isServing()).isFalse();
            script.startAll();
            node.losePower();
            script.startAll();
            script.awaitAllUp();

            assertThat(script.execute(node, ALL, "SELECT k FROM kv")).hasSize(5);
        }
    }

    @Test
    void aCrashWhileStampingIsNoRestore(Script script) {
        script.start(3);
        SimulatedNode node = script.node(1);
        killAt(node, "anchor.stamp.tmp", 1);
        script.execute(script.node(0), ALL, "ALTER TABLE kv ADD a int");
        script.await("the crash", 5, () -> !node.isServing());
        script.stop(script.node(2));
        node.start();
        script.await(
                "the restart", 30, () -> node.isServing() && script.sees(script.node(0), node));

        assertThat(script.attempt(script.node(0), ALL, "ALTER TABLE kv ADD b int").failure())
                .isNull();
    }

    @Test
    void aHalfOpenConnectionLosesNoLaterRequest(Script script) {
        script.start(3);
        script.insert(script.node(0), ALL, 1);
        script.node(1).losePower();
        script.startAll();
        script.sleep(20 * SECOND);

        assertThat(script.attempt(script.node(0), ALL, Script.INSERT, 1, 1).failure()).isNull();
    }

    @Tag("ci")
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "aPowerLossAfterRecoveryKeepsTheManifest | cannot be read | storage/manifest/Manifest.java | sync(); | ;",
                "aCrashWhileStampingIsNoRestore | have to agree | storage/metadatalog/RestoreDetector.java | Files.deleteIfExists( | Files.exists(",
                "aHalfOpenConnectionLosesNoLaterRequest | WRITE_TIMEOUT | cluster/messaging/connection/OutboundLane.java | peer.probeConnections(); | ;"
            })
    void anInjectedBugIsFound(String test, String symptom, String file, String right, String wrong)
            throws IOException {
        Directed.assertExposes(
                KnownBug.of(test, 0, "", file, right, wrong), symptom, getClass(), test);
    }
}
