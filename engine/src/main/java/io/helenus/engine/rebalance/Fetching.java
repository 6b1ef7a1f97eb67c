package io.helenus.engine.rebalance;

import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.coordinator.ReplicaSync;
import io.helenus.engine.coordinator.ReplicaSyncException;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.schema.system.SystemSchema;
import io.helenus.gossip.Endpoint;
import io.helenus.gossip.ring.TokenRange;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Gets the rows that this node needs before another one, or itself, has come or gone. Runs on a virtual thread
/// until it has them, or is not wanted any more; others look at it meanwhile.
final class Fetching implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(Fetching.class);
    private static final long AGAIN_NANOS = TimeUnit.SECONDS.toNanos(2);

    /// Ends the work of a page that nobody wants.
    private static final class UnwantedException extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    private record Piece(UUID table, List<TokenRange> ranges) {}

    private final UUID self;
    private final ClusterState state;
    private final ClusterNode subject;
    private final Supplier<ClusterState> current;
    private final Predicate<Endpoint> isUp;
    private final ReplicaSync sync;
    private final Throttle throttle;
    private final Set<Piece> done = new HashSet<>(); // of the thread
    private volatile FetchReport report = new FetchReport(false, 0, 0, 0, "");
    private volatile boolean isUnwanted;

    /// Whether the subject itself has asked last: then it is there, whatever gossip says, and has its rows.
    private volatile boolean isSubjectThere;

    /// @param state that the work is about
    /// @param current the present one: it may have fewer tables
    Fetching(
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

    FetchReport report() {
        return report;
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
        FetchPlan plan = new FetchPlan(state, subject);
        while (!isUnwanted) {
            try {
                fetch(plan.of(self, this::isThere));
                FetchReport all = report;
                report = new FetchReport(true, all.bytes(), all.partitions(), 0, "");
                LOG.info(
                        "This node has the rows that it needs with {} {}: {} partitions were written, {} bytes compared",
                        subject,
                        subject.state(),
                        all.partitions(),
                        all.bytes());
                return;
            } catch (UnwantedException e) {
                return;
            } catch (ReplicaSyncException | RuntimeException e) {
                String why = String.valueOf(e.getMessage());
                LOG.warn("Rows that this node needs cannot be had: {}. It tries again", why);
                FetchReport so = report;
                report = new FetchReport(false, so.bytes(), so.partitions(), so.tablesLeft(), why);
                throttle.pause(AGAIN_NANOS);
            }
        }
    }

    private void fetch(List<FetchPlan.Part> parts) throws ReplicaSyncException {
        int left = 0;
        for (FetchPlan.Part part : parts) {
            left += tables(part).size();
        }
        LOG.info(
                "Node {} is {}: this node fetches rows of {} tables",
                subject,
                subject.state(),
                left);
        for (FetchPlan.Part part : parts) {
            if (part.from().isEmpty()) {
                LOG.error(
                        "Rows of keyspace {} in {} ranges are lost: all nodes that had them are gone",
                        part.keyspace().name(),
                        part.ranges().size());
            }
            for (TableSchema table : tables(part)) {
                FetchReport so = report;
                report = new FetchReport(false, so.bytes(), so.partitions(), left--, "");
                Piece piece = new Piece(table.id(), part.ranges());
                if (!part.from().isEmpty() && !done.contains(piece)) {
                    fetch(part, table);
                    done.add(piece);
                }
            }
        }
    }

    /// With those of the keyspace, what the nodes know of the ballots of conditional writes in the same ranges. Without
    /// that, a change could be forgotten that was decided and not yet written.
    private static List<TableSchema> tables(FetchPlan.Part part) {
        List<TableSchema> tables = new ArrayList<>(part.keyspace().tables().values());
        tables.add(SystemSchema.paxos());
        return tables;
    }

    private void fetch(FetchPlan.Part part, TableSchema table) throws ReplicaSyncException {
        try {
            sync.run(table.id(), part.ranges(), part.from(), List.of(self), this::passed);
        } catch (ReplicaSyncException e) {
            if (current.get().schema().table(table.id()) != null) {
                throw e.in(table);
            } // else it was dropped meanwhile
        }
    }

    private void passed(long bytes, int mutations) {
        FetchReport so = report;
        report =
                new FetchReport(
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
