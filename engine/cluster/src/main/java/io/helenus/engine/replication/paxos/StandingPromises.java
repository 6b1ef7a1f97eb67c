package io.helenus.engine.replication.paxos;

import io.helenus.engine.cluster.placement.ReplicatedTable;
import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.replication.read.PartitionBuffer;
import io.helenus.engine.util.clock.MonotonicClock;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// The ballots that acceptors have promised this node along with its last proposal, with the rows that it knows. An attempt
/// removes the entry of its partition, so a ballot is used at most once, and any failure discards it. Any thread.
public final class StandingPromises {
    /// For how long an unused promise is kept, and how soon a write has to follow the last to ask for one.
    public static final long IDLE_NANOS = 5_000_000_000L;

    /// A replica that has missed a bulk load reads the rows at quorum again after this.
    private static final long ROWS_NANOS_MAX = 30_000_000_000L;

    private static final int ROW_BYTES_MAX = 128 << 10;
    private static final int ENTRY_BYTES = 2 << 10;
    private static final int BYTES_MAX = 8 << 20;

    /// A decision whose mutations may not be on a quorum yet.
    public record Commit(List<byte[]> mutations, CommitRound round) {}

    /// @param epoch of the metadata when the rows were first read
    /// @param readNanos when that was
    public record Entry(
            ReplicatedTable table,
            OpenBallot ballot,
            PartitionBuffer rows,
            List<Commit> commits,
            long epoch,
            long readNanos,
            long usedNanos) {
        /// A commit contains the predecessors that were not on a quorum, so one that has succeeded ends the list.
        public List<Commit> unfinished() {
            int from = commits.size();
            while (from > 0 && !commits.get(from - 1).round().hasSucceeded()) {
                from--;
            }
            return commits.subList(from, commits.size());
        }

        private long bytes() {
            return ENTRY_BYTES
                    + rows.bytes()
                    + ballot.register().value().length
                    + commits.stream()
                            .flatMap(each -> each.mutations().stream())
                            .mapToLong(each -> each.length)
                            .sum();
        }
    }

    private final MonotonicClock nanoTime;
    private final Map<PaxosKey, Entry> entries = new ConcurrentHashMap<>();
    private final AtomicLong bytes = new AtomicLong();

    public StandingPromises(MonotonicClock nanoTime) {
        this.nanoTime = nanoTime;
    }

    /// Whether an entry with these rows should be kept. Attempts that ask at the same time can each exceed the limit once.
    public boolean admits(PartitionBuffer rows, long readNanos) {
        return bytes.get() < BYTES_MAX
                && rows.bytes() <= ROW_BYTES_MAX
                && nanoTime.getAsLong() - readNanos < ROWS_NANOS_MAX;
    }

    public void put(PaxosKey key, Entry entry) {
        bytes.addAndGet(entry.bytes());
        Entry old = entries.put(key, entry);
        assert old == null : "Two attempts of this node have run at once on " + key;
    }

    public @Nullable Entry take(PaxosKey key) {
        Entry entry = entries.remove(key);
        if (entry != null) {
            bytes.addAndGet(-entry.bytes());
        }
        return entry;
    }

    /// The time of the ballot that this node has and has not used so far; 0 without one.
    ///
    /// @param committed by this node's acceptor, which has to have the commit before that ballot
    long unusedMicros(PaxosKey key, Ballot committed) {
        Entry entry = entries.get(key);
        return entry == null || committed.micros() < entry.ballot().register().version()
                ? 0
                : entry.ballot().ballot().micros();
    }

    /// Withdraws the idle ballots, so that serial reads need not ask this node. To be called every
    /// second or so.
    public void expire(PaxosRequests paxos) {
        takeIdle()
                .forEach((key, entry) ->
                        paxos.withdraw(
                                key,
                                entry.table(),
                                entry.ballot(),
                                ConsistencyLevel.SERIAL,
                                RegisterRequest.NO_PRIORITY));
    }

    private Map<PaxosKey, Entry> takeIdle() {
        long now = nanoTime.getAsLong();
        Map<PaxosKey, Entry> idle = new TreeMap<>();
        entries.forEach((key, entry) -> {
            if (now - entry.usedNanos() >= IDLE_NANOS && entries.remove(key, entry)) {
                bytes.addAndGet(-entry.bytes());
                idle.put(key, entry);
            }
        });
        return idle;
    }
}
