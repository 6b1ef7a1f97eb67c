package io.helenus.engine.topology;

import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.repair.ReplicaSync;
import io.helenus.engine.repair.ReplicaSyncException;
import io.helenus.engine.repair.ReplicaSyncException.Reason;
import io.helenus.engine.repair.SyncSession;
import io.helenus.engine.repair.Throttle;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.schema.system.SystemSchema;
import io.helenus.gossip.Endpoint;
import io.helenus.gossip.ring.TokenRange;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Streams the rows that this node gains by a bootstrap, decommission or removenode, and fsyncs them. Runs on a virtual
/// thread until it is done, cancelled, or blocked by an error that needs an operator; any thread may read its report.
final class RangeStreamer implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(RangeStreamer.class);
    private static final long AGAIN_NANOS = TimeUnit.SECONDS.toNanos(2);

    /// After so many rejected attempts without progress, about 30 s, streaming counts as blocked.
    private static final int REJECTIONS_MAX = 15;

    /// Ends the work of a page that nobody wants.
    private static final class UnwantedException extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    /// The keyspace is part of the key because all keyspaces share the Paxos table.
    private record Piece(String keyspace, UUID table, List<TokenRange> ranges) {}

    private final UUID self;
    private final ClusterState state;
    private final ClusterNode subject;
    private final Supplier<ClusterState> current;
    private final Predicate<Endpoint> isUp;
    private final ReplicaSync sync;
    private final Throttle throttle;
    private final Set<Piece> done = new HashSet<>(); // of the thread, as the next
    private int rejections;
    private boolean isSuspended; // guarded by this
    private volatile StreamProgress report = new StreamProgress(false, 0, 0, 0, "");
    private volatile boolean isUnwanted;

    /// Whether the subject itself has asked last: then it is there, whatever gossip says, and has its rows.
    private volatile boolean isSubjectThere;

    /// @param state that the work is about
    /// @param current the present one: it may have fewer tables
    RangeStreamer(
            UUID self,
            ClusterState state,
            ClusterNode subject,
            Supplier<ClusterState> current,
            Predicate<Endpoint> isUp,
            ReplicaSync sync,
            Throttle throttle) {
        this.self = self;
        this.state = state;
        this.subject = subject;
        this.current = current;
        this.isUp = isUp;
        this.sync = sync;
        this.throttle = throttle;
    }

    ClusterNode subject() {
        return subject;
    }

    long epoch() {
        return state.epoch();
    }

    StreamProgress report() {
        return report;
    }

    /// The report for the node that drives the change. A blocked report is returned once; the next call resumes
    /// streaming, so that a repeated command sees the effect of the operator's fix.
    synchronized StreamProgress poll(Executor workers) {
        if (isSuspended) {
            isSuspended = false;
            report = progress(report.tablesLeft(), "");
            workers.execute(this);
        }
        StreamProgress current = report;
        isSuspended = current.isBlocked();
        return current;
    }

    void askedBy(Endpoint asker) {
        isSubjectThere = asker.equals(subject.endpoint());
    }

    private boolean isThere(Endpoint endpoint) {
        return isSubjectThere && endpoint.equals(subject.endpoint()) || isUp.test(endpoint);
    }

    void stop() {
        isUnwanted = true;
    }

    @Override
    public void run() {
        StreamPlan plan = new StreamPlan(state, subject);
        rejections = 0;
        while (!isUnwanted) {
            try {
                fetch(plan.of(self, this::isThere));
                StreamProgress all = report;
                report = new StreamProgress(true, all.bytes(), all.partitions(), 0, "");
                LOG.info(
                        "Streaming for {} ({}) is complete: {} partitions written and fsynced, {} bytes compared",
                        subject,
                        subject.state(),
                        all.partitions(),
                        all.bytes());
                return;
            } catch (UnwantedException e) {
                return;
            } catch (ReplicaSyncException | RuntimeException e) {
                String why = String.valueOf(e.getMessage());
                if (needsOperator(e)) {
                    LOG.error("{}{}", StreamProgress.BLOCKED, why);
                    report = progress(report.tablesLeft(), StreamProgress.BLOCKED + why);
                    return;
                }
                LOG.warn("Streaming for {} failed: {}; retrying in 2 s", subject, why);
                report = progress(report.tablesLeft(), why);
                throttle.pause(AGAIN_NANOS);
            }
        }
    }

    private boolean needsOperator(Exception failure) {
        return failure instanceof ReplicaSyncException e
                && (e.reason() == Reason.NO_SOUND_REPLICA
                        || e.reason() == Reason.REJECTED && ++rejections >= REJECTIONS_MAX);
    }

    private StreamProgress progress(int tablesLeft, String obstacle) {
        StreamProgress so = report;
        return new StreamProgress(false, so.bytes(), so.partitions(), tablesLeft, obstacle);
    }

    private void fetch(List<StreamPlan.Part> parts) throws ReplicaSyncException {
        int left = 0;
        for (StreamPlan.Part part : parts) {
            left += tables(part).size();
        }
        LOG.info("Node {} is {}: streaming {} tables to this node", subject, subject.state(), left);
        SyncSession session = sync.begin(List.of(self));
        boolean hasViews = false;
        for (StreamPlan.Part part : parts) {
            if (part.from().isEmpty()) {
                LOG.error(
                        "Data of keyspace {} in {} token ranges is lost: no replica of them remains",
                        part.keyspace().name(),
                        part.ranges().size());
            }
            for (TableSchema table : tables(part)) {
                report = progress(left--, "");
                hasViews |= table.isView();
                Piece piece = new Piece(part.keyspace().name(), table.id(), part.ranges());
                if (!part.from().isEmpty() && !done.contains(piece)) {
                    fetch(part, table);
                    done.add(piece);
                    rejections = 0;
                }
            }
        }
        session.makeDurable();
        if (hasViews && report.partitions() > 0) {
            session.makeViewUpdatesDurable();
        }
    }

    /// The Paxos state, which may hold an LWT that is accepted but not yet committed, and then the keyspace's tables.
    private static List<TableSchema> tables(StreamPlan.Part part) {
        List<TableSchema> tables = new ArrayList<>(List.of(SystemSchema.paxos()));
        tables.addAll(part.keyspace().tables().values());
        return tables;
    }

    private void fetch(StreamPlan.Part part, TableSchema table) throws ReplicaSyncException {
        Set<UUID> here = Set.of(self);
        ReplicaSync.Nodes nodes = new ReplicaSync.Nodes(part.from(), here, part.fallback());
        try {
            if (table.id().equals(SystemSchema.paxos().id())) {
                List<UUID> ids =
                        part.keyspace().tables().values().stream().map(TableSchema::id).toList();
                sync.copyPaxosState(ids, part.ranges(), nodes, here, this::passed);
            } else {
                sync.copyRows(table.id(), part.ranges(), nodes, this::passed);
            }
        } catch (ReplicaSyncException e) {
            boolean isDropped =
                    !table.id().equals(SystemSchema.paxos().id())
                            && current.get().schema().table(table.id()) == null;
            if (!isDropped) {
                throw e.in(table);
            }
        }
    }

    private void passed(long bytes, int mutations) {
        StreamProgress so = report;
        report =
                new StreamProgress(
                        false,
                        so.bytes() + bytes,
                        so.partitions() + mutations,
                        so.tablesLeft(),
                        "");
        if (isUnwanted) {
            throw new UnwantedException();
        }
        throttle.passed(bytes);
    }
}
