package io.helenus.test.simulation.cluster.site;

import static io.helenus.test.simulation.machine.World.MILLI;
import static io.helenus.test.simulation.machine.World.SECOND;

import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.schema.ReplicationGroup;
import io.helenus.test.simulation.cluster.Part;
import io.helenus.test.simulation.cluster.Plan;
import io.helenus.test.simulation.cluster.Scenario;
import io.helenus.test.simulation.cluster.SimulatedCluster;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.Step;
import io.helenus.test.simulation.cluster.Violation;
import io.helenus.test.simulation.cluster.client.AdminClient;
import io.helenus.test.simulation.cluster.client.Query;
import io.helenus.test.simulation.machine.Chance;
import io.helenus.test.simulation.machine.Host;
import io.helenus.test.simulation.machine.network.MessageFilter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/// Cuts a data centre off, switches it off or destroys it, and follows `regions.md` to fail over and back. Nodes crash during both
/// commands. The scenario's own tables go through all that, and must end unchanged.
public final class SiteFailover implements Part {
    /// The recorded seeds below it keep their scenarios.
    private static final long FIRST_SEED = 8_000_000_000L;

    private static final String FAILOVER = "/v1/failover";
    private static final String FAILBACK = "/v1/failback";

    /// For a lost node that can reach a survivor to stop serving.
    private static final long NOTICE_NANOS = 60 * SECOND;

    private final Scenario scenario;
    private final SimulatedCluster cluster;
    private final boolean isCut;
    private final boolean isDestroyed;
    private final boolean discards;
    private final boolean hasCrashes;
    private @Nullable Step step;

    // Set by the check.
    private Chance chance;
    private String datacenter = "";
    private List<SimulatedNode> lost = List.of();
    private List<SimulatedNode> survivors = List.of();

    public SiteFailover(Scenario scenario) {
        this.scenario = scenario;
        cluster = scenario.cluster;
        Plan plan = scenario.plan;
        boolean isPossible =
                plan.seed >= FIRST_SEED && plan.has("data-centres") && !plan.has("cluster-loss");
        plan.action("failover", isPossible ? 0.3 : 0, 1, drawn -> step = drawn);
        chance = plan.chance("site");
        boolean isDrawn = plan.has("failover");
        isCut = plan.trait("site-cut", isDrawn && chance.happens(0.6));
        isDestroyed = plan.trait("site-destroyed", isDrawn && !isCut && chance.happens(0.3));
        discards = plan.trait("site-discarded", isDrawn && chance.happens(0.1));
        hasCrashes = plan.trait("site-crashes", isDrawn && chance.nextBoolean());
    }

    @Override
    public void check() {
        Map<String, Integer> factors = cluster.ringSizes();
        if (step == null || factors.size() < 2) {
            return;
        }
        cluster.awaitServing();
        cluster.keepsRemovedNodes = true;
        datacenter = chance.pick(List.copyOf(factors.keySet()));
        lost = cluster.nodes().stream().filter(node -> node.datacenter.equals(datacenter)).toList();
        survivors = cluster.nodes().stream().filter(node -> !lost.contains(node)).toList();
        factors.replaceAll((_, size) -> Math.min(size, 3));
        Map<String, Integer> before = scenarioFactors();
        boolean hasOtherReplicas =
                cluster.groups().stream()
                        .map(ReplicationGroup::replication)
                        .allMatch(each -> each.totalFactor() > each.factorIn(datacenter));
        SiteRows rows = new SiteRows(scenario, chance);
        rows.create(factors);

        BiPredicate<Host, Host> cut =
                (from, to) ->
                        isOn(lost, from)
                                ? isOn(survivors, to)
                                : isOn(survivors, from) && isOn(lost, to);
        loseSite(rows, cut, 2 * factors.get(datacenter) <= SimulatedCluster.total(factors));
        run(FAILOVER + "?accept_data_loss=true&datacenter=" + datacenter, survivors);
        survivors.forEach(rows::checkSafeWrites);
        if (isCut) {
            rows.writeOnLostSide(chance.pick(lost));
        }
        scenario.world.sleep(2 * scenario.health.clockError());
        rows.writeOnSurvivingSide(chance.pick(survivors));
        purgeTombstones();
        step.log(datacenter + " is failed over");

        scenario.world.network.partitions.remove(cut);
        bringNodesBack();
        rows.checkFenced(chance.pick(survivors));
        cluster.forgetState();
        run(FAILBACK + "?discard=" + discards + "&datacenter=" + datacenter, cluster.nodes());
        cluster.awaitServing();
        requireRestored(factors, before);
        cluster.nodes().forEach(node -> rows.checkReturn(node, !discards && !isDestroyed));
        if (!scenario.plan.hasAny("object-store", "snapshot")
                && (hasOtherReplicas || !(discards || isDestroyed))) {
            scenario.workloads.forEach(each -> each.verifyNow(ConsistencyLevel.ALL));
        }
        scenario.part(MixedRegions.class).checkItems(discards || isDestroyed ? datacenter : null);
        step.exercised(datacenter + " is back");
    }

    /// Empty if the check of the object store has dropped the scenario's keyspace.
    private Map<String, Integer> scenarioFactors() {
        return cluster.state().schema().keyspace(SimulatedCluster.KEYSPACE) == null
                ? Map.of()
                : cluster.factors();
    }

    private static boolean isOn(List<SimulatedNode> side, Host host) {
        return side.stream().anyMatch(node -> node.host.equals(host));
    }

    /// The survivors miss writes, whose hints are lost with their coordinators.
    private void loseSite(SiteRows rows, BiPredicate<Host, Host> cut, boolean hasQuorumsAcross) {
        MessageFilter lossy =
                frame ->
                        frame.isRequest(Verb.WRITE)
                                        && isOn(survivors, frame.to())
                                        && chance.happens(0.4)
                                ? MessageFilter.DROP
                                : MessageFilter.DELIVER;
        scenario.world.network.filters.add(lossy);
        List<Integer> running = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            Integer request = i;
            running.add(request);
            scenario.start(
                    "site request",
                    () -> {
                        rows.writeAtQuorum(chance.pick(lost), hasQuorumsAcross);
                        running.remove(/* element */ request);
                    });
            scenario.world.sleep(chance.spread(MILLI, 50 * MILLI));
        }
        step.log(
                "%s is %s"
                        .formatted(
                                datacenter,
                                isCut ? "cut off" : isDestroyed ? "destroyed" : "switched off"));
        scenario.world.network.partitions.add(cut);
        if (!isCut) {
            lost.forEach(isDestroyed ? SimulatedNode::retire : SimulatedNode::kill);
        }
        scenario.await("unfinished request", () -> running.isEmpty() ? null : running);
        scenario.world.network.filters.remove(lossy);
        if (isCut) {
            rows.writeOnLostSide(chance.pick(lost));
            // With the majority, the lost side forks the metadata log.
            for (int i = chance.nextInt(4); i > 0; i--) {
                String text = "CREATE TABLE sites.forked%d (id int PRIMARY KEY)".formatted(i);
                scenario.cql.execute(new Query(ConsistencyLevel.ONE, text).via(chance.pick(lost)));
            }
        }
    }

    /// Repeats a command on surviving nodes until it succeeds. One node may crash during the first attempts.
    private void run(String path, List<SimulatedNode> victims) {
        boolean[] isCrashDue = {hasCrashes};
        if (hasCrashes) {
            scenario.start(
                    "site crash",
                    () -> {
                        scenario.world.sleep(chance.nextLong(25 * SECOND));
                        SimulatedNode victim = chance.pick(victims);
                        step.log(victim + " crashes");
                        victim.kill();
                        scenario.world.sleep(chance.spread(SECOND, 10 * SECOND));
                        victim.start();
                        isCrashDue[0] = false;
                    });
        }
        scenario.await(
                "command fails",
                () -> {
                    if (path.startsWith(FAILBACK) && !areAllBack()) {
                        return "the nodes of %s do not wait for the failback".formatted(datacenter);
                    }
                    AdminClient.Reply reply = scenario.admin.post(chance.pick(survivors), path);
                    return reply.isOk() ? null : path + ": " + reply;
                });
        scenario.await(
                "node does not start",
                () ->
                        !isCrashDue[0] && survivors.stream().allMatch(SimulatedNode::isServing)
                                ? null
                                : survivors);
    }

    /// As the operator sees it in `nodetool status` of every survivor.
    private boolean areAllBack() {
        return survivors.stream()
                .allMatch(survivor -> {
                    AdminClient.Reply status = scenario.admin.get(survivor, "/v1/status");
                    String text = status.body().text();
                    return lost.stream()
                            .allMatch(node ->
                                    text.contains(node.address() + ":")
                                            || text.contains(node.address() + '"'));
                });
    }

    private void purgeTombstones() {
        scenario.world.sleep(
                (SiteRows.GRACE_SECONDS + 2) * SECOND + 2 * scenario.health.clockError());
        for (SimulatedNode node : survivors) {
            scenario.admin.post(node, "/v1/flush?keyspace=sites");
            scenario.admin.post(node, "/v1/compact?keyspace=sites");
        }
    }

    private void bringNodesBack() {
        if (isDestroyed) {
            lost.forEach(cluster::forget);
            lost = lost.stream().map(cluster::addBeside).toList();
            lost.forEach(SimulatedNode::start);
            cluster.awaitServing();
            return;
        }
        lost.forEach(SimulatedNode::start);
        if (hasCrashes) {
            // While it sets its directory aside.
            SimulatedNode victim = chance.pick(lost);
            scenario.world.sleep(chance.spread(100 * MILLI, 5 * SECOND));
            victim.kill();
            victim.start();
        }
        if (!scenario.world.await(
                NOTICE_NANOS,
                () -> areAllBack() && lost.stream().noneMatch(SimulatedNode::isServing))) {
            throw new Violation("lost node keeps serving", lost + " do not wait for the failback");
        }
    }

    private void requireRestored(Map<String, Integer> factors, Map<String, Integer> ofScenario) {
        ClusterState state = cluster.state();
        Map<String, Integer> restored =
                state.schema().keyspace("sites").replication().factorByDatacenter();
        if (!restored.equals(factors)
                || !scenarioFactors().equals(ofScenario)
                || !state.operations().failovers().isEmpty()) {
            throw new Violation(
                    "unfinished failback",
                    "%s %s %s".formatted(restored, scenarioFactors(), state.operations()));
        }
    }
}
