package io.helenus.test.simulation.cluster.directed.replica;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.engine.coordinator.ConsistencyLevel.SERIAL;
import static io.helenus.test.simulation.machine.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.engine.error.ErrorCode;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.client.Response;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import io.helenus.test.simulation.machine.network.MessageFilter;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Set;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Replicas that are up and respond in time, but with a failure or with random bytes.
@ExtendWith(Directed.class)
final class FailingReplicaTest {
    private static final int TRIES = 100;
    private static final int PAYLOAD_AT = 44;

    @Test
    void theCoordinatorsOwnFailureIsNotTakenForANodeThatIsDown(Script script) {
        script.start(3, "ALTER TABLE kv ADD b blob");
        // Only a table above 4 MiB is indexed in the background.
        byte[] blob = new byte[50_000];
        for (int k = 0; k < 100; k++) {
            script.chance.nextBytes(blob);
            script.execute(ALL, "INSERT INTO kv (k, v, b) VALUES (?, ?, ?)", k, k, blob);
        }
        script.postAll("/v1/flush");
        script.postAll("/v1/compact"); // a stalled compaction would hold up the schema change
        for (SimulatedNode node : script.nodes()) {
            Path directory = script.table(node, "kv").directory();
            node.disk.setObserver(path -> {
                if (path.startsWith(directory) && !path.equals(directory)) {
                    script.sleep(60 * SECOND); // the index build does not end
                }
            });
        }
        script.define("CREATE INDEX ON kv (v)");

        for (SimulatedNode node : script.nodes()) {
            Response.Failure failure = script.failure(node, ALL, "SELECT k FROM kv WHERE v = 1");
            assertThat(failure.code()).as(failure.message()).isEqualTo(ErrorCode.READ_FAILURE);
            assertThat(failure.message()).containsIgnoringCase("index");
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void twoReplicasAreAQuorumBesideOneThatGarbles(int garbling, Script script) {
        startGarbling(script, garbling);
        SimulatedNode sound = script.node(0);

        for (int i = 1; i <= TRIES; i++) {
            assertThat(
                            script.value(
                                    sound,
                                    QUORUM,
                                    "UPDATE kv SET v = ? WHERE k = 0 IF v = ?",
                                    i,
                                    i - 1))
                    .isEqualTo(true);
            assertThat(script.value(sound, QUORUM, Script.SELECT, 0)).isEqualTo(i);
            assertThat(script.value(sound, SERIAL, Script.SELECT, 0)).isEqualTo(i);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aReadAtAllNamesTheReplicaThatGarbles(int garbling, Script script) {
        startGarbling(script, garbling);
        long begin = script.world.now();

        for (int i = 0; i < TRIES; i++) {
            Response.Failure failure = script.failure(script.node(0), ALL, Script.SELECT, 0);
            assertThat(failure.code()).isEqualTo(ErrorCode.READ_FAILURE);
            assertThat(failure.replicas()).containsExactly(script.node(garbling).address());
        }
        assertThat(script.world.now() - begin).isLessThan(5 * SECOND);
    }

    /// The node's responses to reads and to Paxos get a random payload with a valid checksum.
    private static void startGarbling(Script script, int index) {
        script.start(3);
        script.insert(script.node(0), ALL, 1);
        script.disableResponseHashes(); // one random byte can be a valid response
        Set<Verb> verbs = EnumSet.of(Verb.READ, Verb.READ_DIGEST, Verb.PAXOS);
        script.faults.filter(frame -> {
            if (frame.from().equals(script.node(index).host)
                    && frame.isResponse()
                    && verbs.contains(frame.verb())) {
                byte[] payload = new byte[frame.bytes().getInt(0)];
                script.chance.nextBytes(payload);
                CRC32C checksum = new CRC32C();
                checksum.update(payload);
                frame.bytes().position(PAYLOAD_AT).put(payload).putInt((int) checksum.getValue());
            }
            return MessageFilter.DELIVER;
        });
    }
}
