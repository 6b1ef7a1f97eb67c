package io.helenus.tools.lib.feed;

import com.datastax.oss.driver.api.core.DriverException;
import com.datastax.oss.protocol.internal.util.Bytes;
import io.helenus.tools.lib.client.DriverFailures;
import io.helenus.tools.lib.feed.FeedClient.Page;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Reads the snapshot and then the feed, page by page. A request that fails leaves the cursor unchanged.
public final class FeedCursor {
    /// Receives the events of whole changes.
    public interface Sink {
        void event(ChangeEvent event);

        /// All changes up to this time have been delivered.
        default void heartbeat(long micros) {}
    }

    public enum Status {
        MORE_PAGES,
        CAUGHT_UP,
        FINISHED
    }

    private final FeedClient client;

    /// The first rows of a change that spans pages.
    private final List<FeedRow> change = new ArrayList<>();

    private @Nullable Progress progress;
    private String since;
    private @Nullable ByteBuffer pagingState;

    private FeedCursor(FeedClient client, String since, @Nullable Progress progress) {
        this.client = client;
        this.since = since;
        this.progress = progress;
    }

    /// @param start the CQL term of `SINCE`
    public static FeedCursor since(FeedClient client, String start) {
        return new FeedCursor(client, start, null);
    }

    /// Starts at the end of the feed. That position is taken before the scan, so the feed has whatever the scan misses.
    public static FeedCursor atEnd(FeedClient client, boolean withSnapshot)
            throws InterruptedException {
        String position = client.end().position();
        return new FeedCursor(
                client,
                position,
                new Progress(position, withSnapshot ? Progress.FIRST_PAGE : null));
    }

    public static FeedCursor resume(FeedClient client, Progress progress)
            throws InterruptedException {
        if (progress.snapshotPage() != null) {
            // Fails now, rather than after the scan, if the position has expired.
            client.changes(progress.position(), null);
        }
        return new FeedCursor(client, progress.position(), progress);
    }

    /// Whether the server has refused a position, so that the consumer has to start again.
    public static boolean isPositionLost(DriverException failure) {
        return DriverFailures.describe(failure).startsWith("Change feed position");
    }

    /// Covers exactly what the sink has received. Null until the server has returned a position.
    public @Nullable Progress progress() {
        return progress;
    }

    public boolean isInSnapshot() {
        return progress != null && progress.snapshotPage() != null;
    }

    /// Reads one page.
    ///
    /// @param untilMicros the change time at which the cursor is finished
    public Status next(Sink sink, long untilMicros) throws InterruptedException {
        if (progress != null && progress.snapshotPage() != null) {
            progress = new Progress(progress.position(), scan(progress.snapshotPage(), sink));
            return Status.MORE_PAGES;
        }
        Page page = client.changes(since, pagingState);
        for (FeedRow row : page.rows()) {
            if (accept(row, sink, untilMicros)) {
                return Status.FINISHED;
            }
        }
        pagingState = page.next();
        if (pagingState != null) {
            return Status.MORE_PAGES;
        }
        change.clear();
        since = progress == null ? since : progress.position();
        return Status.CAUGHT_UP;
    }

    /// @return the paging state of the next page, if there is one
    private @Nullable String scan(String snapshotPage, Sink sink) throws InterruptedException {
        ByteBuffer state = Bytes.fromHexString(snapshotPage);
        Page page = client.snapshot(state.hasRemaining() ? state : null);
        long micros = TimeUnit.MILLISECONDS.toMicros(System.currentTimeMillis());
        for (FeedRow row : page.rows()) {
            sink.event(ChangeEvent.ofSnapshot(client.table(), row, micros));
        }
        ByteBuffer next = page.next();
        return next == null ? null : Bytes.toHexString(next);
    }

    /// @return whether `untilMicros` was reached
    private boolean accept(FeedRow row, Sink sink, long untilMicros) {
        long micros = row.changeMicros();
        if (row.operation().equals("heartbeat")) {
            progress = new Progress(row.position(), null);
            sink.heartbeat(micros);
            return micros >= untilMicros;
        }
        if (micros > untilMicros) {
            sink.heartbeat(untilMicros);
            return true;
        }
        change.add(row);
        if (row.is("last_in_change")) {
            ChangeEvent.ofChange(client.table(), change).forEach(sink::event);
            change.clear();
            progress = new Progress(row.position(), null);
        }
        return false;
    }
}
