package io.helenus.tools.command.sstable;

import io.helenus.engine.schema.InvalidSchemaBytesException;
import io.helenus.engine.schema.sstable.SchemaHeader;
import io.helenus.engine.storage.encryption.MissingKeyException;
import io.helenus.sstable.cache.BlockCache;
import io.helenus.sstable.file.CorruptSSTableException;
import io.helenus.sstable.file.SSTableFiles;
import io.helenus.sstable.file.SSTableReader;
import io.helenus.sstable.file.SSTableRecovery;
import io.helenus.sstable.file.SSTableVerifier;
import io.helenus.tools.lib.cli.StartFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Opens a possibly damaged SSTable for reading; if necessary, it locates the blocks without the index. One thread.
final class SstableFile implements AutoCloseable {
    static final String SUFFIX = ".sst";
    private static final long CACHE_BYTES = 8L << 20;
    private static final Pattern TABLE_DIRECTORY = Pattern.compile(".+-[0-9a-f]{32}");

    private final Path path;
    private final @Nullable Path like;
    private final Consumer<String> notes;
    private final SSTableFiles files;
    private final BlockCache cache = new BlockCache(CACHE_BYTES);
    private SSTableReader reader;
    private @Nullable List<SSTableVerifier.Damage> lost; // null while the file's own index is used

    /// @param like a file of the same table, which explains this one if it cannot do so itself
    /// @param notes told what is wrong with the file as a whole
    /// @throws CorruptSSTableException if nothing of it can be read
    SstableFile(SSTableFiles files, Path path, @Nullable Path like, Consumer<String> notes)
            throws IOException {
        this.files = files;
        this.path = path;
        this.like = like;
        this.notes = notes;
        SSTableReader opened = null;
        try {
            opened = SSTableReader.open(files, path, cache);
            var _ = SchemaHeader.decode(opened.schemaHeader());
        } catch (CorruptSSTableException | InvalidSchemaBytesException e) {
            if (opened != null) {
                opened.close();
            }
            opened = recovered(e);
        }
        reader = opened;
    }

    /// The file system from which it is read.
    SSTableFiles files() {
        return files;
    }

    SSTableReader reader() {
        return reader;
    }

    /// Whether it is read without its own index.
    boolean isRecovered() {
        return lost != null;
    }

    /// What cannot be read, in the order of keys; null while its own index is used.
    @Nullable List<SSTableVerifier.Damage> lost() {
        return lost;
    }

    /// Goes on without the file's own index, after damage was met. [#reader] is another one then.
    void recover(RuntimeException met) throws IOException {
        SSTableReader found = recovered(met);
        reader.close();
        reader = found;
    }

    private SSTableReader recovered(RuntimeException met) throws IOException {
        SSTableRecovery recovery =
                new SSTableRecovery(files, path, cache, SstableFile::isSchemaHeader);
        SSTableReader found;
        try {
            found = recovery.open(otherHeader());
        } catch (CorruptSSTableException e) {
            throw recovery.wantsSchema()
                    ? new CorruptSSTableException(
                            path,
                            e.offset(),
                            "its schema is lost: name another file of its table with --like")
                    : met;
        }
        lost = recovery.damage();
        if (recovery.damage().isEmpty()) { // else it is said where it is missed
            notes.accept("%s; all of its data is intact".formatted(StartFailure.text(met)));
        }
        return found;
    }

    private static boolean isSchemaHeader(byte[] bytes) {
        try {
            return !SchemaHeader.decode(bytes).columns().isEmpty();
        } catch (InvalidSchemaBytesException e) {
            return false;
        }
    }

    /// Of the file that was named, or of another one in the same table's directory.
    private byte @Nullable [] otherHeader() throws IOException {
        if (like != null) {
            return header(like);
        }
        for (Path directory = path.toAbsolutePath().getParent();
                directory != null;
                directory = directory.getParent()) {
            if (TABLE_DIRECTORY.matcher(String.valueOf(directory.getFileName())).matches()) {
                return headerIn(directory);
            }
        }
        return null;
    }

    private byte @Nullable [] headerIn(Path directory) throws IOException {
        List<Path> others;
        try (Stream<Path> all = Files.walk(directory)) {
            others =
                    all.filter(file -> file.toString().endsWith(SUFFIX))
                            .sorted(Comparator.comparingLong(SstableFile::lastModified).reversed())
                            .toList();
        }
        for (Path other : others) {
            byte[] header = soundHeader(other);
            if (header != null) {
                return header;
            }
        }
        return null;
    }

    /// @return null if that one has another key, or is damaged, too: perhaps it is the file itself
    private byte @Nullable [] soundHeader(Path of) throws IOException {
        try {
            return header(of);
        } catch (CorruptSSTableException | InvalidSchemaBytesException | MissingKeyException e) {
            return null;
        }
    }

    private static long lastModified(Path file) {
        return file.toFile().lastModified();
    }

    private byte[] header(Path of) throws IOException {
        try (SSTableReader other = SSTableReader.open(files, of, cache)) {
            byte[] header = other.schemaHeader();
            var _ = SchemaHeader.decode(header);
            return header;
        }
    }

    @Override
    public void close() {
        reader.close();
    }
}
