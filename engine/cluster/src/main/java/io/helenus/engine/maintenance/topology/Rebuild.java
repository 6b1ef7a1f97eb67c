package io.helenus.engine.maintenance.topology;

import io.helenus.engine.cluster.ClusterFormatException;
import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.InvalidTransformationException;
import io.helenus.engine.cluster.OperationChecks;
import io.helenus.engine.cluster.health.Impairment;
import io.helenus.engine.cluster.metadata.ClusterMetadata;
import io.helenus.engine.maintenance.streaming.QuorumOverlap;
import io.helenus.engine.maintenance.streaming.RangeFetch;
import io.helenus.engine.maintenance.streaming.SourceHealth;
import io.helenus.engine.maintenance.streaming.TransferException;
import io.helenus.engine.schema.ReplicationGroup;
import io.helenus.engine.storage.metadatalog.MetadataFiles;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Streams the ranges that this node already owns from other replicas again: `nodetool rebuild`. Ownership does not
/// change, so the metadata log is not involved; a file keeps the request across restarts. Any thread that may block
/// on the disk.
public final class Rebuild {
    private static final Logger LOG = LoggerFactory.getLogger(Rebuild.class);
    private static final String FILE = "rebuild";

    /// @param skipped the keyspaces, and the tables with their own replication, of which nothing was streamed, for lack of ranges or permitted sources
    public record Result(List<String> rebuilt, List<String> skipped) {}

    private final class Run {
        final RebuildRequest request;
        final RangeFetch fetch = fetches.apply("Rebuild");
        final CompletableFuture<Result> end = new CompletableFuture<>();
        volatile boolean isAborted;
        Result result = new Result(List.of(), List.of()); // of the worker

        Run(RebuildRequest request) {
            this.request = request;
        }
    }

    private final ClusterMetadata cluster;
    private final Function<String, RangeFetch> fetches;
    private final MetadataFiles files;
    private final Predicate<ClusterNode> isUp;
    private final Executor threads;
    private @Nullable Run running; // guarded by this

    /// @param fetches opens a fetch, given its name for operators
    /// @param threads runs each rebuild on a thread that may block
    public Rebuild(
            ClusterMetadata cluster,
            Function<String, RangeFetch> fetches,
            MetadataFiles files,
            Predicate<ClusterNode> isUp,
            Executor threads) {
        this.cluster = cluster;
        this.fetches = fetches;
        this.files = files;
        this.isUp = isUp;
        this.threads = threads;
    }

    /// Starts a rebuild, or joins the running one if it has the same arguments.
    ///
    /// @throws InvalidTransformationException if it is refused
    public synchronized CompletionStage<Result> start(RebuildRequest request) throws IOException {
        if (running != null) {
            if (running.isAborted || !running.request.equals(request)) {
                throw new InvalidTransformationException(
                        "Node is still rebuilding. Check nodetool netstats.");
            }
            return running.end;
        }
        ClusterState state = cluster.state();
        RebuildPlan plan = plan(state, request);
        // Operators who come from Cassandra rebuild right after ALTER KEYSPACE; that waits.
        if (state.relocations().isEmpty()) {
            OperationChecks.requireNoOperation(state, "rebuild");
            try {
                var _ = plan.parts(health());
            } catch (IllegalStateException e) {
                throw new InvalidTransformationException(String.valueOf(e.getMessage()));
            }
        }
        if (state.nodes().size() == 1) {
            return CompletableFuture.completedStage(result(plan, List.of()));
        }
        files.replace(FILE, request.encode());
        return launch(request);
    }

    /// Enough to refuse a command at once. Streaming may not have started on this node yet.
    private SourceHealth health() {
        ClusterState state = cluster.state();
        return new SourceHealth(
                replica -> {
                    ClusterNode node = state.node(replica.hostId());
                    return node != null && isUp.test(node) ? null : Impairment.DOWN;
                },
                _ -> QuorumOverlap.Copy.COMPLETE);
    }

    /// Resumes the rebuild that an earlier process did not finish, if there is one.
    public synchronized void resume() throws IOException {
        if (running != null || !files.exists(FILE)) {
            return;
        }
        try {
            RebuildRequest request = RebuildRequest.decode(files.read(FILE));
            LOG.info("Resuming an interrupted rebuild");
            var _ = launch(request);
        } catch (ClusterFormatException e) {
            LOG.warn(
                    "Cannot resume an interrupted rebuild, because {} is corrupt; run the command again",
                    files.describe(FILE));
            forget();
        }
    }

    /// Keeps what has been streamed so far.
    ///
    /// @throws InvalidTransformationException if no rebuild is running
    public synchronized void abort() throws IOException {
        if (running == null) {
            throw new InvalidTransformationException("No rebuild is in progress on this node");
        }
        forget();
        running.isAborted = true;
        running.fetch.cancel();
    }

    private CompletionStage<Result> launch(RebuildRequest request) {
        Run run = new Run(request);
        running = run;
        threads.execute(() -> work(run));
        return run.end;
    }

    private void work(Run run) {
        Exception failure = null;
        boolean isOver = true;
        try (RangeFetch fetch = run.fetch) {
            fetch.run(health -> parts(run, health));
            LOG.info("The rebuild of keyspaces {} is complete", run.result.rebuilt());
        } catch (TransferException | RuntimeException e) {
            // Any other cancellation is the node's shutdown.
            isOver = e instanceof TransferException known && !known.isCancelled();
            String text =
                    run.isAborted
                            ? "The rebuild was aborted"
                            : "The rebuild failed: " + e.getMessage();
            LOG.warn("{}", text);
            failure = new IOException(text, e);
        }
        try {
            end(isOver);
        } catch (IOException e) {
            LOG.warn("Cannot delete {}; the next start rebuilds again", files.describe(FILE), e);
        }
        boolean _ =
                failure == null
                        ? run.end.complete(run.result)
                        : run.end.completeExceptionally(failure);
    }

    private synchronized void end(boolean isOver) throws IOException {
        running = null;
        if (isOver) {
            forget();
        }
    }

    private List<RangeFetch.Part> parts(Run run, SourceHealth health) {
        ClusterState state = cluster.state();
        if (state.nextToMove() != null || !state.relocations().isEmpty()) {
            throw new IllegalStateException(
                    "waiting for a topology or replication change to finish");
        }
        RebuildPlan plan = plan(state, run.request);
        List<RangeFetch.Part> parts = plan.parts(health);
        run.result = result(plan, parts);
        // Rows that arrive after the cleanup of their range would stay, and outlive their deletion.
        run.fetch.replanUnless(() -> hasSameReplicas(state, cluster.state()));
        return parts;
    }

    private static boolean hasSameReplicas(ClusterState planned, ClusterState now) {
        if (planned.epoch() == now.epoch()) {
            return true;
        }
        for (ReplicationGroup group : now.placedGroups()) {
            ReplicationGroup old = planned.schema().counterpartOf(group);
            if (old != null && !now.readBy(group).equals(old.replication())) {
                return false;
            }
        }
        return planned.ring().equals(now.ring()) && planned.layout().hasSameOwners(now.layout());
    }

    private static Result result(RebuildPlan plan, List<RangeFetch.Part> parts) {
        List<String> rebuilt = parts.stream().map(part -> part.group().name()).distinct().toList();
        return new Result(
                rebuilt,
                plan.groups().stream()
                        .map(ReplicationGroup::name)
                        .filter(name -> !rebuilt.contains(name))
                        .toList());
    }

    private RebuildPlan plan(ClusterState state, RebuildRequest request) {
        ClusterNode self = state.node(cluster.hostId());
        if (self == null) {
            throw new InvalidTransformationException("This node is not in the cluster");
        }
        return new RebuildPlan(state, self, request);
    }

    private void forget() throws IOException {
        files.delete(FILE);
        files.forceDirectory();
    }
}
