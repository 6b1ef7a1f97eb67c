package io.helenus.engine.maintenance.topology;

import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.Handover;
import io.helenus.engine.maintenance.streaming.RangeFetch;
import io.helenus.engine.maintenance.streaming.Stall;
import io.helenus.engine.maintenance.streaming.TransferException;
import io.helenus.engine.maintenance.streaming.TransferProgress;
import io.helenus.engine.maintenance.streaming.Transfers;
import java.util.List;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Streams the ranges that this node gains in one topology change, and reports to the node that drives the change. Runs
/// on a worker until it is done, stopped, or blocked by an error that needs an operator. Any thread.
final class RangeStreamer {
    private static final Logger LOG = LoggerFactory.getLogger(RangeStreamer.class);

    private enum Phase {
        /// The next poll starts it.
        IDLE,
        RUNNING,
        /// The next poll reports that.
        BLOCKED,
        DONE
    }

    private final long epoch;
    private final ClusterState state;
    private final RangeFetch.Plan plan;
    private final RangeFetch fetch;
    private final Executor workers;
    private Phase phase = Phase.IDLE; // guarded by this

    /// @param epoch of the request: the driving node has waited for the writes of earlier ones
    /// @param state that the plan is based on; of that epoch or a later one
    RangeStreamer(
            Transfers transfers,
            AutomaticCleanup cleanup,
            String operation,
            long epoch,
            ClusterState state,
            RangeFetch.Plan plan) {
        this.epoch = epoch;
        this.state = state;
        this.plan =
                health -> {
                    List<RangeFetch.Part> parts = plan.parts(health);
                    cleanup.dropStaleRows(parts);
                    return parts;
                };
        fetch = transfers.open(operation);
        assert 0 < epoch && epoch <= state.epoch() : "a plan for epoch " + epoch + " in " + state;
        Handover.Step step = state.streamingStep();
        // Not all nodes have applied the switch of the previous step yet.
        fetch.fenceSourcesAt(step == null ? epoch : step.startEpoch());
        workers = transfers.environment().workers();
    }

    long epoch() {
        return epoch;
    }

    ClusterState state() {
        return state;
    }

    synchronized StreamProgress report() {
        TransferProgress progress = fetch.progress();
        return new StreamProgress(
                phase == Phase.DONE,
                progress.bytesReceived(),
                fetch.partitions(),
                progress.tablesLeft(),
                switch (phase) {
                    case DONE -> "";
                    case RUNNING -> progress.obstacle();
                    case IDLE, BLOCKED -> StreamProgress.BLOCKED + progress.obstacle();
                });
    }

    /// The report for the node that drives the change; the first call starts streaming. A blocked report is returned
    /// once, and the next call resumes, so that a repeated command sees the effect of the operator's fix.
    synchronized StreamProgress poll() {
        if (phase == Phase.IDLE) {
            workers.execute(this::run);
            phase = Phase.RUNNING;
        }
        StreamProgress current = report();
        if (phase == Phase.BLOCKED) {
            phase = Phase.IDLE;
        }
        return current;
    }

    synchronized @Nullable Stall stall() {
        return phase == Phase.DONE ? null : fetch.stall();
    }

    void stop() {
        fetch.close();
    }

    private void run() {
        String operation = fetch.progress().operation();
        try {
            fetch.run(plan);
            LOG.info(
                    "{}: streaming is complete, {} bytes received and {} partitions written and fsynced",
                    operation,
                    fetch.progress().bytesReceived(),
                    fetch.partitions());
            fetch.close();
            end(Phase.DONE);
        } catch (TransferException e) {
            if (e.isCancelled()) {
                LOG.info("{}: streaming has stopped", operation);
            } else {
                LOG.error("{}{}", StreamProgress.BLOCKED, e.getMessage());
                end(Phase.BLOCKED);
            }
        }
    }

    private synchronized void end(Phase outcome) {
        phase = outcome;
    }
}
