package io.helenus.tools.command.trigger;

import io.helenus.tools.lib.feed.ChangeEvent;
import io.helenus.tools.lib.feed.FeedClient;
import io.helenus.tools.lib.feed.FeedCursor;
import io.helenus.tools.lib.feed.FeedCursor.Status;
import io.helenus.tools.lib.feed.Progress;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Reads the records of one shard from a checkpoint on, page by page. One thread.
final class ShardReader implements FeedCursor.Sink {
    /// What the feed has at one position.
    sealed interface Entry {
        /// Precedes all changes of the entry's microsecond, which is its time.
        Checkpoint checkpoint();
    }

    /// The change of an item.
    record Change(EventRecord record, Checkpoint checkpoint) implements Entry {}

    /// An event that concerns the whole table. Other shards may read it, too.
    ///
    /// @param operation `truncate` or `load`
    /// @param record null if the format has none for it
    record Barrier(String operation, @Nullable EventRecord record, Checkpoint checkpoint)
            implements Entry {}

    private final Checkpoint start;
    private final FeedCursor cursor;
    private final RecordFormat format;

    // The page that is being read.
    private final List<ChangeEvent> events = new ArrayList<>();
    private long heartbeatMicros;
    private boolean isCaughtUp;

    private Checkpoint read;

    /// After the last change that was read.
    private @Nullable String position;

    ShardReader(FeedClient feed, RecordFormat format, Checkpoint start) {
        this.start = start;
        this.format = format;
        read = start;
        position = start.position();
        cursor = FeedCursor.since(feed, start.since(), false);
    }

    /// The checkpoint once all entries are done. More changes of its microsecond may follow.
    Checkpoint checkpoint() {
        return read;
    }

    /// Whether the last page has reached the end of the feed.
    boolean isCaughtUp() {
        return isCaughtUp;
    }

    List<Entry> nextPage() throws InterruptedException {
        heartbeatMicros = Long.MIN_VALUE;
        isCaughtUp = cursor.next(this, Long.MAX_VALUE) == Status.CAUGHT_UP;
        if (!events.isEmpty()) {
            format.beginPage();
        }
        List<Entry> entries = new ArrayList<>();
        for (int from = 0, i = 0; i < events.size(); i++) {
            if (events.get(i).endsChange()) {
                add(events.subList(from, i + 1), entries);
                from = i + 1;
            }
        }
        events.clear();
        Progress progress = cursor.progress();
        // A heartbeat with the time of the last change may come from a node that has not seen the
        // end of that microsecond.
        if (progress != null && heartbeatMicros > read.micros()) {
            position = progress.position();
            read = new Checkpoint(position, heartbeatMicros + 1);
        }
        return entries;
    }

    @Override
    public void event(ChangeEvent event) {
        events.add(event);
    }

    @Override
    public void heartbeat(long micros) {
        heartbeatMicros = micros;
    }

    private void add(List<ChangeEvent> change, List<Entry> entries) {
        ChangeEvent last = change.getLast();
        if (start.position() == null && last.micros() < start.micros()) {
            return; // SINCE has only milliseconds
        }
        if (last.micros() != read.micros()) {
            read = new Checkpoint(position, last.micros());
        }
        position = last.last().position();
        if (!format.covers(last.micros())) {
            return;
        }
        List<EventRecord> records = format.records(change);
        if (last.isTruncation() || last.isLoad()) {
            entries.add(
                    new Barrier(
                            last.operation(), records.isEmpty() ? null : records.getFirst(), read));
        } else {
            records.forEach(record -> entries.add(new Change(record, read)));
        }
    }
}
