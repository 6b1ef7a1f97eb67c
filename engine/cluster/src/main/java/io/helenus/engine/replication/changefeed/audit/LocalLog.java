package io.helenus.engine.replication.changefeed.audit;

import io.helenus.engine.storage.ReadContext;
import io.helenus.engine.storage.ReadView;
import io.helenus.engine.storage.StorageEngine;
import io.helenus.engine.storage.TableStore;
import io.helenus.engine.storage.changefeed.ChangeId;
import io.helenus.engine.storage.changefeed.ChangeRecord;
import io.helenus.engine.storage.changefeed.ChangeStreams;
import io.helenus.sstable.file.ReadMode;
import io.helenus.sstable.model.RowCursor;
import io.helenus.sstable.model.RowKeys;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Reads this node's change logs for the audit. Any thread that may wait for the disk.
record LocalLog(StorageEngine storage) {
    private static final int PAGE_CHANGES_MAX = 1_024;

    /// A page is copied to other replicas in one write, together with the mutations in it.
    private static final int RECORD_DIVISOR = 16;

    /// @param entry its log row
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Change(ChangeId id, byte[] entry, ChangeRecord record) {}

    /// Consecutive audited changes of one stream.
    record Page(long stream, List<Change> changes) {
        List<ChangeId> ids() {
            return changes.stream().map(Change::id).toList();
        }
    }

    /// @param previous null for the first page of the span
    /// @return null at the end of the span
    @Nullable Page next(TableStore log, Spans.Span span, @Nullable Page previous) {
        byte[] start =
                previous == null
                        ? new byte[RowKeys.TOKEN_BYTES]
                        : ChangeStreams.key(previous.stream, previous.changes.getLast().id.next());
        try (ReadContext context = storage.newReadContext();
                ReadView view = log.read(context)) {

            ChangeStreams.restrictToTimes(view, span.from(), span.until());
            return read(
                    view.cursor(start, 0, start.length, null, 0, 0, false, ReadMode.SCAN), span);
        }
    }

    private @Nullable Page read(RowCursor rows, Spans.Span span) {
        Page page = null;
        long bytes = 0;
        ChangeRecord probe = new ChangeRecord();
        while (ChangeStreams.nextRow(rows)) {
            long stream = RowKeys.token(rows.keyArray(), rows.keyOffset());
            ChangeId id = ChangeStreams.id(rows.keyArray(), rows.keyOffset());
            if (page != null
                    && (stream != page.stream
                            || page.changes.size() == PAGE_CHANGES_MAX
                            || bytes + rows.valueLength()
                                    > storage.recordBytesMax() / RECORD_DIVISOR)) {
                break;
            }
            if (id.time() < span.from() || id.time() > span.until()) {
                long wanted = id.time() < span.from() ? span.from() : Long.MAX_VALUE;
                byte[] key = ChangeStreams.key(stream, ChangeId.first(wanted));
                rows.skipTo(key, 0, key.length);
            } else if (probe.wrap(rows.valueArray(), rows.valueOffset(), rows.valueLength())
                    && probe.isAudited()) {
                page = page == null ? new Page(stream, new ArrayList<>()) : page;
                page.changes.add(copy(id, rows));
                bytes += rows.valueLength();
            }
        }
        return page;
    }

    private static Change copy(ChangeId id, RowCursor rows) {
        byte[] entry =
                Arrays.copyOfRange(
                        rows.valueArray(),
                        rows.valueOffset(),
                        rows.valueOffset() + rows.valueLength());
        ChangeRecord record = new ChangeRecord();
        boolean _ = record.wrap(entry, 0, entry.length);
        return new Change(id, entry, record);
    }

    /// Those of some rows of a stream that exist: changes or [AuditRow]s.
    Set<ChangeId> existing(TableStore log, long stream, Collection<ChangeId> ids) {
        NavigableSet<ChangeId> wanted = new TreeSet<>(ids);
        Set<ChangeId> found = new HashSet<>();
        if (wanted.isEmpty()) {
            return found;
        }
        LongSummaryStatistics times =
                ids.stream().mapToLong(id -> Math.abs(id.time())).summaryStatistics();
        byte[] start = ChangeStreams.key(stream, wanted.first());
        byte[] end = ChangeStreams.key(stream, wanted.last().next());
        try (ReadContext context = storage.newReadContext();
                ReadView view = log.read(context)) {
            ChangeStreams.restrictToTimes(view, times.getMin(), times.getMax());
            RowCursor rows =
                    view.cursor(start, 0, start.length, end, 0, end.length, false, ReadMode.SCAN);
            while (ChangeStreams.nextRow(rows)) {
                ChangeId id = ChangeStreams.id(rows.keyArray(), rows.keyOffset());
                ChangeId next = wanted.ceiling(id);
                if (id.equals(next)) {
                    found.add(id);
                } else if (next != null) {
                    byte[] key = ChangeStreams.key(stream, next);
                    rows.skipTo(key, 0, key.length);
                }
            }
        }
        return found;
    }
}
