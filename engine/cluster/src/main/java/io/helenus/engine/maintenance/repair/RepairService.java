package io.helenus.engine.maintenance.repair;

import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.maintenance.repair.RepairProgress.State;
import io.helenus.engine.maintenance.repair.RepairRequest.Trigger;
import io.helenus.engine.maintenance.repair.merkle.RepairCounters;
import io.helenus.engine.maintenance.repair.merkle.RepairEnvironment;
import io.helenus.engine.maintenance.repair.merkle.RepairSegment;
import io.helenus.engine.maintenance.repair.merkle.RepairServer;
import io.helenus.engine.maintenance.repair.merkle.SegmentRepair;
import io.helenus.engine.maintenance.streaming.VerificationCheck;
import io.helenus.engine.replication.followup.FollowUps;
import io.helenus.engine.replication.hints.Hints;
import io.helenus.engine.replication.sync.ReplicaSync;
import io.helenus.engine.replication.sync.ReplicaSyncException;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.storage.TableStore;
import io.helenus.engine.storage.lookup.Lookup;
import io.helenus.engine.storage.metadatalog.MetadataFiles;
import io.helenus.engine.storage.verification.ReplicatedRange;
import io.helenus.engine.storage.verification.VerifiedRange;
import io.helenus.gossip.ring.TokenRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/// A node's anti-entropy repair: starts, lists, cancels and resumes jobs, and serves the repairs of other nodes. Any
/// thread; only [#start(Hints)] blocks.
public final class RepairService {
    private static final Logger LOG = LoggerFactory.getLogger(RepairService.class);
    private static final int OPERATOR_JOBS_MAX = 4;

    /// A job that has been accepted.
    ///
    /// @param end completes with its final state, also if that is a failure
    public record Started(long id, CompletionStage<RepairProgress> end) {}

    private final RepairEnvironment environment;
    private final RepairServer server;
    private final RepairHistory history;
    private final SegmentPlanner planner;
    private final AutoRepair automatic;
    private final MissedWrites missed;
    private final Map<Long, RepairJob> running = new ConcurrentSkipListMap<>();
    private volatile boolean isClosed;

    /// @param files the node's metadata directory
    public RepairService(
            RepairEnvironment environment,
            RepairSettings settings,
            MetadataFiles files,
            FollowUps work) {
        this.environment = environment;
        server =
                new RepairServer(
                        environment, settings.bytesPerSecond(), settings.autoBytesPerSecond());
        history = new RepairHistory(files);
        planner = new SegmentPlanner(environment);
        automatic =
                new AutoRepair(
                        this,
                        environment,
                        settings,
                        new RepairSchedule(environment, server, settings),
                        work);
        missed = new MissedWrites(environment, work, automatic);
    }

    /// Writes to this node the rows of some ranges that it lacks and a source has. Blocks, and records no job.
    ///
    /// @param ranges ascending, none wrapping
    public void pull(
            TableSchema table,
            List<TokenRange> ranges,
            Set<UUID> sources,
            @Nullable UUID copied,
            ReplicaSync.Pace pace)
            throws ReplicaSyncException {
        List<UUID> nodes = new ArrayList<>(sources);
        nodes.addFirst(environment.topology().self());
        RepairSegment segment =
                new RepairSegment(
                        table,
                        ranges.stream()
                                .map(range -> new ReplicatedRange(range, nodes, true))
                                .toList());
        SegmentRepair.Mode everything =
                new SegmentRepair.Mode(true, false, false, Long.MAX_VALUE, 0);
        new SegmentRepair(server, segment, everything, new RepairCounters(), () -> isClosed)
                .pull(copied, pace);
    }

    /// The time of the first write that a node has missed without a hint and that awaits repair, in milliseconds since 1970;
    /// [Long#MAX_VALUE] if this node knows of none. It knows of another node's until that has begun to repair itself.
    public long missedSinceMillis(UUID host) {
        return host.equals(environment.topology().self())
                ? automatic.missedSinceMillis()
                : missed.sinceMillis(host);
    }

    /// Whether this node has missed writes without hints, and automatic repair has yet to copy them from the live replicas.
    public boolean isUnrepaired() {
        return automatic.isUnrepaired();
    }

    /// The nodes for which this one has dropped hints, until they gossip that themselves. Empty without automatic repair, where
    /// nothing would take the mark away again.
    public List<UUID> hostsWithLostHints() {
        return automatic.isEnabled() ? missed.unreported() : List.of();
    }

    /// Compares a replica's verification of a range with this node's. Blocks.
    public VerificationCheck.Result compareVerification(
            UUID table, VerifiedRange range, UUID replica) throws ReplicaSyncException {
        return SegmentRepair.compareVerification(server, table, range, replica);
    }

    /// Resumes the jobs that the last process did not finish, and begins automatic repair.
    ///
    /// @param hints reports the writes that replicas have missed
    public void start(Hints hints) {
        Runnable publish = hints.backlogged()::publish;
        hints.onLoss(host -> missed.add(host, publish));
        ClusterState state = environment.topology().state();
        if (!hints.rules().enabled() && state != null && state.nodes().size() > 1) {
            automatic.missedWrites(); // the nodes that knew of them may have restarted too
        }
        history.load();
        for (RepairProgress job : history.jobs()) {
            if (job.state() == State.RUNNING) {
                resume(job);
            }
        }
        history.jobs().reversed().stream()
                .filter(job -> job.request().trigger() == Trigger.MISSED_WRITES)
                .findFirst()
                .filter(last -> last.state() != State.COMPLETED || !last.message().isEmpty())
                .ifPresent(_ -> automatic.missedWrites());
        automatic.start();
    }

    private void resume(RepairProgress job) {
        RepairRequest request = job.request();
        if (request.trigger() == Trigger.MISSED_WRITES) {
            history.put(
                    job.ended(
                            State.FAILED,
                            environment.nowMillis(),
                            "The node restarted; a new job continues"));
            automatic.missedWrites();
            return;
        }
        List<RepairSegment> left = new ArrayList<>(planner.plan(request));
        left.removeIf(segment -> isVerifiedSince(segment, job.startedAtMillis(), request.isFull()));
        LOG.info("Resuming repair {} after a restart: {} segments are left", job.id(), left.size());
        RepairJob.Plan plan = new RepairJob.Plan(request, left, 0, 0);
        var _ = launch(new RepairJob(job.id(), job.startedAtMillis(), plan, server, environment));
    }

    private boolean isVerifiedSince(RepairSegment segment, long millis, boolean isFull) {
        return switch (environment.storage().lookup(segment.table().id())) {
            case Lookup.Open(TableStore store) ->
                    environment.topology().verifications(store, segment.ranges()).stream()
                            .allMatch(part ->
                                    (isFull ? part.fullAtMillis() : part.verifiedAtMillis())
                                            >= millis);
            case Lookup.Ended(_), Lookup.NotYetKnown(_), Lookup.Unavailable(_) -> false;
        };
    }

    /// The schema or the ring has changed.
    public void clusterChanged() {
        automatic.wake();
    }

    /// Starts an operator's job.
    ///
    /// @throws IllegalArgumentException if its data centres are wrong, or it names tokens of which this node shares none with another replica
    /// @throws IllegalStateException if too many jobs are running
    public synchronized Started start(RepairRequest request) {
        requireValid(request.datacenters());
        List<RepairSegment> segments = planner.plan(request);
        if (segments.isEmpty()
                && !request.tokens().equals(TokenRange.ALL_UNWRAPPED)
                && !planner.plan(RepairRequest.of(request.trigger(), request.tables(), false))
                        .isEmpty()) {
            throw new IllegalArgumentException(
                    "This node has no range to repair in %s. Run the command on a replica of these tokens"
                            .formatted(request.tokens()));
        }
        long jobs =
                running.values().stream()
                        .filter(job -> job.request().trigger() == Trigger.OPERATOR)
                        .count();
        if (jobs >= OPERATOR_JOBS_MAX) {
            throw new IllegalStateException(
                    "This node is running %s repairs, the limit is %s. Wait for one, or cancel them with 'repair --cancel'"
                            .formatted(jobs, OPERATOR_JOBS_MAX));
        }
        RepairJob job = newJob(new RepairJob.Plan(request, segments, 0, 0));
        job.doNotWaitForDownReplicas();
        return launch(job);
    }

    private void requireValid(List<String> datacenters) {
        ClusterState state = environment.topology().state();
        ClusterNode self = state == null ? null : state.node(environment.topology().self());
        if (state == null || self == null || datacenters.isEmpty()) {
            return;
        }
        List<String> known =
                state.nodes().values().stream()
                        .map(node -> node.location().dataCenter())
                        .distinct()
                        .sorted()
                        .toList();
        for (String name : datacenters) {
            if (!known.contains(name)) {
                throw new IllegalArgumentException(
                        "Unknown data center '%s'; the cluster has %s".formatted(name, known));
            }
        }
        if (!datacenters.contains(self.location().dataCenter())) {
            throw new IllegalArgumentException(
                    "The local data center (%s) must be part of the repair"
                            .formatted(self.location().dataCenter()));
        }
    }

    /// Completes when a job ends, or after some time with its progress.
    ///
    /// @return null if the job is unknown
    public @Nullable CompletionStage<RepairProgress> await(long id, long nanos) {
        RepairJob job = running.get(id);
        if (job == null) {
            return history.jobs().stream()
                    .filter(each -> each.id() == id)
                    .findFirst()
                    .map(CompletableFuture::completedStage)
                    .orElse(null);
        }
        CompletableFuture<RepairProgress> result = job.end.copy();
        environment.timer().after(nanos, () -> result.complete(job.progress()));
        return result;
    }

    RepairJob newJob(RepairJob.Plan plan) {
        return new RepairJob(history.nextId(), environment.nowMillis(), plan, server, environment);
    }

    private Started launch(RepairJob job) {
        running.put(job.id(), job);
        environment.threads().execute(() -> run(job));
        return new Started(job.id(), job.end);
    }

    /// Runs a background job on the caller's thread.
    RepairProgress runHere(RepairJob job) {
        running.put(job.id(), job);
        return run(job);
    }

    private RepairProgress run(RepairJob job) {
        boolean isScheduled = job.request().trigger() == Trigger.SCHEDULE;
        RepairProgress result =
                job.progress()
                        .ended(
                                State.FAILED,
                                environment.nowMillis(),
                                "Internal error, see the log");
        try {
            if (!isScheduled) {
                history.put(job.progress());
                history.save();
            }
            if (isClosed) {
                job.cancel();
            }
            result = job.run();
            log(result);
        } finally {
            // A job that a shutdown interrupts stays in the file as running, so that it resumes.
            if (!isClosed && !(isScheduled && result.segmentsUnchanged() == result.segments())) {
                history.put(result);
                if (!isScheduled) {
                    history.save();
                }
            }
            running.remove(job.id());
            String stopped = "The node is shutting down. The repair resumes when it restarts";
            boolean _ =
                    job.end.complete(
                            isClosed
                                    ? result.ended(State.FAILED, result.endedAtMillis(), stopped)
                                    : result);
        }
        return result;
    }

    private static void log(RepairProgress job) {
        boolean isRoutine = job.request().trigger() == Trigger.SCHEDULE && job.partitions() == 0;
        LOG.atLevel(isRoutine ? Level.DEBUG : job.state() == State.FAILED ? Level.WARN : Level.INFO)
                .log(
                        "Repair {} ({}{}) of {} {}: {} partitions were out of sync, {} bytes read, {} bytes sent{}",
                        job.id(),
                        job.request().trigger().text(),
                        job.request().isPreview() ? ", preview" : "",
                        job.tables().size() == 1
                                ? job.tables().getFirst()
                                : job.tables().size() + " tables",
                        job.state().text(),
                        job.partitions(),
                        job.bytesRead(),
                        job.bytesSent(),
                        job.message().isEmpty() ? "" : ". " + job.message());
    }

    /// Cancels the operator's running jobs.
    ///
    /// @return how many there were
    public int cancel() {
        return cancel(trigger -> trigger == Trigger.OPERATOR);
    }

    private int cancel(Predicate<Trigger> which) {
        List<RepairJob> jobs =
                running.values().stream()
                        .filter(job -> which.test(job.request().trigger()))
                        .toList();
        jobs.forEach(RepairJob::cancel);
        return jobs.size();
    }

    public boolean isAutomatic() {
        return automatic.isEnabled();
    }

    /// Until the node restarts. Disabling cancels the running background job.
    public void setAutomatic(boolean isEnabled) {
        automatic.setEnabled(isEnabled);
        if (!isEnabled) {
            int _ = cancel(trigger -> trigger != Trigger.OPERATOR);
        }
    }

    long autoBytesPerSecond() {
        return server.autoBytesPerSecond();
    }

    /// Changes `auto_repair_throughput`. A running job does not speed up.
    public void setAutoBytesPerSecond(long bytes) {
        server.setAutoBytesPerSecond(bytes);
    }

    /// Changes `repair_throughput`.
    public void setBytesPerSecond(long bytes) {
        server.setBytesPerSecond(bytes);
    }

    /// The running and the latest finished jobs, oldest first.
    public List<RepairProgress> jobs() {
        Map<Long, RepairProgress> all = new TreeMap<>();
        running.forEach((id, job) -> all.put(id, job.progress()));
        for (RepairProgress job :
                history.jobs()) { // second: a job enters it before it leaves the others
            if (job.state() != State.RUNNING || !all.containsKey(job.id())) {
                all.put(job.id(), job);
            }
        }
        return List.copyOf(all.values());
    }

    /// Of all user tables and views.
    public List<TableRepairStatus> status() {
        ClusterState state = environment.topology().state();
        return state == null ? List.of() : status(RepairSchedule.tables(state));
    }

    /// The same for some stored tables of users.
    public List<TableRepairStatus> status(List<TableSchema> tables) {
        ClusterState state = environment.topology().state();
        List<TableRepairStatus> all = new ArrayList<>();
        if (state != null) {
            for (TableSchema table : tables) {
                TableStore store = environment.storage().table(table.id());
                if (store != null) {
                    all.add(
                            TableRepairStatus.of(
                                    environment, server.coldObjects(), state, table, store));
                }
            }
        }
        return all;
    }

    /// Makes all repair threads end soon.
    public void close() {
        isClosed = true;
        automatic.stop();
        server.close();
        int _ = cancel(_ -> true);
    }
}
