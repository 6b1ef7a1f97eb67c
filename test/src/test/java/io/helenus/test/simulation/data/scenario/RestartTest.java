package io.helenus.test.simulation.data.scenario;

import static io.helenus.engine.coordinator.ConsistencyLevel.ONE;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.test.simulation.Simulation.SECOND;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.helenus.engine.cluster.messaging.Message;
import io.helenus.engine.cluster.messaging.RequestFailure;
import io.helenus.engine.cluster.messaging.ResponseHandler;
import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.engine.replication.paxos.Ballot;
import io.helenus.engine.replication.paxos.PaxosMessage;
import io.helenus.engine.replication.paxos.Promise;
import io.helenus.engine.replication.paxos.Proposal;
import io.helenus.gossip.Endpoint;
import io.helenus.gossip.ring.Murmur3Token;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.RowKeys;
import io.helenus.test.simulation.data.BugInjector;
import io.helenus.test.simulation.data.DataCluster;
import io.helenus.test.simulation.data.DataNode;
import io.helenus.test.simulation.data.InjectedBug;
import io.helenus.test.simulation.data.Operator;
import java.nio.ByteBuffer;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Hints and Paxos state survive a restart. Random faults rarely reveal their loss, because other replicas hide it.
final class RestartTest {
    private static final int ROUNDS = 3; // a periodic sync may hide the loss in one

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void hintsAreReplayedAfterARestart(long seed) {
        new Hints().accept(seed);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void anAcceptedProposalSurvivesAPowerCut(long seed) {
        new AcceptedProposal().accept(seed);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void aPromiseSurvivesAPowerCut(long seed) {
        new UnsyncedPromise().accept(seed);
    }

    @Tag("ci")
    @ParameterizedTest
    @MethodSource("bugs")
    void anInjectedBugIsFound(
            InjectedBug bug, Class<? extends LongConsumer> scenario, String failure) {
        assertThatThrownBy(() -> BugInjector.run(bug, scenario, 1)).hasMessageContaining(failure);
    }

    static Stream<Arguments> bugs() {
        return Stream.of(
                Arguments.of(InjectedBug.HINTS_LOST, Hints.class, "was not replayed"),
                Arguments.of(
                        InjectedBug.ACCEPT_NOT_SYNCED, AcceptedProposal.class, "lost its proposal"),
                Arguments.of(
                        InjectedBug.PROMISE_FORGOTTEN, UnsyncedPromise.class, "broke its promise"));
    }

    /// A coordinator restarts while it holds hints for a node that is down.
    public static final class Hints implements LongConsumer {
        private static final int ROWS = 20;

        @Override
        public void accept(long seed) {
            Operator.Script script = new Operator.Script(seed, 3);
            DataNode coordinator = script.node(0);
            DataNode down = script.node(2);
            script.stop(down);
            script.insert(coordinator, QUORUM, ROWS);
            script.cluster.simulation.runFor(2 * SECOND);

            coordinator.kill(false);
            script.startAll();
            script.cluster.await(
                    "hints are replayed", 300, Operator.Script.process(coordinator)::hasNoHints);

            for (int k = 0; k < ROWS; k++) {
                assertThat(script.finds(down, ONE, k))
                        .withFailMessage("The hint for row %d was not replayed", k)
                        .isTrue();
            }
        }
    }

    /// The commit log is periodic, so the acceptor has to fsync the proposal itself before it responds.
    public static final class AcceptedProposal implements LongConsumer {
        @Override
        public void accept(long seed) {
            Acceptor acceptor = new Acceptor(seed);
            for (int k = 0; k < ROUNDS; k++) {
                Ballot ballot = acceptor.nextBallot();
                assertThat(acceptor.prepare(k, ballot).isGranted()).isTrue();
                assertThat(acceptor.propose(k, ballot).isGranted()).isTrue();

                acceptor.cutPower();

                assertThat(acceptor.prepare(k, acceptor.nextBallot()).state().accepted())
                        .withFailMessage("The acceptor lost its proposal for row %d", k)
                        .isNotNull();
            }
        }
    }

    /// Two proposers prepare. The acceptor fsyncs its promise limit with the first promise and does not fsync the
    /// second one. After a power cut it must still reject the proposal of the first proposer.
    public static final class UnsyncedPromise implements LongConsumer {
        @Override
        public void accept(long seed) {
            Acceptor acceptor = new Acceptor(seed);
            for (int k = 0; k < ROUNDS; k++) {
                Ballot first = acceptor.nextBallot();
                Ballot second = new Ballot(first.micros() + 1, first.owner() + 1);
                assertThat(acceptor.prepare(k, first).isGranted()).isTrue();
                assertThat(acceptor.prepare(k, second).isGranted()).isTrue();

                acceptor.cutPower();

                assertThat(acceptor.propose(k, first).isGranted())
                        .withFailMessage("The acceptor broke its promise for row %d", k)
                        .isFalse();
            }
        }
    }

    /// One node of a cluster, to which another node sends single Paxos requests.
    private static final class Acceptor {
        private static final int TTL_SECONDS = 3_600;
        private static final long OWNER = Long.MIN_VALUE; // the variant bits of a time UUID

        private final Operator.Script script;
        private final DataNode node;
        private final UUID table;

        Acceptor(long seed) {
            script = new Operator.Script(seed, 3);
            node = script.node(1);
            table = requireNonNull(node.schema().table(DataCluster.KEYSPACE, "halves")).id();
        }

        /// Waits until the node's clock is verified and its promise limit has passed.
        Ballot nextBallot() {
            script.cluster.simulation.runFor(5 * SECOND);
            return new Ballot(node.wallMicros(), OWNER);
        }

        Promise prepare(int k, Ballot ballot) {
            return send(PaxosMessage.encode(table, TTL_SECONDS, partition(k), ballot, null));
        }

        Promise propose(int k, Ballot ballot) {
            Proposal empty = new Proposal(ballot, ballot, new byte[0]);
            return send(PaxosMessage.encode(table, TTL_SECONDS, partition(k), empty));
        }

        void cutPower() {
            node.disk.loseAllUnsynced();
            node.kill(true);
            script.startAll();
        }

        private static byte[] partition(int k) {
            byte[] key = ByteBuffer.allocate(Integer.BYTES).putInt(k).array();
            ByteWriter out = new ByteWriter(RowKeys.PARTITION_KEY_OFFSET + key.length);
            RowKeys.writePartition(out, Murmur3Token.of(key, 0, key.length), key, 0, key.length);
            return out.toArray();
        }

        private Promise send(byte[] request) {
            CompletableFuture<Promise> result = new CompletableFuture<>();
            ResponseHandler handler =
                    new ResponseHandler() {
                        @Override
                        public void onResponse(Endpoint from, Message response) {
                            byte[] bytes = new byte[response.payload().remaining()];
                            response.payload().get(bytes);
                            result.complete(PaxosMessage.decodeAnswer(bytes));
                        }

                        @Override
                        public void onFailure(Endpoint from, RequestFailure failure) {
                            result.completeExceptionally(new AssertionError(failure));
                        }
                    };
            Operator.Script.process(script.node(0))
                    .messenger()
                    .request(node.endpoint, Verb.PAXOS, ByteBuffer.wrap(request), SECOND, handler);
            assertThat(script.cluster.simulation.runUntil(result::isDone, 2 * SECOND)).isTrue();
            return result.join();
        }
    }
}
