package io.helenus.engine.maintenance.topology;

import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.Relocation;
import io.helenus.engine.cluster.messaging.Message;
import io.helenus.engine.cluster.messaging.Messenger;
import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.engine.cluster.metadata.ClusterMetadata;
import io.helenus.engine.maintenance.streaming.Transfers;
import io.helenus.engine.schema.ReplicationGroup;
import io.helenus.gossip.Endpoint;
import io.helenus.gossip.ring.Member;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Streams a group whose replication has changed: starts the rounds of its [ReplicationPlan] on their nodes and polls
/// them. Also serves those requests on this node. Any thread.
final class ReplicationStreams {
    /// A node that only restarts is waited for, so that the new replicas also get the writes at `ONE` that only it has.
    private static final long DEAD_AFTER_NANOS = TimeUnit.SECONDS.toNanos(15);

    private record Round(String group, int number) {}

    private final Transfers transfers;
    private final AutomaticCleanup cleanup;
    private final ClusterMetadata cluster;
    private final Map<String, String> errors = new ConcurrentSkipListMap<>(); // by group id
    private final Map<Round, RangeStreamer> streamers = new LinkedHashMap<>(); // guarded by this
    private final Map<UUID, Long> downSinceNanos = new TreeMap<>(); // guarded by this
    private final Messenger messenger;

    ReplicationStreams(Transfers transfers, AutomaticCleanup cleanup) {
        this.cleanup = cleanup;
        this.transfers = transfers;
        cluster = transfers.environment().cluster();
        messenger = transfers.messenger();
        messenger.register(Verb.FETCH_KEYSPACE, this::serve);
    }

    /// Blocks until the new replicas have the group durably.
    ///
    /// @throws IOException if streaming is blocked, or the ring or the replication has changed again
    void stream(ClusterState state, ReplicationGroup group) throws IOException {
        ReplicationPlan plan = new ReplicationPlan(state, group, deadNodes());
        for (int number = 1; number <= ReplicationPlan.ROUNDS; number++) {
            Round round = new Round(group.id(), number);
            var _ =
                    TopologyChangeDriver.await(
                            StreamPoll.pollAll(
                                    plan.targets(number).values(),
                                    member -> new Poll(state, group, round, member)));
        }
        errors.remove(group.id());
    }

    /// Leaves out the nodes that have been written off since the change began, as by a failover.
    private ReplicationPlan currentPlan(ClusterState begun, ReplicationGroup group) {
        ClusterState now = cluster.state();
        return new ReplicationPlan(
                isSameChange(begun, now, group.id()) ? now : begun, group, deadNodes());
    }

    /// The nodes that have been down for a while during this replication change, and are not known to be restarting.
    private synchronized Set<UUID> deadNodes() {
        ClusterState state = cluster.state();
        if (state.relocations().isEmpty()) {
            downSinceNanos.clear();
            return Set.of();
        }
        long now = transfers.environment().nanoTime().getAsLong();
        Set<UUID> dead = new TreeSet<>();
        for (ClusterNode node : state.nodes().values()) {
            UUID hostId = node.hostId();
            if (hostId.equals(cluster.hostId())
                    || transfers.isUp(node.endpoint())
                    || state.automation().stopPermits().contains(hostId)) {
                downSinceNanos.remove(hostId);
            } else if (now - downSinceNanos.computeIfAbsent(hostId, _ -> now) >= DEAD_AFTER_NANOS) {
                dead.add(hostId);
            }
        }
        return dead;
    }

    boolean isDelayed(String group) {
        return errors.containsKey(group);
    }

    /// Why streaming fails for a change that this node drives; null if it does not.
    @Nullable String error() {
        errors.keySet().retainAll(cluster.state().relocations().keySet());
        return errors.entrySet().stream().map(Map.Entry::getValue).findFirst().orElse(null);
    }

    /// Stops streaming that a new cluster state has made obsolete.
    synchronized void clusterChanged() {
        ClusterState state = cluster.state();
        var _ = deadNodes(); // starts or ends the count of their time
        streamers
                .entrySet()
                .removeIf(each -> {
                    boolean isObsolete =
                            !isSameChange(each.getValue().state(), state, each.getKey().group());
                    if (isObsolete) {
                        each.getValue().stop();
                    }
                    return isObsolete;
                });
    }

    static boolean isSameChange(ClusterState before, ClusterState now, String group) {
        ReplicationGroup old = before.schema().group(group);
        ReplicationGroup current = now.schema().group(group);
        return old != null
                && current != null
                && old.replication().equals(current.replication())
                && before.ring().equals(now.ring())
                && Objects.equals(before.relocations().get(group), now.relocations().get(group));
    }

    private void serve(Endpoint from, Message message) {
        ByteBuffer payload = message.payload();
        if (payload.remaining() <= Long.BYTES + 1) {
            messenger.fail(
                    from,
                    message,
                    StreamPoll.BAD_REQUEST,
                    "the FETCH_KEYSPACE request is truncated");
            return;
        }
        long epoch = payload.getLong();
        int number = payload.get();
        Round round = new Round(StandardCharsets.UTF_8.decode(payload).toString(), number);
        StreamPoll.respondAt(epoch, transfers, from, message, () -> fetch(round, epoch));
    }

    /// Reports this node's progress in a round, and starts the round if that is due.
    private synchronized StreamProgress fetch(Round round, long epoch) {
        RangeStreamer known = streamers.get(round);
        if (known != null && known.epoch() >= epoch) {
            return known.poll();
        }
        ClusterState state = cluster.state();
        ReplicationGroup group = state.schema().group(round.group());
        Relocation relocation = state.relocations().get(round.group());
        if (group == null || relocation == null || relocation.hasMoved()) {
            return new StreamProgress(false, 0, 0, 0, ""); // a late request
        }
        if (known != null) {
            known.stop();
        }
        RangeStreamer next =
                new RangeStreamer(
                        transfers,
                        cleanup,
                        "Replication change of " + group,
                        epoch,
                        state,
                        health ->
                                currentPlan(state, group)
                                        .of(cluster.hostId(), round.number(), health));
        streamers.put(round, next);
        return next.poll();
    }

    private final class Poll extends StreamPoll {
        private final ClusterState state;
        private final ReplicationGroup group;
        private final Round round;

        Poll(ClusterState state, ReplicationGroup group, Round round, Member member) {
            super(member, transfers.environment().timer());
            this.state = state;
            this.group = group;
            this.round = round;
        }

        /// The driver then starts over, so that one plan decides which nodes are left out.
        private boolean hasBecomeDispensable() {
            return deadNodes().contains(member.hostId())
                    && !currentPlan(state, group)
                            .targets(round.number())
                            .containsKey(member.hostId());
        }

        @Override
        void poll() {
            if (!isSameChange(state, cluster.state(), round.group())) {
                fail("the ring or the replication of %s has changed".formatted(group));
            } else if (hasBecomeDispensable()) {
                fail("%s is down, and the other replicas suffice".formatted(member));
            } else if (member.hostId().equals(cluster.hostId())) {
                hear(fetch(round, state.epoch()));
            } else {
                byte[] name = round.group().getBytes(StandardCharsets.UTF_8);
                ByteBuffer request = ByteBuffer.allocate(Long.BYTES + 1 + name.length);
                request.putLong(state.epoch()).put((byte) round.number()).put(name).flip();
                messenger.request(
                        member.endpoint(), Verb.FETCH_KEYSPACE, request, REQUEST_NANOS, this);
            }
        }

        @Override
        void blocked(String why) {
            obstacleChanged(why);
            fail("%s: %s".formatted(member, why));
        }

        @Override
        void obstacleChanged(String why) {
            if (why.isEmpty()) {
                errors.remove(round.group());
            } else {
                errors.put(round.group(), "%s: %s: %s".formatted(group, member, why));
            }
        }
    }
}
