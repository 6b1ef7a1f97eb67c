package io.helenus.test.simulation.data;

import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.replication.hints.Hints;
import io.helenus.engine.replication.replica.HintSink;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/// Connects hinted handoff to a simulated node's clock and its view of the cluster.
final class NodeHints {
    private NodeHints() {}

    record Members(DataNode node) implements Hints.Members {
        @Override
        public @Nullable String datacenter(UUID host) {
            ClusterNode known = node.state().node(host);
            return known == null ? null : known.location().dataCenter();
        }

        @Override
        public int count() {
            return node.state().nodes().size();
        }
    }

    static HintSink sink(NodeProcess process, Hints handoff) {
        return new HintSink() {
            @Override
            public boolean keep(
                    UUID host,
                    byte[] payload,
                    long begunMillis,
                    int graceSeconds,
                    @Nullable Kept kept) {
                return handoff.keep(
                        host,
                        payload,
                        begunMillis,
                        process.wallMicros() / 1_000_000 + graceSeconds,
                        kept == null ? null : kept::kept);
            }

            @Override
            public CompletionStage<Boolean> force(long sinceNanos) {
                return handoff.forceAll(sinceNanos);
            }
        };
    }

    /// Reports the nodes that have joined or left.
    static void follow(NodeProcess process, Hints handoff, ClusterState before, ClusterState now) {
        for (ClusterNode each : now.nodes().values()) {
            if (before.node(each.hostId()) == null && process.sees(each.endpoint())) {
                handoff.isUp(each.hostId(), true);
            }
        }
        if (handoff.pending().stream().anyMatch(kept -> now.node(kept.host()) == null)) {
            handoff.hostsHaveLeft();
        }
    }
}
