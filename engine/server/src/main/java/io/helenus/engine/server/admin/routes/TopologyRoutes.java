package io.helenus.engine.server.admin.routes;

import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.Handover;
import io.helenus.engine.cluster.InvalidTransformationException;
import io.helenus.engine.cluster.LastCopies;
import io.helenus.engine.cluster.NodeLookup;
import io.helenus.engine.cluster.OperationChecks;
import io.helenus.engine.cluster.OperationKind;
import io.helenus.engine.cluster.agreement.Outcome;
import io.helenus.engine.cluster.metadata.QuorumRecovery;
import io.helenus.engine.error.Callbacks;
import io.helenus.engine.maintenance.topology.TopologyOperator;
import io.helenus.engine.server.admin.AdminException;
import io.helenus.engine.server.admin.AdminRequest;
import io.helenus.engine.server.admin.AdminRoute;
import io.helenus.engine.server.admin.NodeControl;
import io.helenus.engine.util.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/// The routes that move a token, assassinate a node, list, pause and abort topology operations, and recover the
/// metadata log.
public record TopologyRoutes(NodeControl node, TopologyOperator operator, QuorumRecovery recovery) {
    /// The flag that lets a route give up the [LastCopies] of rows.
    public static final String ACCEPT_DATA_LOSS = "accept_data_loss";

    /// The member of a response that names the tables whose last replica of some rows was removed.
    public static final String LOST_TABLES = "tables_with_lost_rows";

    public List<AdminRoute> routes() {
        return List.of(
                AdminRoute.get(
                        "/v1/operations",
                        "The topology operations in progress.",
                        _ -> Json.object().put("operations", json(state()))),
                AdminRoute.post(
                        "/v1/operations/abort",
                        "Abort a `bootstrap`, `decommission`, `removal`, `move` or `balancing`.",
                        checked(this::abort),
                        "operation",
                        "node"),
                AdminRoute.post(
                        "/v1/operations/pause",
                        "Stop the streaming of a bootstrap, replacement, decommission or removal.",
                        checked(request -> pause(request, true)),
                        "node"),
                AdminRoute.post(
                        "/v1/operations/resume",
                        "Resume a paused operation.",
                        checked(request -> pause(request, false)),
                        "node"),
                AdminRoute.post(
                        "/v1/decommission/group",
                        "Decommission several nodes together.",
                        checked(this::decommission),
                        "nodes",
                        "force"),
                AdminRoute.post(
                        "/v1/move",
                        "Move this node to another token.",
                        checked(this::move),
                        "token"),
                AdminRoute.post(
                        "/v1/assassinate",
                        "Remove a dead node without streaming.",
                        checked(this::assassinate),
                        "node",
                        ACCEPT_DATA_LOSS),
                AdminRoute.post(
                        "/v1/removenode/force",
                        "Finish a removal without streaming.",
                        checked(this::forceRemoval),
                        ACCEPT_DATA_LOSS),
                AdminRoute.post(
                        "/v1/metadata/recover",
                        "Recover from a lost metadata majority; `lost` lists the dead nodes.",
                        checked(this::recover),
                        "lost",
                        ACCEPT_DATA_LOSS));
    }

    /// Reports a refusal by the cluster state as a conflict, whether it is thrown or fails the stage.
    public static AdminRoute.Action checked(AdminRoute.Action action) {
        return request -> {
            try {
                return action.run(request)
                        .handle((answer, failure) -> {
                            if (failure == null) {
                                return answer;
                            }
                            Throwable cause = Callbacks.cause(failure);
                            throw cause instanceof InvalidTransformationException refusal
                                    ? conflict(refusal)
                                    : new CompletionException(cause);
                        });
            } catch (InvalidTransformationException e) {
                throw conflict(e);
            }
        };
    }

    private static AdminException conflict(InvalidTransformationException refusal) {
        return AdminException.conflict(String.valueOf(refusal.getMessage()));
    }

    private ClusterState state() {
        return node.cluster().state();
    }

    /// The operations in progress.
    static Json json(ClusterState state) {
        List<Json> operations = new ArrayList<>();
        List<ClusterNode> group = state.group();
        Set<UUID> groupReceivers =
                group.isEmpty() ? Set.of() : TopologyOperator.receivers(state, group.getFirst());
        for (ClusterNode subject : state.nodes().values()) {
            OperationKind kind = OperationKind.of(state, subject);
            if (kind != null) {
                boolean isInGroup = state.operations().isInGroup(subject.hostId());
                Set<UUID> receivers =
                        isInGroup ? groupReceivers : TopologyOperator.receivers(state, subject);
                operations.add(
                        Json.object()
                                .put("operation", kind.toString())
                                .put("host_id", subject.hostId().toString())
                                .put("address", address(subject))
                                .put("phase", phase(state, isInGroup ? group.getFirst() : subject))
                                .putTexts("receivers", addresses(state, receivers))
                                .put("description", OperationChecks.describe(state, subject)));
            }
        }
        return new Json.Items(operations);
    }

    private static String phase(ClusterState state, ClusterNode subject) {
        if (isPaused(state, subject)) {
            return "paused";
        }
        if (!subject.equals(state.nextToMove())) {
            return "waiting";
        }
        return state.isStreamingFor(subject) ? "streaming" : "finishing";
    }

    private static boolean isPaused(ClusterState state, ClusterNode subject) {
        Handover handover = state.handoverOf(subject);
        return handover != null && handover.isPaused() && state.isStreamingFor(subject);
    }

    private CompletionStage<Json> pause(AdminRequest request, boolean wanted) {
        ClusterState state = state();
        ClusterNode subject =
                request.text("node")
                        .map(text -> find(state, text))
                        .or(() ->
                                state.nodes().values().stream()
                                        .filter(each -> !wanted && isPaused(state, each))
                                        .findFirst())
                        .orElseGet(state::nextToMove);
        OperationKind kind = subject == null ? null : OperationKind.of(state, subject);
        if (subject == null || kind == null) {
            throw AdminException.conflict(
                    "No bootstrap, replacement, decommission or removal%s is in progress"
                            .formatted(subject == null ? "" : " of node " + subject));
        }
        String failure = "The %s was not %s".formatted(kind, wanted ? "paused" : "resumed");
        return operator.pause(subject, wanted)
                .thenApply(outcome -> {
                    AdminException.requireDone(failure, outcome);
                    return Json.object()
                            .put("operation", kind.toString())
                            .put("address", address(subject))
                            .put("paused", wanted);
                });
    }

    private static String address(ClusterNode subject) {
        return subject.endpoint().address().getHostAddress();
    }

    static ClusterNode find(ClusterState state, String name) {
        try {
            return NodeLookup.find(state, name);
        } catch (IllegalArgumentException e) {
            throw AdminException.invalid(String.valueOf(e.getMessage()));
        }
    }

    private CompletionStage<Json> decommission(AdminRequest request) {
        ClusterState state = state();
        SortedSet<UUID> hostIds = new TreeSet<>();
        request.texts("nodes").forEach(name -> hostIds.add(find(state, name).hostId()));
        if (hostIds.isEmpty()) {
            throw AdminException.missing("nodes");
        }
        return operator.decommission(hostIds, request.flag("force"))
                .thenApply(outcome -> {
                    AdminException.requireDone("The nodes did not leave", outcome);
                    return Json.object().putTexts("decommissioned", addresses(state, hostIds));
                });
    }

    private CompletionStage<Json> move(AdminRequest request) {
        String text = request.requiredText("token");
        long token;
        try {
            token = Long.parseLong(text);
        } catch (NumberFormatException e) {
            throw AdminException.invalid(
                    "token is '%s', must be a whole number from %s to %s"
                            .formatted(text, Long.MIN_VALUE + 1, Long.MAX_VALUE));
        }
        if (!Set.of("NORMAL", "MOVING").contains(node.mode())) {
            throw AdminException.conflict("The node is " + node.mode());
        }
        return operator.move(token)
                .thenApply(outcome -> {
                    AdminException.requireDone("The node did not move", outcome);
                    return Json.object().put("token", Long.toString(token));
                });
    }

    private CompletionStage<Json> assassinate(AdminRequest request) {
        return assassinate(find(state(), request.requiredText("node")), request);
    }

    private CompletionStage<Json> assassinate(ClusterNode dead, AdminRequest request) {
        List<String> lost = LastCopies.on(state(), Set.of(dead.hostId())).tableNames();
        return operator.assassinate(dead, request.flag(ACCEPT_DATA_LOSS))
                .thenApply(outcome -> {
                    AdminException.requireDone("The node was not removed", outcome);
                    return Json.object()
                            .put("removed", dead.hostId().toString())
                            .putTexts(LOST_TABLES, lost);
                });
    }

    private CompletionStage<Json> forceRemoval(AdminRequest request) {
        List<ClusterNode> removals = subjects(state(), OperationKind.REMOVAL);
        return removals.isEmpty()
                ? CompletableFuture.completedStage(Json.object().put("removed", new Json.Nothing()))
                : assassinate(removals.getFirst(), request); // there is at most one
    }

    private CompletionStage<Json> abort(AdminRequest request) {
        String name = request.requiredText("operation");
        OperationKind kind =
                switch (name) {
                    case "bootstrap" -> OperationKind.BOOTSTRAP;
                    case "decommission" -> OperationKind.DECOMMISSION;
                    case "removal" -> OperationKind.REMOVAL;
                    case "move" -> OperationKind.MOVE;
                    case "balancing" -> OperationKind.BALANCING;
                    default ->
                            throw AdminException.invalid(
                                    "operation is '%s', must be bootstrap, decommission, removal, move or balancing"
                                            .formatted(name));
                };
        ClusterState state = state();
        ClusterNode subject =
                request.text("node")
                        .map(text -> find(state, text))
                        .or(() -> operator.waitingSubject(kind))
                        .orElseGet(() -> onlySubject(state, kind));
        return operator.abort(subject, kind)
                .thenApply(outcome -> {
                    AdminException.requireDone("The %s was not aborted".formatted(kind), outcome);
                    return Json.object()
                            .put("aborted", subject.hostId().toString())
                            .put("continues_as", reversal(outcome, subject.hostId()));
                });
    }

    /// The operation that streams back the ranges that an aborted one had handed over; null if there is none.
    private static @Nullable String reversal(Outcome outcome, UUID hostId) {
        if (!(outcome instanceof Outcome.Unchanged(ClusterState after))) {
            return null;
        }
        ClusterNode subject = after.node(hostId);
        return subject == null || after.handoverOf(subject) == null
                ? null
                : Objects.toString(OperationKind.of(after, subject), null);
    }

    private static ClusterNode onlySubject(ClusterState state, OperationKind kind) {
        List<ClusterNode> subjects = subjects(state, kind);
        // Any member stands for a group that leaves or is balanced.
        if (subjects.isEmpty() || (subjects.size() > 1 && kind == OperationKind.BOOTSTRAP)) {
            throw AdminException.conflict(
                    subjects.isEmpty()
                            ? "No %s is in progress".formatted(kind)
                            : "Several nodes are joining, %s: name one".formatted(subjects));
        }
        return subjects.getFirst();
    }

    private static List<ClusterNode> subjects(ClusterState state, OperationKind kind) {
        return state.nodes().values().stream()
                .filter(each -> kind.covers(OperationKind.of(state, each)))
                .toList();
    }

    private CompletionStage<Json> recover(AdminRequest request) {
        ClusterState state = state();
        Set<UUID> lost = new TreeSet<>();
        request.texts("lost").forEach(name -> lost.add(find(state, name).hostId()));
        if (!request.flag(ACCEPT_DATA_LOSS)) {
            LastCopies.on(state, lost).requireNone(LastCopies.BY_OPTION);
        }
        return recovery.recover(lost)
                .thenApply(after ->
                        Json.object()
                                .put("epoch", after.epoch())
                                .putTexts("members", addresses(after, after.members()))
                                .putTexts("lost", addresses(after, after.operations().lost())));
    }

    static List<String> addresses(ClusterState state, Set<UUID> hostIds) {
        return state.nodes().values().stream()
                .filter(each -> hostIds.contains(each.hostId()))
                .map(TopologyRoutes::address)
                .sorted()
                .toList();
    }
}
