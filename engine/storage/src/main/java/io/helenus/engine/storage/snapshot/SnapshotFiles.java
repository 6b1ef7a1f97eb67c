package io.helenus.engine.storage.snapshot;

import io.helenus.engine.storage.files.StorageFiles;
import io.helenus.engine.storage.lifecycle.Tracker;
import io.helenus.engine.storage.manifest.ManifestFile;
import io.helenus.engine.util.json.Json;
import io.helenus.sstable.file.BlockFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Creates, reads and deletes the directory of one snapshot, `snapshots/<tag>` in a table's directory. It holds
/// links to the SSTables, their manifest, `schema.cql` and, written last, `manifest.json` in Cassandra's format. A
/// snapshot is created and deleted under the name `.<tag>.tmp`, which is not a valid tag, so a directory named
/// after a tag is always complete. Leftovers of a killed process are deleted at the next startup. Holds no state
/// except its file system; does I/O.
public final class SnapshotFiles {
    public static final String DIRECTORY = "snapshots";
    public static final String JSON_FILE = "manifest.json";
    private static final String SCHEMA_FILE = "schema.cql";
    private static final String SSTABLE_ENDING = ".sst";

    /// With what an unfinished one has around it, as long as a name of a file may be. A table of the
    /// longest name, too, leaves room for what stands before it in the tag of an automatic one.
    private static final Pattern TAG = Pattern.compile("[A-Za-z0-9_:-][A-Za-z0-9_.:-]{0,249}");

    private static final Pattern UNFINISHED = Pattern.compile("\\..+\\.tmp");
    private static final int JSON_BYTES_MAX = 64 << 20;

    private final StorageFiles files;

    public SnapshotFiles(StorageFiles files) {
        this.files = files;
    }

    /// @throws IllegalArgumentException if a snapshot cannot have this name
    public static void requireTag(String tag) {
        if (!TAG.matcher(tag).matches()) {
            throw new IllegalArgumentException(
                    ("Snapshot name '%s' is not allowed: letters, digits and _ - : . only, not"
                                    + " beginning with a dot, at most 250")
                            .formatted(tag));
        }
    }

    public static Path directory(Path tableDirectory, String tag) {
        return tableDirectory.resolve(DIRECTORY).resolve(tag);
    }

    public boolean exists(Path tableDirectory, String tag) throws IOException {
        return files.exists(directory(tableDirectory, tag));
    }

    /// Makes one of the given files. Under the table's file lock, so that none of them goes meanwhile.
    /// If it fails, nothing is left of it.
    public Path create(
            Tracker table,
            String tableName,
            TableBackup settings,
            String tag,
            List<ManifestFile> linked,
            Instant now,
            @Nullable Instant expiresAt)
            throws IOException {
        requireTag(tag);
        Path to = directory(table.directory(), tag);
        if (files.exists(to)) {
            throw new IllegalArgumentException(
                    "Snapshot %s of %s already exists".formatted(tag, tableName));
        }
        Path making = unfinished(to);
        try {
            remove(making); // of one that failed, and could not be removed
            files.createDirectories(making);
            for (ManifestFile file : linked) {
                link(table, file.fileName(), making);
                for (String component : file.componentNames()) {
                    link(table, component, making);
                }
            }
            String schema = settings.schemaText().get();
            if (!schema.isEmpty()) {
                write(making.resolve(SCHEMA_FILE), schema + "\n");
            }
            for (Map.Entry<String, String> text : settings.otherTexts().entrySet()) {
                write(making.resolve(text.getKey()), text.getValue() + "\n");
            }
            Json.Members json =
                    Json.object()
                            .putTexts("files", linked.stream().map(ManifestFile::fileName).toList())
                            .put("created_at", now.toString())
                            .put("expires_at", expiresAt == null ? null : expiresAt.toString())
                            .put("ephemeral", false);
            table.manifest().writeCopy(making, linked);
            write(making.resolve(JSON_FILE), json.prettyText() + "\n");
            files.forceDirectory(making);
            files.move(making, to);
            files.forceDirectory(table.directory().resolve(DIRECTORY));
        } catch (IOException | RuntimeException e) {
            try {
                remove(files.exists(making) ? making : to);
            } catch (IOException suppressed) {
                e.addSuppressed(suppressed);
            }
            throw e;
        }
        return to;
    }

    private void link(Tracker table, String name, Path into) throws IOException {
        files.link(table.directory().resolve(name), into.resolve(name));
    }

    private static Path unfinished(Path snapshot) {
        return snapshot.resolveSibling("." + snapshot.getFileName() + ".tmp");
    }

    private static boolean isUnfinished(Path path) {
        return UNFINISHED.matcher(String.valueOf(path.getFileName())).matches();
    }

    private void write(Path path, String text) throws IOException {
        try (BlockFile file = files.create(path)) {
            file.write(ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8)));
            file.force();
        }
    }

    /// Deletes a snapshot's directory, and those above it that it leaves empty.
    public void delete(Path snapshot) throws IOException {
        Path going = unfinished(snapshot);
        remove(going);
        files.move(snapshot, going);
        Path all = directoryOf(snapshot);
        files.forceDirectory(all);
        remove(going);
        if (!files.list(all).isEmpty()) {
            return;
        }
        files.delete(all);
        Path table = all.getParent();
        if (table != null && files.list(table).isEmpty()) {
            files.delete(table); // a dropped one: all others have a manifest
        }
    }

    private static Path directoryOf(Path snapshot) {
        Path all = snapshot.getParent();
        if (all == null) {
            throw new IllegalArgumentException(snapshot + " is no snapshot");
        }
        return all;
    }

    /// Deletes what a process left that ended while it made or deleted a snapshot.
    public void tidy(Path tableDirectory) throws IOException {
        for (Path directory : files.entries(tableDirectory.resolve(DIRECTORY))) {
            if (isUnfinished(directory) && files.isDirectory(directory)) {
                remove(directory);
            }
        }
    }

    /// With all in it: somebody may have put a directory there. Links are deleted, not followed.
    private void remove(Path unfinished) throws IOException {
        try {
            files.delete(unfinished);
        } catch (DirectoryNotEmptyException e) {
            for (Path path : files.list(unfinished)) {
                remove(path);
            }
            files.delete(unfinished);
        }
    }

    /// The snapshots in one table's directory.
    public List<Snapshot> list(Path tableDirectory, String keyspace, String table)
            throws IOException {
        return list(tableDirectory, keyspace, table, _ -> true);
    }

    /// The same for some tags. It does not read the other snapshots.
    public List<Snapshot> list(
            Path tableDirectory, String keyspace, String table, Predicate<String> isTag)
            throws IOException {
        List<Snapshot> found = new ArrayList<>();
        for (Path directory : directories(tableDirectory, isTag)) {
            Snapshot snapshot = read(directory, tableDirectory, keyspace, table);
            if (files.exists(directory)) { // and was not deleted meanwhile
                found.add(snapshot);
            }
        }
        return found;
    }

    /// The directories of a table's complete snapshots. Files that an operator has put beside them are ignored.
    public List<Path> directories(Path tableDirectory) throws IOException {
        return directories(tableDirectory, _ -> true);
    }

    private List<Path> directories(Path tableDirectory, Predicate<String> isTag)
            throws IOException {
        List<Path> found = new ArrayList<>();
        for (Path path : files.entries(tableDirectory.resolve(DIRECTORY))) {
            if (isTag.test(String.valueOf(path.getFileName()))
                    && !isUnfinished(path)
                    && files.isDirectory(path)) {
                found.add(path);
            }
        }
        return found;
    }

    /// Null unless a column's drop has taken the snapshot, and it still has its name.
    public @Nullable ColumnSnapshot column(Path snapshot) throws IOException {
        String tag = String.valueOf(snapshot.getFileName());
        if (!tag.startsWith(ColumnSnapshot.PREFIX)) {
            return null;
        }
        ColumnSnapshot column = ColumnSnapshot.of(json(snapshot.resolve(ColumnSnapshot.FILE)));
        return column.tag().equals(tag) ? column : null;
    }

    /// The names of a snapshot's SSTables.
    ///
    /// @throws IOException also if its `manifest.json` is missing or invalid
    public List<String> sstables(Path snapshot) throws IOException {
        Json.Members json = json(snapshot.resolve(JSON_FILE));
        if (json.get("files") == null) {
            throw new IOException(
                    "%s is missing or invalid".formatted(snapshot.resolve(JSON_FILE)));
        }
        return json.texts("files");
    }

    /// Null for a snapshot without a TTL.
    public @Nullable Instant expiry(Path snapshot) throws IOException {
        return instant(json(snapshot.resolve(JSON_FILE)).text("expires_at"));
    }

    private Snapshot read(Path directory, Path tableDirectory, String keyspace, String table)
            throws IOException {
        long bytes = 0;
        long ownBytes = 0;
        for (Path path : files.entries(directory)) {
            String name = String.valueOf(path.getFileName());
            long size = size(path);
            bytes += size;
            boolean shared =
                    name.contains(SSTABLE_ENDING) && files.exists(tableDirectory.resolve(name));
            ownBytes += shared ? 0 : size;
        }
        Json.Members json = json(directory.resolve(JSON_FILE));
        return new Snapshot(
                String.valueOf(directory.getFileName()),
                keyspace,
                table,
                directory,
                instant(json.text("created_at")),
                instant(json.text("expires_at")),
                json.bool("ephemeral"),
                bytes,
                ownBytes);
    }

    private long size(Path path) throws IOException {
        try {
            return files.storedBytes(path);
        } catch (NoSuchFileException e) {
            return 0; // deleted meanwhile, or somebody's link to nothing
        }
    }

    /// Whether that is a snapshot of a table that had no rows.
    public boolean isOfNoRows(Path directory) throws IOException {
        Json.Members json = json(directory.resolve(JSON_FILE));
        return json.get("files") != null && json.texts("files").isEmpty();
    }

    /// The CQL of the table in whose snapshot an SSTable is; empty if it is in none.
    public String schemaBeside(Path sstable) throws IOException {
        Path path = sstable.resolveSibling(SCHEMA_FILE);
        if (!files.exists(path)) {
            return "";
        }
        try (BlockFile file = files.open(path)) {
            return new String(file.readUpTo(JSON_BYTES_MAX), StandardCharsets.UTF_8);
        }
    }

    private Json.Members json(Path path) throws IOException {
        if (!files.exists(path)) {
            return Json.object();
        }
        try (BlockFile file = files.open(path)) {
            Json parsed =
                    Json.parse(new String(file.readUpTo(JSON_BYTES_MAX), StandardCharsets.UTF_8));
            return parsed instanceof Json.Members members ? members : Json.object();
        } catch (IllegalArgumentException | NoSuchFileException e) {
            return Json.object(); // somebody else's file; the snapshot is listed without its times
        }
    }

    private static @Nullable Instant instant(String text) {
        try {
            return text.isEmpty() ? null : Instant.parse(text);
        } catch (DateTimeException e) {
            return null;
        }
    }
}
