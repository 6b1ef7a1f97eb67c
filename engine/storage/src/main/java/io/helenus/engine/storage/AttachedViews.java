package io.helenus.engine.storage;

import io.helenus.sstable.file.ReadMode;
import io.helenus.sstable.model.ByteWriter;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The tables whose rows are derived from another table: its materialized views. Storage keeps them with the base
/// table, so that a writer can check cheaply whether there are any. Thread-safe.
public interface AttachedViews {
    /// Size of the view updates after which [Changes#next] ends a part.
    int PART_BYTES_MAX = 4 << 20;

    /// An update of one view partition.
    ///
    /// @param encoder may encode a large mutation anew on each call
    /// @param bytes approximate size of the mutation
    /// @param token of the base partition
    /// @param timestamp the oldest in the base write
    record Write(UUID table, Supplier<ByteWriter> encoder, long bytes, long token, long timestamp) {
        public ByteWriter mutation() {
            return encoder.get();
        }

        /// The same update, reduced to a piece of its mutation.
        public Write with(ByteWriter piece) {
            return new Write(table, () -> piece, piece.length(), token, timestamp);
        }
    }

    /// What follows from some rows that are there.
    ///
    /// @param partitions that they are in
    /// @param next key of the row behind them; null if there is none
    @SuppressWarnings("ArrayRecordComponent") // nobody compares them
    record Existing(List<Write> writes, long partitions, byte @Nullable [] next) {}

    /// Their ids.
    List<UUID> tables();

    /// What follows from some writes. That may be more than memory and the commit log hold at a time: then it comes in
    /// parts. One thread at a time.
    interface Changes {
        /// @param context of this thread
        /// @param mode `CACHED` or `FILL`
        /// @return the next part
        /// @throws io.helenus.sstable.model.RestartException if the mode is `CACHED` and memory does not hold
        ///     what has to be read; then these changes are of no further use
        List<Write> next(ReadContext context, ReadMode mode);

        boolean hasMore();
    }

    /// What follows from writes that are about to be made. Who asks lets nobody else write to their partitions until they
    /// are.
    ///
    /// @param writes of which those to `base` count
    /// @param nowSeconds when what they delete has been deleted
    /// @param isOnlyReplica whether no other node has rows of `base` or of its views
    /// @param baseWrites receives, during [Changes#next], mutations of `base` to apply together with the writes
    Changes changes(
            TableStore base,
            WriteBatch writes,
            long nowSeconds,
            boolean isOnlyReplica,
            Consumer<ByteWriter> baseWrites);

    /// Estimates how many bytes of a base mutation the views copy, all together. Reads no stored row.
    long updateBytes(ByteWriter mutation);

    /// What follows for one of them from the next rows that are there, as if those had just been written. Meanwhile
    /// others may write to them, but nobody truncates the table until all of it is written.
    ///
    /// @param from key of the first row, or what it begins with
    Existing existing(
            TableStore base,
            UUID follower,
            byte[] from,
            ReadContext context,
            long schemaEpoch,
            long nowSeconds);
}
