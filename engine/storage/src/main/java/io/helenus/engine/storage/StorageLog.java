package io.helenus.engine.storage;

import io.helenus.engine.storage.files.ResourceShortage;
import io.helenus.engine.util.clock.MonotonicClock;
import io.helenus.engine.util.metrics.RoutineLog;
import io.helenus.engine.util.metrics.registry.MetricSnapshot;
import io.helenus.engine.util.metrics.registry.MetricSource;
import io.helenus.sstable.file.CorruptSSTableException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Logs storage events, counts failures and passes disk and commit log failures to its [Guard]. Any thread.
public final class StorageLog implements StorageListener, MetricSource {
    private static final Logger LOG = LoggerFactory.getLogger(StorageLog.class);

    private static final Pattern PLAIN_WORD = Pattern.compile("[A-Za-z0-9_./+:@%,-]+");
    private static final long REPEAT_NANOS = 60_000_000_000L;

    private final AtomicLong failures = new AtomicLong();
    private final AtomicLong flushCount = new AtomicLong();
    private final AtomicLong flushedBytes = new AtomicLong();
    private final AtomicLong streamedBytes = new AtomicLong();
    private final AtomicLong importedBytes = new AtomicLong();
    private final AtomicLong salvagedBytes = new AtomicLong();
    private final Guard guard;
    private final MonotonicClock nanoTime;
    private final RoutineLog flushes;
    private final RoutineLog indexed;

    private volatile IngestionHandler ingestions = (_, _) -> _ -> {};

    // Guarded by this.
    private String lastFlushFailure = "";
    private long toldAtNanos;

    public StorageLog(Guard guard, MonotonicClock nanoTime) {
        this.guard = guard;
        this.nanoTime = nanoTime;
        flushes = new RoutineLog(LOG, "flushes", nanoTime);
        indexed = new RoutineLog(LOG, "indexed files", nanoTime);
    }

    /// Applies the failure policies of the node.
    public interface Guard {
        void diskFailed(String what);

        void corrupted(String what);

        void commitLogFailed(String what);
    }

    /// Implements [#beforeIngestion].
    @FunctionalInterface
    public interface IngestionHandler {
        Ingestion.FollowUp begin(TableStore table, Ingestion.Origin origin) throws IOException;
    }

    public void handleIngestions(IngestionHandler handler) {
        ingestions = handler;
    }

    @Override
    public Ingestion.FollowUp beforeIngestion(TableStore table, Ingestion.Origin origin)
            throws IOException {
        return ingestions.begin(table, origin);
    }

    @Override
    public void onIngested(Ingestion.Origin origin, long bytes) {
        AtomicLong counter =
                switch (origin) {
                    case REPLICA, HANDOVER -> streamedBytes;
                    case IMPORT, IMPORTED_ROWS -> importedBytes;
                    case SALVAGE -> salvagedBytes;
                };
        counter.addAndGet(bytes);
    }

    /// The bytes of the SSTables that no compaction has written, by purpose.
    public Map<String, Long> bytesWritten() {
        return new TreeMap<>(
                Map.of(
                        "flush", flushedBytes.get(),
                        "streaming", streamedBytes.get(),
                        "import", importedBytes.get(),
                        "salvage", salvagedBytes.get()));
    }

    /// How many things went wrong.
    public long failures() {
        return failures.get();
    }

    @Override
    public void collect(MetricSnapshot out) {
        out.counter("helenus_storage_failures_total", "Corrupt files and failed disk operations.")
                .add(failures.get());
        out.counter("helenus_flushes_total", "SSTables written by flushes.").add(flushCount.get());
        out.counter("helenus_flushed_bytes_total", "Size of the SSTables written by flushes.")
                .add(flushedBytes.get());
    }

    @Override
    public void onUnknownFiles(TableName table, List<Path> movedTo) {
        LOG.warn(
                "Table {}: unknown SSTables in its directory ({}) were moved to its lost+found. If"
                        + " you have restored them, import them: {}",
                table,
                movedTo.size(),
                importCommand(table, movedTo));
    }

    /// To be pasted into a shell.
    private static String importCommand(TableName table, List<Path> files) {
        StringBuilder command = new StringBuilder("helenus node import");
        command.append(' ').append(quoted(table.keyspace()));
        command.append(' ').append(quoted(table.table()));
        files.forEach(file -> command.append(' ').append(quoted(file.toString())));
        return command.toString();
    }

    private static String quoted(String word) {
        return PLAIN_WORD.matcher(word).matches() ? word : "'" + word.replace("'", "'\\''") + "'";
    }

    @Override
    public void onDamage(TableStore table, Path file, RuntimeException damage) {
        failures.incrementAndGet();
        String what = damage instanceof CorruptSSTableException ? "is damaged" : "cannot be read";
        LOG.error(
                "Table {}: {} {}, reads that need it fail on this node until it is healed from other replicas, restored or discarded",
                table,
                file,
                what,
                damage);
        String text = "%s %s: %s".formatted(file, what, damage.getMessage());
        if (damage instanceof UncheckedIOException) {
            if (!ResourceShortage.isCauseOf(damage)) {
                guard.diskFailed(text);
            }
        } else {
            guard.corrupted(text);
        }
    }

    @Override
    public void onFlushed(TableStore table, SSTable added) {
        flushCount.incrementAndGet();
        flushedBytes.addAndGet(added.file().bytes());
        flushes.tell(
                added.file().bytes(),
                () ->
                        "Table %s: flushed %s rows of %s partitions to %s, %s bytes"
                                .formatted(
                                        table,
                                        added.reader().metadata().rows(),
                                        added.reader().metadata().partitions(),
                                        added.path().getFileName(),
                                        added.file().bytes()));
    }

    @Override
    public void onIndexed(TableStore table, SSTable sstable) {
        indexed.tell(
                sstable.file().bytes(),
                () ->
                        "Table %s: indexed %s, %s rows"
                                .formatted(
                                        table,
                                        sstable.path().getFileName(),
                                        sstable.reader().metadata().rows()));
    }

    @Override
    public void onFlushFailure(TableStore table, Exception failure) {
        failures.incrementAndGet();
        if (isNews(failure)) {
            LOG.error("Table {}: flushing failed; retrying every second", table, failure);
        }
        if (!ResourceShortage.isCauseOf(failure)
                && (failure instanceof IOException || failure instanceof UncheckedIOException)) {
            guard.diskFailed("flushing %s failed: %s".formatted(table, failure));
        }
    }

    /// The same again is told once a minute: a disk that is full must not be filled up with that.
    private synchronized boolean isNews(Exception failure) {
        // A shortage fails every table, each with its own path in the message.
        String text =
                ResourceShortage.isCauseOf(failure) ? "resource shortage" : String.valueOf(failure);
        long now = nanoTime.getAsLong();
        boolean isNews = !text.equals(lastFlushFailure) || now - toldAtNanos >= REPEAT_NANOS;
        if (isNews) {
            lastFlushFailure = text;
            toldAtNanos = now;
        }
        return isNews;
    }

    @Override
    public void onDeleteFailure(TableStore table, Path file, Exception failure) {
        failures.incrementAndGet();
        LOG.warn("Table {}: {} could not be deleted", table, file, failure);
    }

    @Override
    public void onSkippedRecord(TableStore table, RuntimeException wrong) {
        LOG.error("Table {}: a write in the commit log is lost", table, wrong);
    }

    @Override
    public void onBackupFailure(TableStore table, Path file, Exception failure) {
        failures.incrementAndGet();
        LOG.error("Table {}: the incremental backup of {} failed", table, file, failure);
    }

    @Override
    public void onIndexFailure(TableStore table, Exception failure) {
        failures.incrementAndGet();
        if (isNews(failure)) {
            LOG.error("Table {}: building its indexes failed and will be retried", table, failure);
        }
    }

    @Override
    public void onUnknownWrites(Path keptAs) {
        LOG.warn(
                "The commit log had writes to tables that are not in this node's metadata. They are kept"
                        + " in {}. That file belongs to another node, or has writes to a table that "
                        + "was dropped long ago. Keep a copy before you delete it",
                keptAs);
    }

    @Override
    public void onCommitLogFailure(RuntimeException failure) {
        failures.incrementAndGet();
        LOG.error(
                "The commit log failed: all writes that use it fail until the node is restarted",
                failure);
        guard.commitLogFailed(String.valueOf(failure.getMessage()));
    }

    @Override
    public void onCommitLogDelay(RuntimeException failure) {
        failures.incrementAndGet();
        LOG.error("{}. The commit log retries every second", failure.getMessage(), failure);
    }
}
