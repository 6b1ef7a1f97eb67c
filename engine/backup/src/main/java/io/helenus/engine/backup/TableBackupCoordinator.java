package io.helenus.engine.backup;

import io.helenus.engine.backup.PendingBackups.Cut;
import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.placement.OwnedRanges;
import io.helenus.engine.schema.TableSchema;
import io.helenus.gossip.ring.RangeSet;
import java.io.IOException;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs a table backup in two halves, the cut and the upload. Any node can run the second half. Blocks.
record TableBackupCoordinator(
        BackupEnvironment environment, NodeBackups local, BackupHeader header) {
    private static final Logger LOG = LoggerFactory.getLogger(TableBackupCoordinator.class);

    /// Checks that a cut could succeed. Changes nothing.
    void requireLiveReplicas() throws BackupException {
        ClusterState state = environment.cluster().state();
        requireReplicas(
                state,
                BackupCoordinator.membersOf(state).stream()
                        .filter(environment::isReachable)
                        .map(ClusterNode::hostId)
                        .toList(),
                List.of());
    }

    /// Begins a new attempt: makes the nodes pin the table, and records that in the backup's marker.
    Cut cut(Instant takenAt) throws IOException {
        BackupCoordinator nodes = new BackupCoordinator(environment, local);
        Attempt attempt = nodes.cut(header);
        Cut cut = new Cut(attempt.id(), takenAt, nodes.runningNodes());
        requireReplicas(environment.cluster().state(), cut.nodes(), nodes.failures());
        new PendingBackups(environment).write(header.name(), false, cut);
        return cut;
    }

    /// Lets the nodes of a cut upload the table, and completes the backup.
    ///
    /// @throws BackupException if too few of them have
    void upload(Cut cut) throws IOException {
        BackupRepository repository = environment.repository();
        ClusterState state = environment.cluster().state();
        Attempt attempt = new Attempt(header.name(), header.id(), cut.attempt());
        BackupCoordinator nodes = new BackupCoordinator(environment, local);
        nodes.select(BackupCoordinator.membersOf(state));
        nodes.adopt(attempt, cut.nodes());
        nodes.runPhases(attempt, state.epoch(), Phase.UPLOAD, Phase.UPLOAD);
        BackupCoordinator.Parts parts = nodes.collect(attempt);

        // The table may have been dropped since the cut, so only the backup's own schema counts.
        ClusterState stored =
                repository.state(
                        new CompleteBackup(
                                header, parts.manifest(attempt, cut.takenAt(), cut.takenAt(), 0)),
                        environment.encryption());
        TableSchema table = requireTable(stored);
        Map<UUID, NodeManifest> manifests = parts.manifests();
        if (!manifests.values().stream().allMatch(node -> node.find(table).isPresent())) {
            throw tableIsGone();
        }
        requireOverlap(
                stored,
                table,
                host ->
                        manifests.containsKey(host)
                                ? manifests.get(host).rangesOf(table)
                                : RangeSet.EMPTY,
                parts.missing());
        int replicasMin = RangeCoverage.of(stored, List.copyOf(manifests.values())).replicasMin();
        var _ =
                repository.complete(
                        attempt,
                        parts.manifest(attempt, cut.takenAt(), environment.now(), replicasMin));
        LOG.info("Backup {} is complete: {} nodes", header.name(), manifests.size());
        if (!parts.missing().isEmpty() || !cut.takenAt().equals(header.startedAt())) {
            nodes.cleanUp();
        }
        new PendingBackups(environment).remove(header.name(), false);
    }

    private void requireReplicas(
            ClusterState state, List<UUID> nodes, List<BackupManifest.MissingNode> failures)
            throws BackupException {
        TableSchema table = requireTable(state);
        requireOverlap(
                state,
                table,
                host -> nodes.contains(host) ? owned(state, table, host) : RangeSet.EMPTY,
                failures);
    }

    /// A write of the DynamoDB API is acknowledged by a majority, so half of a range's replicas have it between them.
    /// If each region decides its own writes, only the replicas of the backup's region count.
    ///
    /// @param included the ranges that a node contributes
    private void requireOverlap(
            ClusterState state,
            TableSchema table,
            Function<UUID, RangeSet> included,
            List<BackupManifest.MissingNode> failures)
            throws BackupException {
        Collection<ClusterNode> counted =
                table.options().dynamodb().isRegional()
                        ? state.nodesIn(table().region())
                        : state.nodes().values();
        List<UUID> hosts = counted.stream().map(ClusterNode::hostId).toList();
        int factor =
                RangeCoverage.depth(hosts.stream().map(host -> owned(state, table, host)).toList());
        int needed = Math.max(1, Math.ceilDiv(factor, 2));
        int found = RangeCoverage.depth(hosts.stream().map(included).toList());
        if (found < needed) {
            throw new BackupException(
                    "A backup of table %s needs %s of the %s replicas of each token range, but some ranges have %s. %s"
                            .formatted(
                                    table().name(),
                                    needed,
                                    factor,
                                    found,
                                    BackupCoordinator.causes(failures))
                            .strip());
        }
    }

    private static RangeSet owned(ClusterState state, TableSchema table, UUID host) {
        return OwnedRanges.complete(
                state, Objects.requireNonNull(state.schema().groupOf(table.id())), host);
    }

    private TableSchema requireTable(ClusterState state) throws BackupException {
        TableSchema table = table().in(state.schema());
        if (table == null) {
            throw tableIsGone();
        }
        return table;
    }

    private BackupException tableIsGone() {
        return new BackupException(
                "Table %s was dropped or truncated before the nodes had pinned it"
                        .formatted(table().name()));
    }

    private BackedUpTable table() {
        return Objects.requireNonNull(header.table());
    }
}
