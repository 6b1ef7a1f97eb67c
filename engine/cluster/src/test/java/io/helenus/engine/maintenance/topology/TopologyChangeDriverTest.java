package io.helenus.engine.maintenance.topology;

import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.cluster.ClusterFixture;
import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.ClusterPlanner;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.ClusterTransformation;
import io.helenus.engine.cluster.MembershipChange;
import io.helenus.engine.cluster.agreement.Outcome;
import io.helenus.engine.cluster.barrier.WriteBarrier;
import io.helenus.engine.cluster.messaging.Timer;
import io.helenus.engine.cluster.metadata.ClusterListener;
import io.helenus.engine.cluster.metadata.ClusterMetadata;
import io.helenus.engine.cluster.metadata.EpochFence;
import io.helenus.engine.cluster.placement.NodeTimeouts;
import io.helenus.engine.cluster.placement.RequestTimeouts;
import java.io.IOException;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The time that a change may go without a metadata majority does not include its streaming.
final class TopologyChangeDriverTest {
    private static final UUID JOINING = ClusterFixture.host(2);

    private ClusterState state =
            ClusterFixture.run(
                    ClusterFixture.first(),
                    "CREATE KEYSPACE joined WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1}",
                    "CREATE TABLE joined.t (k int PRIMARY KEY)");
    private long nowNanos;
    private long outageEndNanos;

    @ParameterizedTest
    @CsvSource({"20, true", "100, false"})
    void aJoinOutlastsAShortOutageAfterAnHourOfStreaming(long outageSeconds, boolean joins)
            throws IOException {
        Timer timer = (_, action) -> action.run();
        NodeTimeouts timeouts = new NodeTimeouts(RequestTimeouts.DEFAULT, () -> nowNanos);
        TopologyChangeDriver steps =
                new TopologyChangeDriver(
                        new Log(),
                        new EpochFence(() -> state.epoch()),
                        new WriteBarrier(timeouts, List::of, _ -> true, timer, () -> nowNanos),
                        _ -> true,
                        timer,
                        () -> nowNanos);
        Outcome outcome =
                steps.take(
                        MembershipChange.join(
                                JOINING,
                                _ -> new ClusterTransformation.Register(ClusterFixture.node(2))),
                        _ -> {
                            nowNanos += TimeUnit.HOURS.toNanos(1);
                            outageEndNanos = nowNanos + TimeUnit.SECONDS.toNanos(outageSeconds);
                            return true;
                        },
                        TimeUnit.SECONDS.toNanos(60));

        assertThat(outcome)
                .isInstanceOf(joins ? Outcome.Unchanged.class : Outcome.Unavailable.class);
        assertThat(state.ring().members()).hasSize(joins ? 2 : 1);
    }

    /// Commits at once, except during the outage, when each proposal fails after 8 s.
    private final class Log implements ClusterMetadata {
        @Override
        public CompletionStage<Outcome> propose(ClusterPlanner planner) {
            if (nowNanos < outageEndNanos) {
                nowNanos += TimeUnit.SECONDS.toNanos(8);
                return CompletableFuture.completedStage(
                        new Outcome.Unavailable("no majority", List.of()));
            }
            ClusterTransformation change = planner.plan(state);
            if (change == null) {
                return CompletableFuture.completedStage(new Outcome.Unchanged(state));
            }
            state = ClusterFixture.apply(state, change);
            return CompletableFuture.completedStage(new Outcome.Committed(state.epoch(), state));
        }

        @Override
        public UUID hostId() {
            return JOINING;
        }

        @Override
        public ClusterState current() {
            return state;
        }

        @Override
        public long epoch() {
            return state.epoch();
        }

        @Override
        public @Nullable String halted() {
            return null;
        }

        @Override
        public void addListener(ClusterListener listener) {}

        @Override
        public void removeListener(ClusterListener listener) {}

        @Override
        public CompletionStage<ClusterState> reached(long epoch, long timeoutNanos) {
            return CompletableFuture.completedStage(state);
        }

        @Override
        public List<ClusterNode> membersDown() {
            return List.of();
        }

        @Override
        public CompletionStage<List<ClusterNode>> agreed(long epoch, long timeoutNanos) {
            return CompletableFuture.completedStage(List.of());
        }
    }
}
