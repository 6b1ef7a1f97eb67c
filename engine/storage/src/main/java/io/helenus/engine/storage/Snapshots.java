package io.helenus.engine.storage;

import io.helenus.engine.storage.snapshot.ColumnSnapshot;
import io.helenus.engine.storage.snapshot.Snapshot;
import io.helenus.engine.storage.snapshot.SnapshotFiles;
import io.helenus.sstable.model.DroppedCells;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// All snapshots of a node, including those of dropped tables. They are read from disk on each call. Called on any
/// thread that may do I/O; creation and deletion are serialized.
public final class Snapshots {
    /// On a node with so many SSTables, [#ownBytes] reads the disk at most once in the given time.
    private static final int MANY_FILES = 1_024;

    private static final long MEASURED_NANOS = TimeUnit.MINUTES.toNanos(1);

    private record Measured(Map<Path, Long> bytes, long changes, long atNanos) {}

    private final AtomicLong changes = new AtomicLong();
    private volatile @Nullable Measured measured;
    private final StorageEngine engine;
    private final SnapshotFiles files;
    private final TableDirectories directories;
    private volatile boolean hasNew = true; // since the last search for expired snapshots
    private @Nullable Instant nextExpiry; // guarded by this; the earliest that this search found

    Snapshots(StorageEngine engine) {
        this.engine = engine;
        files = new SnapshotFiles(engine.files());
        directories = new TableDirectories(engine.files(), engine.options().dataDirectory());
    }

    /// In order of keyspace, table directory and tag. Measures each of their files.
    public List<Snapshot> list() throws IOException {
        return list(_ -> true);
    }

    /// The same for some tags.
    public List<Snapshot> list(Predicate<String> isTag) throws IOException {
        List<Snapshot> found = new ArrayList<>();
        // A renamed table's directory has its original name.
        Map<Path, String> names = new HashMap<>();
        engine.tables().forEach(open -> names.put(open.directory(), open.name().table()));
        for (TableName table : directories.all()) {
            Path directory = directories.of(table);
            found.addAll(
                    files.list(
                            directory,
                            table.keyspace(),
                            names.getOrDefault(directory, table.table()),
                            isTag));
        }
        return found;
    }

    /// The disk space that only snapshots take, by table directory. For callers that poll: on a large node, it may lag a minute
    /// behind compactions.
    public Map<Path, Long> ownBytes() throws IOException {
        Measured last = measured;
        long seen = changes.get();
        long now = engine.nanoTime();
        if (last != null
                && last.changes() == seen
                && now - last.atNanos() < MEASURED_NANOS
                && engine.tables().stream().mapToInt(table -> table.sstables().size()).sum()
                        >= MANY_FILES) {
            return last.bytes();
        }
        Map<Path, Long> bytes =
                list().stream()
                        .collect(
                                Collectors.toUnmodifiableMap(
                                        Snapshots::tableDirectory, Snapshot::ownBytes, Long::sum));
        measured = new Measured(bytes, seen, now);
        return bytes;
    }

    /// The same for some tables, from their own directories.
    public Map<Path, Long> ownBytes(Collection<TableStore> tables) throws IOException {
        Map<Path, Long> bytes = new HashMap<>();
        for (TableStore table : tables) {
            List<Snapshot> its =
                    files.list(table.directory(), table.name().keyspace(), table.name().table());
            bytes.put(table.directory(), its.stream().mapToLong(Snapshot::ownBytes).sum());
        }
        return bytes;
    }

    private static Path tableDirectory(Snapshot snapshot) {
        return Objects.requireNonNull(
                Objects.requireNonNull(snapshot.directory().getParent()).getParent());
    }

    /// Deletes what was left of some when the last process ended.
    void tidy() throws IOException {
        for (Path keyspace : engine.files().entries(engine.options().dataDirectory())) {
            for (Path table : engine.files().entries(keyspace)) {
                files.tidy(table);
            }
        }
    }

    /// Takes one of several tables, of the files of this moment: flush before if what is in memory
    /// shall be in it. A table that is dropped meanwhile is left out. If it fails, nothing is left of it.
    ///
    /// @param timeToLive null for ever
    /// @throws IllegalArgumentException if the tag cannot be one, or one of the tables has it already;
    ///     nothing is made then
    public synchronized void create(
            Collection<TableStore> tables, String tag, @Nullable Duration timeToLive)
            throws IOException {
        SnapshotFiles.requireTag(tag);
        for (TableStore table : tables) {
            if (files.exists(table.directory(), tag)) {
                throw new IllegalArgumentException("Snapshot %s already exists.".formatted(tag));
            }
        }
        List<Path> made = new ArrayList<>();
        try {
            for (TableStore table : tables) {
                try {
                    made.add(table.snapshot(tag, timeToLive));
                } catch (IllegalStateException e) {
                    if (!table.isClosed()) {
                        throw e;
                    }
                }
            }
        } catch (IOException | RuntimeException e) {
            for (Path snapshot : made) {
                try {
                    files.delete(snapshot);
                } catch (IOException suppressed) {
                    e.addSuppressed(suppressed);
                }
            }
            throw e;
        }
        noteNew();
    }

    /// Says that there is one more, which may expire.
    public void noteNew() {
        changes.incrementAndGet();
        hasNew = true;
    }

    /// Deletes those that are chosen.
    ///
    /// @return how many
    public synchronized int delete(Predicate<Snapshot> chosen) throws IOException {
        return delete(_ -> true, chosen);
    }

    /// The same among the snapshots with some tags.
    public synchronized int delete(Predicate<String> isTag, Predicate<Snapshot> chosen)
            throws IOException {
        int deleted = 0;
        for (Snapshot snapshot : list(isTag)) {
            if (chosen.test(snapshot)) {
                files.delete(snapshot.directory());
                deleted++;
                changes.incrementAndGet();
            }
        }
        return deleted;
    }

    /// Deletes the expired snapshots. Reads one file of each snapshot, and none if no snapshot can have expired.
    public synchronized int deleteExpired() throws IOException {
        Instant next = nextExpiry;
        Instant now = engine.resources().now();
        if (!hasNew && (next == null || now.isBefore(next))) {
            return 0;
        }
        hasNew = false; // before the search, which may miss a snapshot that is created meanwhile
        try {
            return deleteExpiredAt(now);
        } catch (IOException | RuntimeException e) {
            hasNew = true;
            throw e;
        }
    }

    private int deleteExpiredAt(Instant now) throws IOException {
        int deleted = 0;
        Instant earliest = null;
        for (TableName table : directories.all()) {
            Path directory = directories.of(table);
            for (Path snapshot : files.directories(directory)) {
                Instant expiry = files.expiry(snapshot);
                boolean hasExpired = expiry != null && !now.isBefore(expiry);
                if (hasExpired && awaitsWriteBack(directory, snapshot)) {
                    hasNew = true; // the next search looks at it again
                } else if (hasExpired) {
                    files.delete(snapshot);
                    deleted++;
                    changes.incrementAndGet();
                } else if (expiry != null && (earliest == null || expiry.isBefore(earliest))) {
                    earliest = expiry;
                }
            }
        }
        nextExpiry = earliest;
        return deleted;
    }

    /// Whether a snapshot has values of a restored column that the table may still lack.
    private boolean awaitsWriteBack(Path tableDirectory, Path snapshot) throws IOException {
        ColumnSnapshot column = files.column(snapshot);
        return column != null
                && engine.tables().stream()
                        .filter(table -> table.directory().equals(tableDirectory))
                        .anyMatch(table -> {
                            DroppedCells dropped = table.settings().dropped();
                            return dropped != null && column.isDue(table.incarnation(), dropped);
                        });
    }
}
