package io.helenus.engine.node.automation;

import io.helenus.engine.config.Setting;
import io.helenus.engine.config.Settings;
import io.helenus.engine.maintenance.availability.PeerViews;
import io.helenus.engine.maintenance.standby.AutoReplacement;
import io.helenus.engine.maintenance.standby.JoinAdmission;
import io.helenus.engine.maintenance.standby.ReplacementWatch;
import io.helenus.engine.maintenance.standby.ReturnAdmission;
import io.helenus.engine.maintenance.standby.StandbyNodes;
import io.helenus.engine.maintenance.topology.BalancingWatch;
import io.helenus.engine.maintenance.topology.GroupDriver;
import io.helenus.engine.maintenance.topology.JoinPreparation;
import io.helenus.engine.maintenance.topology.Membership;
import io.helenus.engine.maintenance.topology.SourceSizes;
import io.helenus.engine.maintenance.topology.StepPolicy;
import io.helenus.engine.node.options.ClusterOptions;
import io.helenus.engine.node.service.NodeContext;
import io.helenus.engine.server.NodeService;
import io.helenus.engine.server.automation.AutomationStatus;
import io.helenus.engine.server.automation.BalancingService;
import io.helenus.engine.util.metrics.TopPartitions;

/// Wires group operations and automatic replacement.
public final class NodeAutomation implements NodeService {
    private final NodeContext node;
    private final StandbyNodes standby;
    private final PeerViews peers;
    private final AutoReplacement replacement;
    private final GroupDriver groups;
    private final Membership membership;
    private final BalancingWatch balancing;

    public NodeAutomation(NodeContext node, Membership membership) {
        this.node = node;
        this.membership = membership;
        balancing = new BalancingWatch(node.cluster(), membership, node.health());
        Settings settings = node.settings();
        standby = new StandbyNodes(node.cluster(), node.isUp(), node.nanoTime());
        peers = new PeerViews(node.peers(), node.hints());
        replacement =
                new AutoReplacement(
                        node.cluster(),
                        standby,
                        peers,
                        node::isLive,
                        node.health(),
                        node.disks(),
                        node.tasks(),
                        new AutoReplacement.Options(
                                settings.get(AutomationSettings.SPARE),
                                settings.get(AutomationSettings.REPLACE_WIPED),
                                settings.get(AutomationSettings.REPLACE_AFTER)));
        groups =
                new GroupDriver(
                        node.cluster(),
                        node.health(),
                        membership,
                        balancing,
                        node.tasks(),
                        node::isLive,
                        settings.get(AutomationSettings.GROUP_TIMEOUT));
    }

    public StandbyNodes standby() {
        return standby;
    }

    public PeerViews peers() {
        return peers;
    }

    public JoinPreparation.Policy newAdmission(ClusterOptions options) {
        JoinAdmission usual = newAdmission(options.gossip().intervalNanos());
        return options.membership().isReturning()
                ? new ReturnAdmission(node.cluster(), standby, node.timer(), usual)
                : usual;
    }

    private JoinAdmission newAdmission(long gossipIntervalNanos) {
        Settings settings = node.settings();
        return new JoinAdmission(
                node.cluster(),
                standby,
                replacement,
                node.disks(),
                new JoinAdmission.Options(
                        settings.initialTokens(),
                        settings.get(AutomationSettings.GROUP_WINDOW),
                        gossipIntervalNanos),
                node.nanoTime(),
                node.random());
    }

    @Override
    public void prepare() {
        Settings settings = node.settings();
        if (settings.get(AutomationSettings.SPARE)
                || settings.get(AutomationSettings.REPLACE_WIPED)) {
            new ReplacementWatch(node.cluster(), membership, node.health()).start(node.tasks());
        }
    }

    @Override
    public void start() {
        node.cluster().addListener((_, state) -> groups.changed(state));
        groups.changed(node.cluster().state());
    }

    @Override
    public void stop() {
        groups.stop();
    }

    public AutomationStatus newStatus() {
        return new AutomationStatus(node, standby, replacement, balancing, membership);
    }

    public BalancingService newBalancing(TopPartitions partitions) {
        Settings settings = node.settings();
        var balancer =
                new BalancingService(
                        node,
                        membership,
                        partitions,
                        settings.get(AutomationSettings.BALANCE),
                        settings.get(AutomationSettings.BALANCE_INTERVAL));
        SourceSizes sizes =
                new SourceSizes(
                        node.peers(),
                        node.storage(),
                        node.executors().virtualThreadPerTask("helenus-data-size"));
        membership.takesStepsBy(
                new StepPolicy(
                        settings.get(AutomationSettings.HANDOVER_STEPS),
                        node.disks()::of,
                        sizes::measure,
                        () -> node.liveSettings().current().get(Setting.STREAM_THROUGHPUT_OUTBOUND),
                        balancer.survey()::requestsByNode));
        return balancer;
    }
}
