package io.helenus.tools.lib.feed;

import com.datastax.oss.driver.api.core.DriverException;
import com.datastax.oss.protocol.internal.util.Bytes;
import io.helenus.tools.lib.client.DriverFailures;
import io.helenus.tools.lib.feed.FeedClient.Page;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Reads the snapshot and then the feed, page by page. After a failure, resume a new cursor from [#progress].
public final class FeedCursor {
    /// Receives the events of whole changes.
    public interface Sink {
        void event(ChangeEvent event);

        /// All changes up to this time have been delivered.
        default void heartbeat(long micros) {}

        /// Whether the truncation with this position may be delivered. If not, the page ends before it.
        default boolean admitsTruncation(String position) {
            return true;
        }
    }

    public enum Status {
        MORE_PAGES,
        CAUGHT_UP,
        FINISHED
    }

    private final FeedClient client;

    /// The first rows of a change that spans pages.
    private final List<FeedRow> change = new ArrayList<>();

    private final @Nullable Verifier verifier;

    /// The changes up to this position were delivered before a restart, and are read again only to verify them.
    private final String delivered;

    private @Nullable Progress progress;
    private @Nullable Progress verified;
    private String since;
    private @Nullable ByteBuffer pagingState;

    // How the last page ended, which is reported after its corrections.
    private Status status = Status.MORE_PAGES;
    private OptionalLong heartbeatMicros = OptionalLong.empty();

    private FeedCursor(
            FeedClient client, String since, @Nullable Progress start, boolean verifies) {
        this.client = client;
        this.since = since;
        verifier = verifies ? new Verifier(client) : null;
        delivered = start == null ? "" : start.position();
        progress = start == null ? null : start.verified();
        verified = progress;
    }

    /// @param start the CQL term of `SINCE`
    /// @param verifies whether the sink also receives corrections
    public static FeedCursor since(FeedClient client, String start, boolean verifies) {
        return new FeedCursor(client, start, null, verifies);
    }

    /// Starts at the end of the feed. That position is taken before the scan, so the feed has whatever the scan misses.
    public static FeedCursor atEnd(FeedClient client, boolean withSnapshot, boolean verifies)
            throws InterruptedException {
        String position = client.end().position();
        Progress start =
                withSnapshot ? Progress.beforeSnapshot(position) : new Progress(position, null);
        return new FeedCursor(client, position, start, verifies);
    }

    public static FeedCursor resume(FeedClient client, Progress progress, boolean verifies)
            throws InterruptedException {
        if (progress.snapshotPage() != null) {
            // Fails now, rather than after the scan, if the position has expired.
            client.changes(progress.position(), null);
        }
        return new FeedCursor(client, progress.verified().position(), progress, verifies);
    }

    /// Whether the server has refused a position, so that the consumer has to start again.
    public static boolean isPositionLost(DriverException failure) {
        return DriverFailures.describe(failure).startsWith("Change feed position");
    }

    /// Covers exactly what the sink has received. Null until the server has returned a position.
    public @Nullable Progress progress() {
        if (progress == null || verified == null) {
            return null;
        }
        String position = Progress.later(progress.position(), delivered);
        return new Progress(
                position,
                progress.snapshotPage(),
                verified.position().equals(position) ? null : verified.position());
    }

    public boolean isInSnapshot() {
        return progress != null && progress.snapshotPage() != null;
    }

    /// Reads one page, or continues to verify the last one.
    ///
    /// @param untilMicros the change time at which the cursor is finished
    public Status next(Sink sink, long untilMicros) throws InterruptedException {
        if (progress != null && progress.snapshotPage() != null) {
            progress = new Progress(progress.position(), scan(progress.snapshotPage(), sink));
            return Status.MORE_PAGES;
        }
        if (verifier == null || verifier.isIdle()) {
            status = readChanges(sink, untilMicros);
        }
        if (verifier != null && !verifier.isIdle()) {
            verifier.step(sink);
            if (!verifier.isIdle()) {
                return Status.MORE_PAGES;
            }
        }
        verified = progress;
        heartbeatMicros.ifPresent(sink::heartbeat);
        heartbeatMicros = OptionalLong.empty();
        return status;
    }

    private Status readChanges(Sink sink, long untilMicros) throws InterruptedException {
        Page page = client.changes(since, pagingState);
        pagingState = page.next();
        for (FeedRow row : page.rows()) {
            if (row.operation().equals("truncate")
                    && isNew(row.position())
                    && !sink.admitsTruncation(row.position())) {
                pagingState = null;
                break;
            }
            if (accept(row, sink, untilMicros)) {
                return Status.FINISHED;
            }
        }
        if (pagingState != null) {
            return Status.MORE_PAGES;
        }
        change.clear();
        since = progress == null ? since : progress.position();
        return Status.CAUGHT_UP;
    }

    private boolean isNew(String position) {
        return position.compareTo(delivered) > 0;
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
            heartbeatMicros = OptionalLong.of(micros);
            return micros >= untilMicros;
        }
        if (micros > untilMicros) {
            heartbeatMicros = OptionalLong.of(untilMicros);
            return true;
        }
        change.add(row);
        if (row.is("last_in_change")) {
            String position = row.position();
            List<ChangeEvent> events = ChangeEvent.ofChange(client.table(), change);
            if (isNew(position)) {
                events.forEach(sink::event);
            }
            change.clear();
            progress = new Progress(position, null);
            if (verifier == null) {
                verified = progress;
            } else {
                events.forEach(verifier::add);
            }
        }
        return false;
    }
}
