package io.helenus.engine.cluster;

import io.helenus.engine.cluster.ClusterTransformation.Abort;
import io.helenus.engine.cluster.ClusterTransformation.AdvanceGroup;
import io.helenus.engine.cluster.ClusterTransformation.AdvanceMove;
import io.helenus.engine.cluster.ClusterTransformation.ConfirmHandover;
import io.helenus.engine.cluster.ClusterTransformation.DeclareLost;
import io.helenus.engine.cluster.ClusterTransformation.FailBack;
import io.helenus.engine.cluster.ClusterTransformation.FailOver;
import io.helenus.engine.cluster.ClusterTransformation.PauseAutomation;
import io.helenus.engine.cluster.ClusterTransformation.RecoverMembers;
import io.helenus.engine.cluster.ClusterTransformation.RestoreReplicas;
import io.helenus.engine.cluster.ClusterTransformation.SetStopPermit;
import io.helenus.engine.cluster.ClusterTransformation.StartGroupJoin;
import io.helenus.engine.cluster.ClusterTransformation.StartGroupLeave;
import io.helenus.engine.cluster.ClusterTransformation.StartMove;
import io.helenus.engine.cluster.ClusterTransformation.StartRemove;
import io.helenus.engine.cluster.ClusterTransformation.StartReplace;
import io.helenus.engine.cluster.ClusterTransformation.StartShift;
import io.helenus.engine.cluster.ClusterTransformation.WithdrawReplicas;
import io.helenus.engine.cluster.TopologyOperations.Failover;
import io.helenus.engine.storage.metadatalog.Obligation;
import io.helenus.gossip.ring.TokenAllocator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Supplier;

/// Serialises [TopologyOperations], [Automation] and their transformations for [ClusterCodec]. Stateless.
final class TopologyCodec {
    static final int START_REPLACE = 14;
    static final int START_REMOVE = 15;
    static final int START_MOVE = 16;
    static final int ADVANCE_MOVE = 17;
    static final int ABORT = 18;
    static final int DECLARE_LOST = 19;
    static final int RECOVER_MEMBERS = 20;

    static final int START_GROUP_JOIN = 26;
    static final int START_GROUP_LEAVE = 27;
    static final int START_SHIFT = 28;
    static final int ADVANCE_GROUP = 29;
    static final int CONFIRM_HANDOVER = 30;
    static final int SET_STOP_PERMIT = 31;
    static final int PAUSE_AUTOMATION = 32;
    static final int OWE = 33;
    static final int DISCHARGE = 34;
    static final int FAIL_OVER = 36;
    static final int WITHDRAW_REPLICAS = 37;
    static final int FAIL_BACK = 38;
    static final int RESTORE_REPLICAS = 39;
    static final int DROPPED_MAX = 1_024;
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
            case FailOver(String datacenter, SortedSet<UUID> members) ->
                    out.u8(FAIL_OVER).text(datacenter).list(members, ClusterOutput::uuid);
            case WithdrawReplicas(String datacenter, String keyspace) ->
                    out.u8(WITHDRAW_REPLICAS).text(datacenter).text(keyspace);
            case FailBack(String datacenter, boolean isEnd) ->
                    out.u8(FAIL_BACK).text(datacenter).bool(isEnd);
            case RestoreReplicas(String datacenter, String keyspace) ->
                    out.u8(RESTORE_REPLICAS).text(datacenter).text(keyspace);
        };
    }

    static ClusterOutput write(ClusterOutput out, ClusterTransformation.Scaling change) {
        return switch (change) {
            case StartGroupJoin(var nodes) ->
                    out.u8(START_GROUP_JOIN).list(nodes, ClusterOutput::node);
            case StartGroupLeave(var hostIds) ->
                    out.u8(START_GROUP_LEAVE).list(hostIds, ClusterOutput::uuid);
            case StartShift(var tokens) ->
                    out.u8(START_SHIFT)
                            .map(
                                    tokens,
                                    ClusterOutput::uuid,
                                    (to, own) -> to.list(own, ClusterOutput::i64));
            case AdvanceGroup() -> out.u8(ADVANCE_GROUP);
            case ConfirmHandover(UUID hostId) -> out.u8(CONFIRM_HANDOVER).uuid(hostId);
            case SetStopPermit(UUID hostId, boolean isHeld) ->
                    out.u8(SET_STOP_PERMIT).uuid(hostId).bool(isHeld);
            case PauseAutomation(boolean isPaused) -> out.u8(PAUSE_AUTOMATION).bool(isPaused);
            case ClusterTransformation.Owe(var all) ->
                    out.u8(OWE).list(all, (to, each) -> to.bytes(each.encode()));
            case ClusterTransformation.Discharge(var done) ->
                    out.u8(DISCHARGE).bytes(done.encode());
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
            case START_GROUP_JOIN ->
                    new StartGroupJoin(
                            in.list("nodes", ClusterCodec.NODES_MAX, UUID_BYTES, in::node));
            case START_GROUP_LEAVE ->
                    new StartGroupLeave(hostIds(in, "nodes", ClusterCodec.NODES_MAX));
            case START_SHIFT -> new StartShift(byHostId(in, "shifts", () -> tokens(in)));
            case ADVANCE_GROUP -> new AdvanceGroup();
            case CONFIRM_HANDOVER -> new ConfirmHandover(in.uuid("a host id"));
            case SET_STOP_PERMIT -> new SetStopPermit(in.uuid("a host id"), in.flag("a permit"));
            case PAUSE_AUTOMATION -> new PauseAutomation(in.flag("a pause"));
            case OWE -> new ClusterTransformation.Owe(obligations(in, () -> obligation(in)));
            case DISCHARGE -> new ClusterTransformation.Discharge(obligation(in));
            case FAIL_OVER ->
                    new FailOver(datacenter(in), hostIds(in, "members", ClusterCodec.MEMBERS_MAX));
            case WITHDRAW_REPLICAS -> new WithdrawReplicas(datacenter(in), keyspace(in));
            case FAIL_BACK -> new FailBack(datacenter(in), in.flag("whether it ends"));
            case RESTORE_REPLICAS -> new RestoreReplicas(datacenter(in), keyspace(in));
            default -> throw in.wrong("ends kind %s, which is unknown".formatted(kind));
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
            case NodeOperation.InGroup(long startEpoch, var phase, var tokens) ->
                    out.u8(4).i64(startEpoch).u8(phase.ordinal()).list(tokens, ClusterOutput::i64);
        }
    }

    static TopologyOperations readOperations(ClusterInput in) {
        return new TopologyOperations(
                byHostId(in, "operations", () -> operation(in)),
                byHostId(in, "aborts", () -> in.i64("an epoch")),
                hostIds(in, "lost nodes", LOST_MAX),
                new TreeMap<>(),
                new TreeMap<>());
    }

    /// A part at the end of a state, which is absent without a failover.
    static void writeFailovers(ClusterOutput out, TopologyOperations operations) {
        if (!operations.failovers().isEmpty()) {
            out.u8(FAIL_OVER)
                    .map(operations.failovers(), ClusterOutput::text, TopologyCodec::write);
        }
    }

    private static void write(ClusterOutput out, Failover failover) {
        out.list(failover.nodes(), ClusterOutput::uuid)
                .map(failover.factors(), ClusterOutput::text, (to, factor) -> to.i64(factor))
                .bool(failover.isReturning());
    }

    /// Reads the optional parts at the end of a state.
    static TopologyOperations withLastParts(
            TopologyOperations operations, ClusterInput in, boolean mayHaveHandovers) {
        SortedMap<String, Failover> failovers = new TreeMap<>();
        SortedMap<UUID, Handover> handovers = new TreeMap<>();
        int previous = 0;
        while (in.hasRemaining()) {
            int part = in.u8("the kind of a part");
            if (part == FAIL_OVER && previous < part) {
                failovers = byName(in, "failovers", () -> failover(in));
            } else if (part == HandoverCodec.IN_STEPS && previous < part && mayHaveHandovers) {
                handovers = HandoverCodec.readHandovers(in);
            } else {
                throw in.wrong("ends part %s, which is unknown".formatted(part));
            }
            previous = part;
        }
        return new TopologyOperations(
                operations.inProgress(),
                operations.abortEpochs(),
                operations.lost(),
                failovers,
                handovers);
    }

    private static Failover failover(ClusterInput in) {
        return new Failover(
                hostIds(in, "lost nodes", LOST_MAX),
                byName(in, "keyspaces", () -> factor(in)),
                in.flag("whether it returns"));
    }

    private static int factor(ClusterInput in) {
        long factor = in.i64("a replication factor");
        if (factor < 1 || factor > Integer.MAX_VALUE) {
            throw in.wrong("ends a replication factor that is " + factor);
        }
        return (int) factor;
    }

    private static String datacenter(ClusterInput in) {
        return in.text("a data centre", ClusterCodec.NAME_BYTES_MAX);
    }

    private static String keyspace(ClusterInput in) {
        return in.text("a keyspace", ClusterCodec.NAME_BYTES_MAX);
    }

    private static <T> SortedMap<String, T> byName(
            ClusterInput in, String what, Supplier<T> value) {
        return in.sortedMap(
                what,
                Integer.MAX_VALUE,
                Short.BYTES + Long.BYTES,
                () -> in.text("a name", ClusterCodec.NAME_BYTES_MAX),
                value);
    }

    private static NodeOperation operation(ClusterInput in) {
        int kind = in.u8("an operation");
        return switch (kind) {
            case 1 -> new NodeOperation.Replacement(in.uuid("a host id"));
            case 2 -> new NodeOperation.Removal(in.uuid("a coordinator"));
            case 3 -> new NodeOperation.Move(in.i64("a token"), in.u8("a phase") != 0);
            case 4 -> new NodeOperation.InGroup(in.i64("an epoch"), phase(in), tokens(in));
            default -> throw in.wrong("ends operation %s, known are 1 to 4".formatted(kind));
        };
    }

    private static NodeOperation.Phase phase(ClusterInput in) {
        int number = in.u8("a phase");
        NodeOperation.Phase[] phases = NodeOperation.Phase.values();
        if (number >= phases.length) {
            throw in.wrong("ends phase %s, known are 0 to %s".formatted(number, phases.length - 1));
        }
        return phases[number];
    }

    private static List<Long> tokens(ClusterInput in) {
        List<Long> tokens =
                in.list("tokens", TokenAllocator.TOKENS_MAX, Long.BYTES, () -> in.i64("a token"));
        in.requireAscending("tokens", tokens);
        return tokens;
    }

    static void writeAutomation(ClusterOutput out, Automation automation, boolean hasObligations) {
        out.bool(automation.isPaused()).list(automation.stopPermits(), ClusterOutput::uuid);
        if (hasObligations) {
            out.map(
                    automation.obligations(),
                    (to, each) -> to.bytes(each.encode()),
                    ClusterOutput::i64);
        }
    }

    static Automation readAutomation(ClusterInput in, boolean hasObligations) {
        boolean isPaused = in.flag("a pause");
        SortedSet<UUID> permits = hostIds(in, "stop permits", ClusterCodec.NODES_MAX);
        Map<Obligation, Long> owed = new LinkedHashMap<>();
        if (hasObligations) {
            obligations(in, () -> Map.entry(obligation(in), in.i64("an epoch")))
                    .forEach(each -> owed.put(each.getKey(), each.getValue()));
        }
        return new Automation(isPaused, permits, owed);
    }

    private static <T> List<T> obligations(ClusterInput in, Supplier<T> item) {
        return in.list("obligations", Integer.MAX_VALUE, Obligation.BYTES, item);
    }

    private static Obligation obligation(ClusterInput in) {
        Obligation read = Obligation.decode(in.bytes("an obligation", Obligation.BYTES));
        if (read == null) {
            throw in.wrong("ends a malformed obligation");
        }
        return read;
    }

    private static <T> SortedMap<UUID, T> byHostId(
            ClusterInput in, String what, Supplier<T> value) {
        return in.sortedMap(
                what,
                ClusterCodec.NODES_MAX + DROPPED_MAX,
                UUID_BYTES + Long.BYTES,
                () -> in.uuid("a host id"),
                value);
    }

    private static SortedSet<UUID> hostIds(ClusterInput in, String what, int max) {
        List<UUID> hostIds = in.list(what, max, UUID_BYTES, () -> in.uuid("a host id"));
        in.requireAscending(what, hostIds);
        return new TreeSet<>(hostIds);
    }
}
