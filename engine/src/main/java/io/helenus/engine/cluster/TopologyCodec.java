package io.helenus.engine.cluster;

import io.helenus.engine.cluster.ClusterTransformation.Abort;
import io.helenus.engine.cluster.ClusterTransformation.AdvanceMove;
import io.helenus.engine.cluster.ClusterTransformation.DeclareLost;
import io.helenus.engine.cluster.ClusterTransformation.RecoverMembers;
import io.helenus.engine.cluster.ClusterTransformation.StartMove;
import io.helenus.engine.cluster.ClusterTransformation.StartRemove;
import io.helenus.engine.cluster.ClusterTransformation.StartReplace;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Supplier;

/// Serialises [TopologyOperations] and their transformations for [ClusterCodec]. Stateless.
final class TopologyCodec {
    static final int START_REPLACE = 14;
    static final int START_REMOVE = 15;
    static final int START_MOVE = 16;
    static final int ADVANCE_MOVE = 17;
    static final int ABORT = 18;
    static final int DECLARE_LOST = 19;
    static final int RECOVER_MEMBERS = 20;

    static final int LOST_MAX = 1 << 16;

    private static final int UUID_BYTES = 16;

    private TopologyCodec() {}

    static ClusterOutput write(ClusterOutput out, ClusterTransformation.Operation change) {
        return switch (change) {
            case StartReplace(ClusterNode node, UUID replaced) ->
                    out.u8(START_REPLACE).node(node).uuid(replaced);
            case StartRemove(UUID hostId, UUID coordinator) ->
                    out.u8(START_REMOVE).uuid(hostId).uuid(coordinator);
            case StartMove(UUID hostId, long token) -> out.u8(START_MOVE).uuid(hostId).i64(token);
            case AdvanceMove(UUID hostId) -> out.u8(ADVANCE_MOVE).uuid(hostId);
            case Abort(UUID hostId) -> out.u8(ABORT).uuid(hostId);
            case DeclareLost(UUID hostId) -> out.u8(DECLARE_LOST).uuid(hostId);
            case RecoverMembers(SortedSet<UUID> lost, SortedSet<UUID> members) ->
                    out.u8(RECOVER_MEMBERS)
                            .list(lost, ClusterOutput::uuid)
                            .list(members, ClusterOutput::uuid);
        };
    }

    /// @param kind which has been read already
    static ClusterTransformation read(ClusterInput in, int kind) {
        return switch (kind) {
            case START_REPLACE -> new StartReplace(in.node(), in.uuid("a host id"));
            case START_REMOVE -> new StartRemove(in.uuid("a host id"), in.uuid("a coordinator"));
            case START_MOVE -> new StartMove(in.uuid("a host id"), in.i64("a token"));
            case ADVANCE_MOVE -> new AdvanceMove(in.uuid("a host id"));
            case ABORT -> new Abort(in.uuid("a host id"));
            case DECLARE_LOST -> new DeclareLost(in.uuid("a host id"));
            case RECOVER_MEMBERS ->
                    new RecoverMembers(
                            hostIds(in, "lost nodes", ClusterCodec.NODES_MAX),
                            hostIds(in, "members", ClusterCodec.MEMBERS_MAX));
            default -> throw in.wrong("ends kind %d, which is unknown".formatted(kind));
        };
    }

    static void write(ClusterOutput out, TopologyOperations operations) {
        out.map(operations.inProgress(), ClusterOutput::uuid, TopologyCodec::write)
                .map(operations.abortEpochs(), ClusterOutput::uuid, ClusterOutput::i64)
                .list(operations.lost(), ClusterOutput::uuid);
    }

    private static void write(ClusterOutput out, NodeOperation operation) {
        switch (operation) {
            case NodeOperation.Replacement(UUID replaced) -> out.u8(1).uuid(replaced);
            case NodeOperation.Removal(UUID coordinator) -> out.u8(2).uuid(coordinator);
            case NodeOperation.Move(long otherToken, boolean hasStreamed) ->
                    out.u8(3).i64(otherToken).bool(hasStreamed);
        }
    }

    static TopologyOperations readOperations(ClusterInput in) {
        return new TopologyOperations(
                byHostId(in, "operations", () -> operation(in)),
                byHostId(in, "aborts", () -> in.i64("an epoch")),
                hostIds(in, "lost nodes", LOST_MAX));
    }

    private static NodeOperation operation(ClusterInput in) {
        int kind = in.u8("an operation");
        return switch (kind) {
            case 1 -> new NodeOperation.Replacement(in.uuid("a host id"));
            case 2 -> new NodeOperation.Removal(in.uuid("a coordinator"));
            case 3 -> new NodeOperation.Move(in.i64("a token"), in.u8("a phase") != 0);
            default -> throw in.wrong("ends operation %d, known are 1 to 3".formatted(kind));
        };
    }

    private static <T> SortedMap<UUID, T> byHostId(
            ClusterInput in, String what, Supplier<T> value) {
        List<Map.Entry<UUID, T>> entries =
                in.list(
                        what,
                        ClusterCodec.NODES_MAX,
                        UUID_BYTES + Long.BYTES,
                        () -> Map.entry(in.uuid("a host id"), value.get()));
        in.requireAscending(what, entries.stream().map(Map.Entry::getKey).toList());
        SortedMap<UUID, T> result = new TreeMap<>();
        entries.forEach(each -> result.put(each.getKey(), each.getValue()));
        return result;
    }

    private static SortedSet<UUID> hostIds(ClusterInput in, String what, int max) {
        List<UUID> hostIds = in.list(what, max, UUID_BYTES, () -> in.uuid("a host id"));
        in.requireAscending(what, hostIds);
        return new TreeSet<>(hostIds);
    }
}
