package io.helenus.engine.backup;

import io.helenus.engine.backup.objects.StoredObject;
import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.util.json.Json;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs one attempt of a backup on all nodes; the package describes the steps. One thread runs it; any thread may read
/// its progress.
final class BackupCoordinator {
    private static final Logger LOG = LoggerFactory.getLogger(BackupCoordinator.class);
    private static final long POLL_MILLIS_FIRST = 10;
    private static final long POLL_MILLIS_MAX = 500;
    private static final int CUTS_MAX = 5;

    private final BackupEnvironment environment;
    private final BackupRepository repository;
    private final NodeBackups local;
    private volatile List<Participant> participants = List.of();

    BackupCoordinator(BackupEnvironment environment, NodeBackups local) {
        this.environment = environment;
        this.local = local;
        repository = environment.repository();
    }

    /// Creates a backup, or resumes an incomplete one.
    CompleteBackup run(String name, boolean isScheduled) throws IOException {
        ClusterState state = environment.cluster().state();
        Instant takenAt = environment.now();
        UUID id = environment.ids().get();
        BackupHeader header =
                repository.begin(
                        new BackupHeader(
                                name,
                                id,
                                state.clusterId(),
                                state.name(),
                                takenAt,
                                isScheduled,
                                null));
        boolean isResumed = !header.id().equals(id);
        LOG.info(
                "{} backup {} in {}",
                isResumed ? "Resuming" : "Starting",
                name,
                repository.location());
        Attempt attempt;
        if (hasPhases(state)) {
            attempt = cut(header);
            runPhases(attempt, state.epoch(), Phase.UPLOAD, Phase.UPLOAD);
        } else {
            attempt = new Attempt(name, header.id(), environment.ids().get());
            select(membersOf(state));
            runPhases(attempt, state.epoch(), null, Phase.UPLOAD);
        }
        if (!repository.exists(attempt)) {
            cleanUp();
            throw BackupRepository.deleted(attempt);
        }
        CompleteBackup backup = repository.complete(attempt, manifest(attempt, state, takenAt));
        if (isResumed || !backup.manifest().missingNodes().isEmpty()) {
            cleanUp();
        }
        return backup;
    }

    /// Makes the nodes pin their tables for a new attempt. A range that switches meanwhile may count for neither its old nor its new
    /// replica, so the nodes then pin again, which is quick because they have just flushed.
    Attempt cut(BackupHeader header) throws IOException {
        for (int cuts = 1; ; cuts++) {
            ClusterState state = environment.cluster().state();
            Attempt attempt = new Attempt(header.name(), header.id(), environment.ids().get());
            select(membersOf(state));
            runPhases(attempt, state.epoch(), Phase.FLUSH, Phase.CUT);
            if (cuts == CUTS_MAX || !hasSwitchedSince(state)) {
                return attempt;
            }
            LOG.info("Backup {}: token ranges have moved, so the nodes pin again", header.name());
        }
    }

    /// Another node may have applied a switch before this one.
    private boolean hasSwitchedSince(ClusterState earlier) {
        long epoch =
                running().stream()
                        .mapToLong(it -> environment.messenger().epochOf(it.node().endpoint()))
                        .max()
                        .orElse(0);
        ClusterState now = environment.cluster().state();
        return (earlier.nextToMove() != null && epoch > now.epoch())
                || !earlier.layout().hasSameOwners(now.layout());
    }

    /// The nodes that take part in a backup.
    static List<ClusterNode> membersOf(ClusterState state) {
        return state.nodes().values().stream()
                .filter(state::servesReads)
                .sorted(Comparator.comparing(ClusterNode::endpoint))
                .toList();
    }

    void select(List<ClusterNode> nodes) {
        participants = nodes.stream().map(node -> new Participant(environment, node)).toList();
    }

    /// Continues an attempt that any node may have begun. A node that has finished its part counts even if it is down now.
    ///
    /// @param pinned the nodes that have completed the cut
    void adopt(Attempt attempt, List<UUID> pinned) throws IOException {
        for (Participant participant : participants) {
            UUID hostId = participant.node().hostId();
            if (!pinned.contains(hostId)) {
                participant.update(NodeProgress.STARTING.failed("it had not pinned the table"));
            } else if (repository.hasNode(attempt, hostId)) {
                participant.update(
                        new NodeProgress(NodeProgress.State.DONE, Phase.CUT, "", 0, 0, 0, 0));
            }
        }
    }

    /// Returns when every selected node has ended its part, or completed the `last` phase.
    ///
    /// @param first null if the backup has no phases
    void runPhases(Attempt attempt, long epoch, @Nullable Phase first, Phase last)
            throws IOException {
        Phase allowed = first;
        long pauseMillis = POLL_MILLIS_FIRST;
        for (List<Participant> open = running(); !open.isEmpty(); open = running()) {
            Json.Members request = attempt.toJson().put("epoch", epoch);
            if (allowed != null) {
                if (haveCompleted(open, allowed)) {
                    if (allowed == last) {
                        return;
                    }
                    allowed = allowed.next();
                    pauseMillis = POLL_MILLIS_FIRST;
                }
                request = request.put("phase", allowed.ordinal());
            }
            for (Participant participant : open) {
                if (environment.isSelf(participant.node())) {
                    participant.update(local.startOrPoll(attempt, epoch, allowed));
                } else {
                    participant.poll(request);
                }
            }
            environment.sleeper().sleep(Duration.ofMillis(pauseMillis));
            pauseMillis = Math.min(POLL_MILLIS_MAX, pauseMillis + pauseMillis / 4);
        }
    }

    private static boolean hasPhases(ClusterState state) {
        return state.nextToMove() != null
                || PinnedTables.tablesOf(state).stream()
                        .anyMatch(table -> table.options().isTransactional());
    }

    private static boolean haveCompleted(List<Participant> nodes, Phase phase) {
        return nodes.stream().allMatch(node -> node.progress().phase().compareTo(phase) >= 0);
    }

    private List<Participant> running() {
        return participants.stream().filter(it -> it.progress().isRunning()).toList();
    }

    List<UUID> runningNodes() {
        return running().stream().map(it -> it.node().hostId()).toList();
    }

    List<BackupManifest.MissingNode> failures() {
        return participants.stream()
                .filter(it -> it.progress().state() == NodeProgress.State.FAILED)
                .map(it -> new BackupManifest.MissingNode(it.address(), it.progress().error()))
                .toList();
    }

    /// The outcome of an attempt on each node.
    ///
    /// @param manifests by host id
    record Parts(
            List<BackupManifest.Node> nodes,
            Map<UUID, NodeManifest> manifests,
            List<BackupManifest.MissingNode> missing) {
        BackupManifest manifest(
                Attempt attempt, Instant takenAt, Instant finishedAt, int replicasMin) {
            return new BackupManifest(
                    attempt.id(), takenAt, finishedAt, replicasMin, nodes, missing);
        }
    }

    /// To be called when all parts have ended.
    ///
    /// @throws BackupException if all have failed
    Parts collect(Attempt attempt) throws IOException {
        List<BackupManifest.Node> nodes = new ArrayList<>();
        Map<UUID, NodeManifest> manifests = new LinkedHashMap<>();
        for (Participant participant : participants) {
            NodeProgress progress = participant.progress();
            if (progress.state() == NodeProgress.State.FAILED) {
                continue;
            }
            UUID hostId = participant.node().hostId();
            NodeManifest manifest = repository.nodeManifest(attempt, hostId);
            List<StoredObject> sstables = manifest.sstables();
            manifests.put(hostId, manifest);
            nodes.add(
                    new BackupManifest.Node(
                            hostId,
                            participant.address(),
                            manifest.epoch(),
                            sstables.size(),
                            sstables.stream().mapToLong(StoredObject::bytes).sum(),
                            progress.uploadedBytes()));
        }
        if (nodes.isEmpty()) {
            throw incomplete(attempt, "it failed on all nodes", failures());
        }
        return new Parts(nodes, manifests, failures());
    }

    /// @throws BackupException unless the nodes that succeeded cover all token ranges
    private BackupManifest manifest(Attempt attempt, ClusterState state, Instant takenAt)
            throws IOException {
        Parts parts = collect(attempt);
        RangeCoverage coverage = RangeCoverage.of(state, List.copyOf(parts.manifests().values()));
        if (!coverage.uncovered().isEmpty()) {
            throw incomplete(
                    attempt,
                    "it has no replica of some token ranges of "
                            + String.join(", ", coverage.uncovered()),
                    parts.missing());
        }
        return parts.manifest(attempt, takenAt, environment.now(), coverage.replicasMin());
    }

    static String causes(List<BackupManifest.MissingNode> missing) {
        return missing.stream()
                .map(node -> "Node %s: %s. ".formatted(node.address(), node.reason()))
                .collect(Collectors.joining());
    }

    private static BackupException incomplete(
            Attempt attempt, String reason, List<BackupManifest.MissingNode> missing) {
        return new BackupException(
                "Backup '%s' is incomplete: %s. %sCreate it again with the same name to resume"
                        .formatted(
                                attempt.name(),
                                reason,
                                missing.isEmpty()
                                        ? "The replicas changed meanwhile. "
                                        : causes(missing)));
    }

    void cleanUp() {
        try {
            var _ = repository.cleanUp();
        } catch (IOException e) {
            LOG.warn("Unused backup objects stay until the next deletion: {}", e.getMessage());
        }
    }

    /// `done_bytes`, `total_bytes`, and the progress of each of the `nodes`.
    Json.Members progress() {
        List<Json> nodes = new ArrayList<>();
        long doneBytes = 0;
        long totalBytes = 0;
        for (Participant participant : participants) {
            NodeProgress progress = participant.progress();
            nodes.add(progress.toJson().put("address", participant.address()));
            if (progress.state() != NodeProgress.State.FAILED) {
                // Encryption makes the stored bytes a little more than the total.
                doneBytes += Math.min(progress.doneBytes(), progress.totalBytes());
                totalBytes += progress.totalBytes();
            }
        }
        return Json.object()
                .put("done_bytes", doneBytes)
                .put("total_bytes", totalBytes)
                .put("nodes", new Json.Items(nodes));
    }
}
