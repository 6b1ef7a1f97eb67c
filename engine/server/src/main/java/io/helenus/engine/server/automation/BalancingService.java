package io.helenus.engine.server.automation;

import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.InvalidTransformationException;
import io.helenus.engine.cluster.NodeState;
import io.helenus.engine.cluster.OperationChecks;
import io.helenus.engine.cluster.agreement.Outcome;
import io.helenus.engine.cluster.health.Capability;
import io.helenus.engine.cluster.health.Impairment;
import io.helenus.engine.maintenance.balance.BalancePlan;
import io.helenus.engine.maintenance.balance.BalancePlanner;
import io.helenus.engine.maintenance.balance.BalancePolicy;
import io.helenus.engine.maintenance.balance.DecommissionSpace;
import io.helenus.engine.maintenance.balance.LoadSurvey;
import io.helenus.engine.maintenance.topology.Membership;
import io.helenus.engine.maintenance.topology.TopologyOperator;
import io.helenus.engine.server.NodeComponents;
import io.helenus.engine.server.NodeService;
import io.helenus.engine.server.admin.AdminException;
import io.helenus.engine.server.admin.AdminRoute;
import io.helenus.engine.server.admin.NodeControl;
import io.helenus.engine.server.admin.routes.TopologyRoutes;
import io.helenus.engine.util.background.BackgroundTask;
import io.helenus.engine.util.background.Backoff;
import io.helenus.engine.util.background.Next;
import io.helenus.engine.util.json.Json;
import io.helenus.engine.util.metrics.TopPartitions;
import io.helenus.engine.util.metrics.registry.MetricSnapshot;
import io.helenus.engine.util.threads.ExecutorFactory;
import io.helenus.gossip.ring.Member;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Balances the ring for `nodetool balance`, and by itself with `auto_balance`.
public final class BalancingService implements NodeService {
    private static final Logger LOG = LoggerFactory.getLogger(BalancingService.class);
    private static final String PATH = "/v1/balance";
    private static final int QUEUE = 16;
    private static final long IDLE_SECONDS = 10;

    /// A day at the default interval. It bounds what a load that keeps moving can cause.
    private static final int REST_INTERVALS = 288;

    private final NodeComponents node;
    private final TopologyOperator operator;
    private final ExecutorService worker;
    private final LoadSurvey survey;
    private final boolean isAutomatic;
    private final long intervalNanos;
    private final BalancePolicy policy = new BalancePolicy(); // owned by the task
    private final AtomicLong movedBytes = new AtomicLong();
    private volatile long restEndNanos;
    private volatile @Nullable String status;
    private @Nullable BackgroundTask task;

    /// @param isAutomatic whether it checks the balance at each interval
    public BalancingService(
            NodeComponents node,
            Membership membership,
            TopPartitions partitions,
            boolean isAutomatic,
            Duration interval) {
        this.isAutomatic = isAutomatic;
        this.node = node;
        operator = new TopologyOperator(node.cluster(), membership, node::isLive);
        worker = node.executors().bounded("helenus-balance", 1, QUEUE, IDLE_SECONDS);
        survey =
                new LoadSurvey(
                        node.peers(),
                        node.storage(),
                        node.disks(),
                        node.health(),
                        partitions,
                        worker);
        membership.checksSpaceWith(new DecommissionSpace(survey, node.disks())::check);
        intervalNanos = interval.toNanos();
        restEndNanos = node.nanoTime().getAsLong();
    }

    public LoadSurvey survey() {
        return survey;
    }

    @Override
    public void start() {
        if (isAutomatic) {
            node.cluster().addListener(this::changed);
            task =
                    node.tasks()
                            .define("auto_balance", "Balancing bytes and requests between nodes")
                            .runOn(worker)
                            .onLeader(this::leads, intervalNanos)
                            .retryWith(Backoff.fixed(intervalNanos))
                            .logFailures()
                            .build(this::check);
            task.schedule(intervalNanos);
        }
    }

    /// Every node tracks the rest, so that a new leader keeps it. A change of the membership ends it.
    private void changed(@Nullable ClusterState before, ClusterState after) {
        long now = node.nanoTime().getAsLong();
        if (before == null || before.nodes().size() != after.nodes().size()) {
            restEndNanos = now;
        } else if (before.group().stream().anyMatch(member -> member.state() == NodeState.NORMAL)) {
            restEndNanos = now + REST_INTERVALS * intervalNanos;
        }
    }

    private boolean leads() {
        ClusterState state = node.cluster().state();
        if (node.health().isDriver(state, _ -> true)) {
            return true;
        }
        policy.reset();
        status =
                node.health()
                        .driver(state, _ -> true)
                        .map(leader -> "node %s decides".formatted(leader.endpoint()))
                        .orElse(null);
        return false;
    }

    private Next check() {
        ClusterState state = node.cluster().state();
        if (state.automation().isPaused()) {
            return waitBecause("automation is paused");
        }
        if (restEndNanos - node.nanoTime().getAsLong() > 0) {
            return waitBecause("resting after the last balancing");
        }
        try {
            requireSteady(state);
        } catch (InvalidTransformationException e) {
            return waitBecause(String.valueOf(e.getMessage()));
        }
        return Next.when(
                survey.measure(state, true)
                        .thenCompose(load -> {
                            BalancePolicy.Decision decision = policy.observe(load);
                            report(decision.reason());
                            BalancePlan plan = decision.plan();
                            return plan == null || node.cluster().state().automation().isPaused()
                                    ? CompletableFuture.completedStage(Next.after(intervalNanos))
                                    : runUnattended(plan);
                        }));
    }

    private Next waitBecause(String reason) {
        policy.reset();
        report(reason);
        return Next.after(intervalNanos);
    }

    private void report(String text) {
        if (!text.equals(status)) {
            LOG.info("Automatic balancing: {}", text);
            status = text;
        }
    }

    private void requireSteady(ClusterState state) {
        OperationChecks.requireNoOperation(state, "balance the ring");
        for (ClusterNode each : state.nodes().values()) {
            Impairment obstacle = node.health().obstacle(each.member(), Capability.STREAM);
            if (obstacle != null || state.automation().stopPermits().contains(each.hostId())) {
                throw new InvalidTransformationException(
                        "Cannot balance the ring while node %s %s"
                                .formatted(
                                        each,
                                        obstacle == null ? "is restarting" : obstacle.text()));
            }
        }
    }

    /// An abort is no failure of the task: it may have made way for a new node, and a stall has its own alert.
    private CompletionStage<Next> runUnattended(BalancePlan plan) {
        return shift(plan)
                .thenApply(outcome ->
                        outcome instanceof Outcome.Unchanged
                                ? Next.after(intervalNanos)
                                : waitBecause(outcome.told("the ring was not balanced")));
    }

    private CompletionStage<BalancePlan> run(BalancePlan plan) {
        if (plan.shifts().isEmpty()) {
            return CompletableFuture.completedStage(plan);
        }
        return shift(plan)
                .thenApply(outcome -> {
                    AdminException.requireDone("The ring was not balanced", outcome);
                    return plan;
                });
    }

    private CompletionStage<Outcome> shift(BalancePlan plan) {
        LOG.info(
                "Balancing shifts {} tokens, and streams about {} bytes",
                plan.shifts().size(),
                plan.bytes());
        return operator.shift(plan.ring(), plan.tokens())
                .thenApply(outcome -> {
                    if (outcome instanceof Outcome.Unchanged) {
                        movedBytes.addAndGet(plan.bytes());
                    }
                    return outcome;
                });
    }

    @Override
    public List<AdminRoute> routes(NodeControl control) {
        return List.of(
                new AdminRoute(
                        "GET",
                        PATH,
                        "The token shifts that would balance the nodes' disks.",
                        Set.of(),
                        TopologyRoutes.checked(
                                _ -> plan(control).thenApply(BalancingService::json))),
                AdminRoute.post(
                        PATH,
                        "Shift tokens to balance the nodes' disks.",
                        TopologyRoutes.checked(_ ->
                                plan(control)
                                        .thenCompose(this::run)
                                        .thenApply(BalancingService::json))));
    }

    private CompletionStage<BalancePlan> plan(NodeControl control) {
        ClusterState state = control.cluster().state();
        requireSteady(state);
        return survey.measure(state, false).thenApply(BalancePlanner::plan);
    }

    private static Json json(BalancePlan plan) {
        return Json.object()
                .put("bytes", plan.bytes())
                .putItems(
                        "shifts",
                        plan.shifts(),
                        shift ->
                                json(shift.node())
                                        .put("from", Long.toString(shift.from()))
                                        .put("to", Long.toString(shift.to())))
                .putItems(
                        "nodes",
                        plan.shares(),
                        share ->
                                json(share.node())
                                        .put("location", share.node().location().toString())
                                        .put("bytes_before", share.bytesBefore())
                                        .put("bytes_after", share.bytesAfter())
                                        .put("share_before", share.before())
                                        .put("share_after", share.after()));
    }

    private static Json.Members json(Member member) {
        return Json.object().put("address", member.endpoint().address().getHostAddress());
    }

    @Override
    public List<String> notices() {
        String text = status;
        return text == null ? List.of() : List.of("Automatic balancing: " + text);
    }

    @Override
    public void collect(MetricSnapshot out) {
        out.counter(
                        "helenus_balanced_bytes_total",
                        "Estimated bytes moved by the balancing that this node has started.")
                .add(movedBytes.get());
    }

    @Override
    public void stop() {
        if (task != null) {
            task.stop();
        }
    }

    @Override
    public void close() {
        worker.shutdown();
        ExecutorFactory.awaitEnd(worker, IDLE_SECONDS);
    }
}
