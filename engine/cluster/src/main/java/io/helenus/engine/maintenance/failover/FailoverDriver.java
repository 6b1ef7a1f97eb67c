package io.helenus.engine.maintenance.failover;

import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.ClusterPlans;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.ClusterTransformation;
import io.helenus.engine.cluster.ClusterTransformation.FailOver;
import io.helenus.engine.cluster.ClusterTransformation.WithdrawReplicas;
import io.helenus.engine.cluster.InvalidTransformationException;
import io.helenus.engine.cluster.LastCopies;
import io.helenus.engine.cluster.MemberPlacement;
import io.helenus.engine.cluster.OperationKind;
import io.helenus.engine.cluster.agreement.Outcome;
import io.helenus.engine.cluster.messaging.Timer;
import io.helenus.engine.cluster.metadata.MetadataService;
import io.helenus.engine.cluster.metadata.QuorumRecovery;
import io.helenus.engine.maintenance.topology.Membership;
import io.helenus.engine.maintenance.topology.TopologyChangeDriver;
import io.helenus.engine.schema.ReplicationGroup;
import io.helenus.engine.schema.ReplicationParams;
import io.helenus.engine.util.json.Json;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Declares a data centre lost, and takes it out of all replication and the ring; the package lists the steps. Several nodes may
/// run it at once.
public final class FailoverDriver {
    private static final Logger LOG = LoggerFactory.getLogger(FailoverDriver.class);

    private final MetadataService cluster;
    private final Membership membership;
    private final Steps steps;
    private final QuorumRecovery recovery;
    private final String datacenter;
    private final boolean acceptsDataLoss;

    /// @param acceptsDataLoss whether the data centre may have the last copies of rows that the other nodes would then serve as absent
    /// @param progress receives the step that begins
    public FailoverDriver(
            MetadataService cluster,
            Membership membership,
            Timer timer,
            String datacenter,
            boolean acceptsDataLoss,
            Consumer<String> progress) {
        this.cluster = cluster;
        this.membership = membership;
        this.datacenter = datacenter;
        this.acceptsDataLoss = acceptsDataLoss;
        steps = new Steps(cluster, timer, progress);
        recovery = new QuorumRecovery(cluster, true);
    }

    /// The dry run: what may be lost, and the steps that are left. Blocks.
    ///
    /// @throws InvalidTransformationException if the failover is refused
    public Json.Members plan() throws IOException {
        ClusterState known = cluster.state();
        ClusterState declared;
        if (needsRecovery(known)) {
            declared =
                    TopologyChangeDriver.await(recovery.rehearse(hostIds(known), this::failOver));
        } else {
            ClusterState state = steps.confirmedState();
            ClusterTransformation change = declaration(state);
            declared = change == null ? state : steps.rehearse(state, change);
        }
        steps.rehearseAll(declared, groupsToWithdraw(declared), this::withdrawal);
        return describe();
    }

    private Json.Members describe() {
        SiteLoss loss = check(cluster.state());
        if (loss.isUndeclared() && !acceptsDataLoss) {
            // A table that only this data centre stores is unavailable instead, and waits for the
            // failback.
            LastCopies.on(loss.state(), hostIds(loss.state()))
                    .except(group -> loss.state().isOnlyIn(group, datacenter))
                    .requireNone(LastCopies.BY_OPTION);
        }
        return Json.object()
                .putTexts("losses", FailoverPlans.losses(loss))
                .putTexts("unavailable", loss.tablesOnlyThere())
                .putTexts("steps", FailoverPlans.failover(loss, cluster::isUp));
    }

    private SiteLoss check(ClusterState state) {
        List<ClusterNode> nodes = state.nodesIn(datacenter);
        if (nodes.isEmpty() && !state.operations().failovers().containsKey(datacenter)) {
            throw new InvalidTransformationException(
                    "The cluster has no data centre %s; it has %s"
                            .formatted(
                                    datacenter,
                                    state.nodes().values().stream()
                                            .map(node -> node.location().dataCenter())
                                            .distinct()
                                            .sorted()
                                            .toList()));
        }
        for (ClusterNode node : nodes) {
            if (cluster.isUp(node)) {
                throw new InvalidTransformationException(
                        "Data centre %s cannot be declared lost, because node %s is up. Run the command in a data centre that survives, when all nodes of %s are down"
                                .formatted(datacenter, node, datacenter));
            }
        }
        return new SiteLoss(state, datacenter);
    }

    /// Blocks until the failover has finished.
    ///
    /// @return its plan
    public Json.Members run() throws IOException {
        Json.Members plan = describe();
        steps.progress().accept("declaring its nodes lost");
        declareLost();
        steps.progress().accept("removing the lost nodes that take part in a topology change");
        removeBusyNodes();
        steps.alterAll(this::groupsToWithdraw, this::withdrawal);
        steps.await("synchronising the remaining replicas", state -> !loss(state).isRelocating());
        steps.progress().accept("removing the lost nodes");
        for (ClusterNode node : loss(cluster.state()).lostNodes()) {
            remove(node.hostId());
        }
        steps.awaitAgreement();
        LOG.info("The failover from data centre {} has finished", datacenter);
        return plan;
    }

    private SiteLoss loss(ClusterState state) {
        return new SiteLoss(state, datacenter);
    }

    private List<String> groupsToWithdraw(ClusterState state) {
        return loss(state).groupsToWithdraw().stream().map(ReplicationGroup::id).toList();
    }

    private ClusterTransformation withdrawal(String group) {
        return new WithdrawReplicas(datacenter, group);
    }

    private void declareLost() throws IOException {
        ClusterState known = cluster.state();
        if (check(known).isUndeclared()) {
            LOG.warn("Declaring data centre {} lost", datacenter);
        }
        if (needsRecovery(known)) {
            var _ = TopologyChangeDriver.await(recovery.recover(hostIds(known), this::failOver));
        } else {
            steps.commit(this::declaration);
        }
    }

    private boolean needsRecovery(ClusterState state) {
        return check(state).isUndeclared()
                && 2 * cluster.membersDown().size() >= state.members().size();
    }

    /// The first entry if the metadata has a majority; null if the log has it.
    private @Nullable ClusterTransformation declaration(ClusterState state) {
        List<ClusterNode> live = state.nodes().values().stream().filter(cluster::isUp).toList();
        return check(state).isUndeclared()
                ? new FailOver(datacenter, MemberPlacement.choose(state, live))
                : null;
    }

    private ClusterTransformation failOver(Set<UUID> declared, SortedSet<UUID> members) {
        return new FailOver(datacenter, members);
    }

    private Set<UUID> hostIds(ClusterState state) {
        return new TreeSet<>(state.nodesIn(datacenter).stream().map(ClusterNode::hostId).toList());
    }

    /// All at once, because the members of a group wait for each other.
    private void removeBusyNodes() throws IOException {
        ClusterState state = cluster.state();
        List<CompletionStage<Outcome>> removals =
                loss(state).lostNodes().stream()
                        .filter(node ->
                                OperationKind.of(state, node) != null
                                        && state.operations().replacementOf(node.hostId()) == null)
                        .map(node -> membership.remove(node.hostId(), state.epoch(), true))
                        .toList();
        for (CompletionStage<Outcome> removal : removals) {
            Steps.requireDone(TopologyChangeDriver.await(removal));
        }
    }

    /// Only `SimpleStrategy` gives a range a successor in another data centre.
    private void remove(UUID hostId) throws IOException {
        ClusterState state = cluster.state();
        boolean hasSuccessors =
                state.placedGroups().stream()
                        .anyMatch(group ->
                                state.readBy(group).strategy()
                                        == ReplicationParams.Strategy.SIMPLE);
        if (hasSuccessors) {
            Steps.requireDone(
                    TopologyChangeDriver.await(membership.remove(hostId, state.epoch(), true)));
        } else {
            steps.commit(ClusterPlans.assassinate(hostId));
        }
    }
}
