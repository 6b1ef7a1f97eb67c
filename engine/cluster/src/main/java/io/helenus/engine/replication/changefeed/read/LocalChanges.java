package io.helenus.engine.replication.changefeed.read;

import io.helenus.engine.storage.ReadContext;
import io.helenus.engine.storage.ReadView;
import io.helenus.engine.storage.SSTable;
import io.helenus.engine.storage.TableStore;
import io.helenus.engine.storage.changefeed.ChangeId;
import io.helenus.engine.storage.changefeed.ChangeStreams;
import io.helenus.engine.storage.read.TokenKeys;
import io.helenus.gossip.ring.TokenRange;
import io.helenus.sstable.file.ReadMode;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.RowCursor;
import io.helenus.sstable.model.RowKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Reads this node's streams of a change log and merges them by change id. It may wait for the disk.
///
/// It reads one interval of change times after the other, and looks only into the SSTables that overlap the interval.
/// So neither an empty poll nor a page of a long backlog costs more when more is retained.
final class LocalChanges implements ChangeCursor {
    /// At most so many SSTables begin within an interval.
    private static final int NEW_FILES_MAX = 2;

    private final TableStore log;
    private final ReadContext context;
    private final Consumer<ReadContext> whenClosed;
    private final List<TokenRange> spans;
    private final long horizon;

    // The current interval, with both ends included.
    private ChangeId from;
    private long until;
    private @Nullable ChangeMerge merge;

    /// @param spans the tokens of the streams, ascending
    /// @param whenClosed gets the context back
    LocalChanges(
            TableStore log,
            ChangeQuery query,
            List<TokenRange> spans,
            ReadContext context,
            Consumer<ReadContext> whenClosed) {
        this.log = log;
        this.spans = spans;
        this.context = context;
        this.whenClosed = whenClosed;
        // Rows with a negative time are not changes.
        from = query.from().time() < 0 ? ChangeId.first(0) : query.from();
        horizon = query.horizon();
    }

    @Override
    public @Nullable LoggedChange next() {
        ChangeMerge streams = merge == null ? openInterval() : merge;
        LoggedChange change = streams.next();
        while (change == null && until < horizon) {
            streams.close();
            from = ChangeId.first(until + 1);
            streams = openInterval();
            change = streams.next();
        }
        return change;
    }

    private ChangeMerge openInterval() {
        ChangeMerge streams = new ChangeMerge();
        merge = streams;
        List<Long> tokens = new ArrayList<>();
        try (ReadView view = log.read(context)) {
            until = endOfInterval(view.sstables());
            ChangeStreams.restrictToTimes(view, from.time(), until);
            for (TokenRange span : spans) {
                findStreams(view, span, tokens);
            }
        }
        for (long token : tokens) {
            streams.add(new Stream(token));
        }
        return streams;
    }

    private long endOfInterval(List<SSTable> files) {
        List<Long> starts = new ArrayList<>();
        for (SSTable file : files) {
            if (file.file().minTimestamp() > from.time()) {
                starts.add(file.file().minTimestamp());
            }
        }
        starts.sort(null);
        return starts.size() > NEW_FILES_MAX
                ? Math.min(horizon, starts.get(NEW_FILES_MAX) - 1)
                : horizon;
    }

    /// A skip scan for the streams that have a change in the interval: two seeks for each stream.
    private void findStreams(ReadView view, TokenRange span, List<Long> found) {
        byte[] start = tokenKey(span.first());
        byte[] end = TokenKeys.end(span);
        int endLength = end == null ? 0 : end.length;
        RowCursor rows =
                view.cursor(start, 0, start.length, end, 0, endLength, false, ReadMode.FILL);
        while (ChangeStreams.nextRow(rows)) {
            long token = RowKeys.token(rows.keyArray(), rows.keyOffset());
            ChangeId id = ChangeStreams.id(rows.keyArray(), rows.keyOffset());
            boolean isTooOld = id.compareTo(from) < 0;
            if (!isTooOld && id.time() <= until) {
                found.add(token);
            }
            if (!isTooOld && token == span.right()) {
                return;
            }
            byte[] next = isTooOld ? ChangeStreams.key(token, from) : tokenKey(token + 1);
            rows.skipTo(next, 0, next.length);
        }
    }

    private static byte[] tokenKey(long token) {
        return new ByteWriter(Long.BYTES).writeLong(token ^ Long.MIN_VALUE).toArray();
    }

    @Override
    public void close() {
        if (merge != null) {
            merge.close();
        }
        whenClosed.accept(context);
    }

    /// The interval in one stream. It has a view of its own, because a view has one cursor at a time.
    private final class Stream implements ChangeCursor {
        private final long token;
        private final ReadView view = log.read(context);
        private final LoggedChange change = new LoggedChange();
        private @Nullable RowCursor cursor;

        Stream(long token) {
            this.token = token;
        }

        @Override
        public @Nullable LoggedChange next() {
            RowCursor rows = cursor == null ? open() : cursor;
            if (!ChangeStreams.nextRow(rows)) {
                return null;
            }
            ChangeId id = ChangeStreams.id(rows.keyArray(), rows.keyOffset());
            change.setId(id.time(), id.origin(), id.index());
            change.setValue(rows.valueArray(), rows.valueOffset(), rows.valueLength());
            return change;
        }

        private RowCursor open() {
            ChangeStreams.restrictToTimes(view, from.time(), until);
            byte[] start = ChangeStreams.key(token, from);
            byte[] end = ChangeStreams.key(token, ChangeId.first(until + 1));
            cursor = view.cursor(start, 0, start.length, end, 0, end.length, false, ReadMode.FILL);
            return cursor;
        }

        @Override
        public void close() {
            view.close();
        }
    }
}
