package io.helenus.engine.replication.view.update;

import io.helenus.engine.storage.AttachedViews;
import io.helenus.engine.storage.StorageEngine;
import io.helenus.engine.storage.WriteBatch;
import io.helenus.engine.storage.WriteOutcome;
import io.helenus.engine.storage.changefeed.ChangeLogWriter;
import io.helenus.engine.storage.changefeed.ChangeMark;
import io.helenus.engine.storage.mutation.WriteCallback;
import io.helenus.sstable.file.ReadMode;
import io.helenus.sstable.model.ByteWriter;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Writes view updates of any size, one part after the other, each small enough for a commit log record and a message. The
/// next part starts when storage accepts writes and the remote view replicas have acknowledged the previous one or have a
/// hint. Runs on the executor, one step at a time.
final class ViewUpdateWriter implements WriteCallback {
    private static final Logger LOG = LoggerFactory.getLogger(ViewUpdateWriter.class);
    private static final int PART_BYTES_MAX = 1 << 20;

    /// Upper bound of what a mutation adds to a commit log record, or to a batchlog row, beyond its own bytes.
    static final int FRAMING_BYTES = 100;

    private final LargeBaseWrite.Place place;
    private final StorageEngine storage;
    private final int partBytesMax;
    private final Deque<AttachedViews.Write> updates;
    private final Deque<AttachedViews.Write> pieces = new ArrayDeque<>(); // of one update
    private final Deque<WriteBatch> records = new ArrayDeque<>(); // of the current part
    private final WriteCallback end;
    private ViewUpdateSender.@Nullable Sending sending;

    /// @param end called once, on any thread
    ViewUpdateWriter(
            LargeBaseWrite.Place place, List<AttachedViews.Write> updates, WriteCallback end) {
        this.place = place;
        this.updates = new ArrayDeque<>(updates);
        this.end = end;
        storage = place.storage();
        partBytesMax = Math.min(PART_BYTES_MAX, storage.recordBytesMax() / 4);
    }

    /// Whether the commit log takes the batch as one record.
    static boolean fits(WriteBatch batch, StorageEngine storage) {
        return recordBytes(batch) <= storage.recordBytesMax();
    }

    /// Upper bound of the size of the batch's commit log record.
    static long recordBytes(WriteBatch batch) {
        long bytes = 0;
        for (int i = 0; i < batch.count(); i++) {
            bytes += batch.length(i) + FRAMING_BYTES + changeLogBytes(batch, i);
        }
        return bytes;
    }

    /// Storage adds a copy of a marked mutation to the record, for the change feed.
    private static int changeLogBytes(WriteBatch batch, int part) {
        if (batch.table(part).changeLog() == null) {
            return 0;
        }
        int offset = batch.offset(part);
        int mark = ChangeMark.find(batch.array(part), offset, batch.length(part));
        return mark == ChangeMark.NONE ? 0 : mark - offset + ChangeLogWriter.OVERHEAD_BYTES;
    }

    void begin() {
        applied();
    }

    /// The previous step has ended.
    @Override
    public void applied() {
        place.executor().execute(this::step);
    }

    @Override
    public void failed(Throwable failure) {
        end.failed(failure);
    }

    private void step() {
        if (!storage.mayWrite()) {
            storage.whenMayWrite(this::applied);
            return;
        }
        try {
            if (advance()) {
                return;
            }
        } catch (RuntimeException e) {
            failed(e);
            return;
        }
        end.applied();
    }

    /// @return false if nothing was left to do
    private boolean advance() {
        while (records.isEmpty() && sending == null && fillPieces()) {
            route(nextPart());
        }
        WriteBatch record = records.poll();
        if (record != null) {
            if (storage.write(record, this) == WriteOutcome.APPLIED) {
                applied();
            }
            return true;
        }
        ViewUpdateSender.Sending remote = sending;
        if (remote != null) {
            sending = null;
            remote.begin(this::applied);
        }
        return remote != null;
    }

    /// @return false if no update is left
    private boolean fillPieces() {
        while (pieces.isEmpty() && !updates.isEmpty()) {
            AttachedViews.Write update = updates.removeFirst();
            for (ByteWriter piece : ViewUpdateSplitter.split(update.mutation(), partBytesMax)) {
                if (piece.length() + FRAMING_BYTES <= storage.recordBytesMax()) {
                    pieces.add(update.with(piece));
                } else {
                    logSkipped(update, piece);
                }
            }
        }
        return !pieces.isEmpty();
    }

    /// A retry could never succeed, and would block the hint, repair or view build that the update belongs to.
    private void logSkipped(AttachedViews.Write update, ByteWriter piece) {
        LOG.error(
                "Skipping an update of materialized view {}: one cell with its view key has {} bytes, the"
                        + " limit is {} (half of commitlog_segment_size). Raise the limit and run viewcheck --repair",
                storage.table(update.table()),
                piece.length(),
                storage.recordBytesMax());
    }

    /// A piece above the part size, which is a single cell, makes a part of its own.
    private List<AttachedViews.Write> nextPart() {
        List<AttachedViews.Write> part = new ArrayList<>();
        long bytes = 0;
        while (fillPieces()) {
            bytes += pieces.getFirst().bytes() + FRAMING_BYTES;
            if (bytes > partBytesMax && !part.isEmpty()) {
                break;
            }
            part.add(pieces.removeFirst());
        }
        return part;
    }

    private void route(List<AttachedViews.Write> part) {
        WriteBatch local = new WriteBatch();
        sending = place.replicas().add(part, local, ReadMode.FILL);
        if (local.count() > 0 && fits(local, storage)) {
            records.add(local);
            return;
        }
        // A large cell and its batchlog row. If even the row alone is too large, only a hint
        // protects the remote update.
        for (int i = 0; i < local.count(); i++) {
            WriteBatch one =
                    new WriteBatch()
                            .add(local.table(i), local.array(i), local.offset(i), local.length(i));
            if (fits(one, storage)) {
                records.add(one);
            }
        }
    }
}
