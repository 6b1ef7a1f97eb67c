package io.helenus.engine.replication.changefeed.horizon;

import io.helenus.engine.storage.ReadContext;
import io.helenus.engine.storage.ReadView;
import io.helenus.engine.storage.StorageEngine;
import io.helenus.engine.storage.TableStore;
import io.helenus.engine.storage.changefeed.ChangeId;
import io.helenus.engine.storage.changefeed.ChangeStreams;
import io.helenus.sstable.file.CorruptSSTableException;
import io.helenus.sstable.file.ReadMode;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.RowCursor;
import io.helenus.sstable.model.RowKeys;
import java.util.List;

/// Finds the changes that are later than the [ClockLimit]. A replica raises the limit after it has stored a change, so a crash in
/// between leaves one. The next write of that partition must still get a later time. Reads no file; any thread.
record LoggedTimes(StorageEngine storage) {
    /// The latest change time in any log of this node, or `limit` if none is later.
    ///
    /// @param plausible later times are ignored, because they come from a wrong clock
    long latest(long limit, long plausible) {
        long latest = limit;
        try (ReadContext context = storage.newReadContext()) {
            for (TableStore table : storage.tables()) {
                TableStore.ChangeLog log = table.changeLog();
                if (log != null && !log.store().isClosed()) {
                    try (ReadView view = log.store().read(context)) {
                        latest = inSSTables(view, latest, plausible);
                        latest = inMemtables(view, latest, plausible);
                    } catch (CorruptSSTableException _) {
                        // A log that awaits healing refuses reads, which must not stop all feeds.
                    }
                }
            }
        }
        return latest;
    }

    /// The timestamp of a log row is its change time.
    private static long inSSTables(ReadView view, long known, long plausible) {
        return view.sstables().stream()
                .mapToLong(file -> file.file().maxTimestamp())
                .filter(time -> time <= plausible)
                .reduce(known, Math::max);
    }

    private static long inMemtables(ReadView view, long known, long plausible) {
        view.restrictTo(List.of());
        long latest = known;
        byte[] start = new byte[RowKeys.TOKEN_BYTES];
        try (RowCursor rows =
                view.cursor(start, 0, start.length, null, 0, 0, false, ReadMode.FILL)) {
            while (rows.next() != RowCursor.Kind.END) {
                if (rows.kind() != RowCursor.Kind.ROW) {
                    continue;
                }
                long time = ChangeStreams.id(rows.keyArray(), rows.keyOffset()).time();
                if (time <= latest) {
                    long stream = RowKeys.token(rows.keyArray(), rows.keyOffset());
                    ByteWriter next =
                            ChangeStreams.writeKey(
                                    new ByteWriter(), stream, ChangeId.first(latest + 1));
                    rows.skipTo(next.array(), 0, next.length());
                } else if (time <= plausible) {
                    latest = time;
                }
            }
        }
        return latest;
    }
}
