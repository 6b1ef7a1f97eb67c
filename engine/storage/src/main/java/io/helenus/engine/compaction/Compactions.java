package io.helenus.engine.compaction;

import io.helenus.engine.storage.SSTable;
import io.helenus.engine.storage.TableStore;
import io.helenus.sstable.model.RowCursor;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The operator's interface for controlling and inspecting a node's compactions. Thread-safe and non-blocking.
///
/// A requested compaction has priority over the strategies' candidates, runs even if compaction is disabled, and waits
/// for SSTables that another compaction is using.
public interface Compactions {
    /// Why something is compacted, with Cassandra's words for it.
    enum Kind {
        /// Wanted by the strategy.
        COMPACTION("Compaction"),
        /// All of a table.
        MAJOR("Major compaction"),
        /// Files that somebody named.
        USER_DEFINED("User defined compaction"),
        /// One file, for the deletions in it.
        TOMBSTONE("Tombstone Compaction"),
        /// Files without what other files delete or overwrite, at a request or as an automatic sweep.
        GARBAGE_COLLECT("Remove deleted data"),
        /// Files one by one, without what the node no longer owns.
        CLEANUP("Cleanup"),
        /// SSTables one by one, in the current format and with the table's current options.
        UPGRADE_SSTABLES("Upgrade sstables");

        private final String text;

        Kind(String text) {
            this.text = text;
        }

        public String text() {
            return text;
        }
    }

    /// Which newer data in other files a garbage collection looks at.
    enum Garbage {
        /// Deletions of partitions, ranges and rows.
        ROW,
        /// Those, and deleted and overwritten cells.
        CELL
    }

    /// What became of what was asked for.
    ///
    /// @param compactions that were done
    /// @param stopped that were ended before they were done, by [#stop] or because the table went
    record Outcome(int compactions, int stopped, long bytesIn, long bytesOut) {
        public static final Outcome NOTHING = new Outcome(0, 0, 0, 0);

        Outcome plus(Outcome other) {
            return new Outcome(
                    compactions + other.compactions,
                    stopped + other.stopped,
                    bytesIn + other.bytesIn,
                    bytesOut + other.bytesOut);
        }
    }

    /// A compaction that runs now.
    ///
    /// @param id a version 1 UUID
    /// @param bytesDone of the input files, as they are on disk
    record Task(
            UUID id,
            Kind kind,
            String keyspace,
            String table,
            int files,
            long bytesDone,
            long bytesTotal,
            String directory,
            long startedAtMillis) {
        /// From 0 to 1.
        public double completion() {
            return bytesTotal == 0 ? 1 : Math.min(1, (double) bytesDone / bytesTotal);
        }
    }

    /// Sums since the node's start.
    ///
    /// @param completed compactions that were done
    /// @param bytes read by compactions
    /// @param aborted that were stopped or failed
    /// @param reduced that left files out, as the disk had no room for all
    /// @param leftOut those files
    /// @param perMinute that were done in the last quarter of an hour
    /// @param perHour that were done since the start
    record Totals(
            long completed,
            long bytes,
            long aborted,
            long reduced,
            long leftOut,
            double perMinute,
            double perHour) {}

    /// An estimate of a table's SSTables and their indexes on the local disk.
    ///
    /// @param deadBytes overwritten, deleted or expired
    /// @param reclaimableBytes the dead bytes that compaction can free, because it is enabled and no snapshot holds their files
    /// @param uncertainBytes how much more may be reclaimable, because the estimate comes from samples and follows the flushes
    record Space(long liveBytes, long deadBytes, long reclaimableBytes, long uncertainBytes) {}

    /// A compaction that was done.
    ///
    /// @param rowsMerged how many rows were in how many of the files
    /// @param properties such as `compaction_type`
    record Completed(
            UUID id,
            String keyspace,
            String table,
            long completedAtMillis,
            long bytesIn,
            long bytesOut,
            Map<Integer, Long> rowsMerged,
            Map<String, String> properties) {}

    /// The SSTables whose newest write is in one time window.
    ///
    /// @param mixed how many of them also have older windows
    /// @param cold how many of them are in cold storage
    /// @param expiresAtSeconds when all their data has expired; [Long#MAX_VALUE] for never
    /// @param blockedBy what keeps the largest of the expired ones; null if none has expired, or the next check drops it
    record Window(
            long startMillis,
            long lengthMillis,
            int sstables,
            int mixed,
            int cold,
            long bytes,
            long expiresAtSeconds,
            @Nullable String blockedBy) {}

    // ---- Compacting now

    /// Compacts all of a table: into one file, or as many as its strategy wants to have.
    ///
    /// @param splitOutput with size tiers: into files of half, a quarter, … of the size
    CompletableFuture<Outcome> major(TableStore table, boolean splitOutput);

    /// Compacts these files of a table with each other.
    ///
    /// @throws IllegalArgumentException if one is not in the table, or damaged
    CompletableFuture<Outcome> userDefined(TableStore table, Collection<SSTable> files);

    /// Compacts the SSTables that meet a condition when the compaction begins.
    CompletableFuture<Outcome> compact(TableStore table, Predicate<SSTable> chosen);

    /// Rewrites each such SSTable by itself.
    CompletableFuture<Outcome> rewrite(TableStore table, Predicate<SSTable> chosen);

    /// Rewrites each file of a table without what newer files delete.
    CompletableFuture<Outcome> garbageCollect(TableStore table, Garbage garbage);

    /// Rewrites each file of a table that has something outside of the token ranges that the node owns.
    CompletableFuture<Outcome> cleanup(TableStore table);

    /// The same for other ranges to keep, which are determined when the cleanup begins. The caller has flushed the table.
    ///
    /// @param chosen the files to clean up. Those that their tombstones may shadow are cleaned up too
    CompletableFuture<Outcome> cleanup(
            TableStore table, OwnedTokens kept, Predicate<SSTable> chosen);

    /// The same while the node is going to lose further ranges: leaves out the files that a later step would rewrite again. Reads
    /// files before it returns.
    CompletableFuture<Outcome> partialCleanup(TableStore table, OwnedTokens kept);

    /// Merges all SSTables of a table, and rewrites its manifest, so that no file has what was deleted or overwritten.
    ///
    /// @param discarded entries that are left out too, without a tombstone
    CompletableFuture<Outcome> purge(TableStore table, Predicate<RowCursor> discarded);

    /// Ends all compactions of a kind that run or wait; what they were asked for with is completed.
    ///
    /// @return how many
    int stop(Kind kind);

    /// Ends one compaction.
    ///
    /// @return whether it was there
    boolean stop(UUID id);

    // ---- What goes on

    /// Those that run, the oldest first.
    List<Task> running();

    /// About how many compactions are wanted, by table; tables without any are left out. Those that
    /// run are not counted.
    Map<TableStore, Integer> pending();

    /// Whether an SSTable may be an input of one of the [#pending] compactions.
    boolean mayMergeNext(SSTable file);

    /// The time windows of a table, the oldest first; none if it has another strategy. May read its memtables.
    List<Window> windows(TableStore table);

    /// Compactions that were done, the newest first, as far back as they are kept: also over restarts.
    List<Completed> history();

    /// What there was since the start.
    Totals totals();

    /// The bytes of SSTables and indexes that completed compactions have written since the start.
    Map<Kind, Long> bytesWritten();

    /// How much of a table is live. Does no I/O.
    Space space(TableStore table);

    // ---- Settings that hold until the next start

    /// MiB that all compactions together may read in a second; 0 is no limit.
    int throughputMiBPerSecond();

    void setThroughputMiBPerSecond(int mebibytes);

    /// How many run at a time.
    int concurrency();

    void setConcurrency(int compactions);

    /// Whether strategies start compactions, on this node.
    boolean isEnabled();

    void setEnabled(boolean enabled);

    /// Whether strategies start compactions of a table: by default what its option `enabled` says.
    boolean isEnabled(TableStore table);

    /// Overrides the table's option `enabled` until it is altered.
    void setEnabled(TableStore table, boolean enabled);
}
