package io.helenus.tools.command.changes;

import com.datastax.oss.protocol.internal.util.Bytes;
import io.helenus.tools.command.changes.FeedClient.Page;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Runs the snapshot and the polling loop, and saves the checkpoint.
final class Follower {
    private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final FeedClient client;
    private final FollowOptions options;
    private final EnvelopePrinter printer;
    private final LineOutput out;
    private final @Nullable FeedCheckpoint checkpoint;

    /// Everything before it has been printed. Null until the server has returned a position.
    private @Nullable Progress progress;

    private @Nullable Progress saved;
    private long nextSaveNanos = System.nanoTime();
    private long nextHeartbeatNanos = System.nanoTime();

    Follower(
            FeedClient client,
            FollowOptions options,
            EnvelopePrinter printer,
            LineOutput out,
            @Nullable FeedCheckpoint checkpoint) {
        this.client = client;
        this.options = options;
        this.printer = printer;
        this.out = out;
        this.checkpoint = checkpoint;
    }

    /// Returns at `--until`. However it ends, the checkpoint covers what was written to the output.
    void run() throws InterruptedException {
        start();
        try {
            snapshot();
            long untilMicros = untilMicros();
            while (!poll(untilMicros)) {
                Thread.sleep(options.pollMillis);
            }
        } finally {
            boolean _ = Thread.interrupted(); // an interrupt would abort the write
            save();
        }
    }

    private void start() throws InterruptedException {
        saved = checkpoint == null ? null : checkpoint.load();
        progress = saved;
        if (progress == null && (options.snapshot || FollowOptions.NOW.equals(options.since))) {
            // Taken before the scan, so the feed repeats whatever the scan misses.
            progress =
                    new Progress(
                            client.end().position(), options.snapshot ? Progress.FIRST_PAGE : null);
            save();
        } else if (progress != null && progress.snapshotPage() != null) {
            // Fails now, rather than after the scan, if the position has expired.
            Page _ = client.changes(progress.position(), null);
        }
    }

    private void snapshot() throws InterruptedException {
        while (progress != null && progress.snapshotPage() != null) {
            String position = progress.position();
            ByteBuffer state = Bytes.fromHexString(progress.snapshotPage());
            Page page = client.snapshot(state.hasRemaining() ? state : null);
            long micros = TimeUnit.MILLISECONDS.toMicros(System.currentTimeMillis());
            for (FeedRow row : page.rows()) {
                printer.snapshotRow(row, micros);
            }
            ByteBuffer next = page.next();
            progress = new Progress(position, next == null ? null : Bytes.toHexString(next));
            endPage();
        }
    }

    /// `now` is read after the snapshot, so that the run includes the changes that overlap it.
    private long untilMicros() throws InterruptedException {
        return switch (options.until) {
            case null -> Long.MAX_VALUE;
            case FollowOptions.NOW -> client.nowMicros();
            case String millis -> TimeUnit.MILLISECONDS.toMicros(Long.parseLong(millis));
        };
    }

    /// Prints the pages of one query.
    ///
    /// @return whether `untilMicros` was reached
    private boolean poll(long untilMicros) throws InterruptedException {
        String since =
                progress == null
                        ? Objects.requireNonNullElse(options.since, "null")
                        : progress.position();
        List<FeedRow> change = new ArrayList<>();
        ByteBuffer state = null;
        do {
            Page page = client.changes(since, state);
            for (FeedRow row : page.rows()) {
                if (accept(row, change, untilMicros)) {
                    return true;
                }
            }
            endPage();
            state = page.next();
        } while (state != null);
        return false;
    }

    /// @param change the earlier rows of this row's change, which may span pages
    /// @return whether `untilMicros` was reached
    private boolean accept(FeedRow row, List<FeedRow> change, long untilMicros) {
        long micros = row.changeMicros();
        if (row.operation().equals("heartbeat")) {
            progress = new Progress(row.position(), null);
            if (micros >= untilMicros || System.nanoTime() - nextHeartbeatNanos >= 0) {
                heartbeat(micros);
            }
            return micros >= untilMicros;
        }
        if (micros > untilMicros) {
            heartbeat(untilMicros);
            return true;
        }
        change.add(row);
        if (row.is("last_in_change")) {
            printer.change(change);
            change.clear();
            progress = new Progress(row.position(), null);
            nextHeartbeatNanos = System.nanoTime();
        }
        return false;
    }

    private void heartbeat(long micros) {
        if (options.heartbeat && progress != null) {
            printer.heartbeat(micros, progress.position());
            nextHeartbeatNanos = System.nanoTime() + INTERVAL_NANOS;
        }
    }

    private void endPage() throws InterruptedException {
        out.flush();
        if (System.nanoTime() - nextSaveNanos >= 0) {
            save();
        }
    }

    private void save() throws InterruptedException {
        out.flush();
        if (checkpoint != null && progress != null && !progress.equals(saved)) {
            out.sync();
            checkpoint.save(progress);
            saved = progress;
            nextSaveNanos = System.nanoTime() + INTERVAL_NANOS;
        }
    }
}
