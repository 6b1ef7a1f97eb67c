package io.helenus.engine.storage;

import io.helenus.engine.storage.files.ColdObject;
import io.helenus.engine.storage.index.LoadedVectors;
import io.helenus.engine.storage.index.format.VectorIndex;
import io.helenus.engine.storage.manifest.Component;
import io.helenus.engine.storage.manifest.ManifestFile;
import io.helenus.engine.storage.verification.Arrivals;
import io.helenus.sstable.file.SSTableReader;
import io.helenus.sstable.model.RowKeys;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/// One SSTable of a table, reference-counted by the Views that hold it. When the last View is freed the file is closed,
/// and deleted if it has been removed from the table. Any thread may read it.
public final class SSTable {
    private final TableStore table;
    private final Path path;
    private final @Nullable SSTableReader reader;
    private final @Nullable RuntimeException damage;
    private final long writtenAtMillis;
    private final LongAdder reads = new LongAdder();
    private final AtomicInteger views = new AtomicInteger();
    private volatile ManifestFile file;
    private volatile @Nullable Arrivals arrivals; // set before it enters a View
    private volatile boolean removed;
    private volatile @Nullable RuntimeException foundDamage;

    /// Its parts of indexes, by the indexes' ids. Changed under the table's file lock, or before it is in the table.
    private volatile Map<Integer, SSTableReader> indexes = Map.of();

    /// Of those parts that are on vectors and were searched.
    private final Map<Integer, LoadedVectors> vectors = new HashMap<>(); // guarded by itself

    SSTable(
            TableStore table,
            Path path,
            ManifestFile file,
            SSTableReader reader,
            long writtenAtMillis) {
        this.writtenAtMillis = writtenAtMillis;
        this.table = table;
        this.path = path;
        this.file = file;
        this.reader = reader;
        damage = null;
    }

    /// One that cannot be opened. It stays in its place, so that what it may hold is not forgotten.
    SSTable(TableStore table, Path path, ManifestFile file, RuntimeException damage) {
        this.table = table;
        this.path = path;
        this.file = file;
        this.damage = damage;
        writtenAtMillis = 0;
        reader = null;
    }

    public TableStore table() {
        return table;
    }

    public Path path() {
        return path;
    }

    public long generation() {
        return file.generation();
    }

    /// Where a component of it is.
    public Path path(Component component) {
        return path.resolveSibling(component.fileName(file.fileName()));
    }

    /// Milliseconds since 1970; 0 if it cannot be opened.
    public long writtenAtMillis() {
        return writtenAtMillis;
    }

    /// About how often it was looked into since it was opened.
    public long reads() {
        return reads.sum();
    }

    void noteReads(int count) {
        reads.add(count);
    }

    /// As the manifest has it now.
    public ManifestFile file() {
        return file;
    }

    /// When its content arrived on this node. For a file that is or was in the table.
    public Arrivals arrivals() {
        return Objects.requireNonNull(arrivals, "arrivals");
    }

    public boolean hasArrivals() {
        return arrivals != null;
    }

    public void setArrivals(Arrivals known) {
        arrivals = known;
    }

    public void setFile(ManifestFile changed) {
        file = changed;
    }

    /// @throws RuntimeException that says what is damaged, if it could not be opened
    public SSTableReader reader() {
        SSTableReader open = reader;
        if (open == null) {
            throw damage == null ? new IllegalStateException(path + " is not open") : damage;
        }
        return open;
    }

    public boolean isOpen() {
        return reader != null;
    }

    /// The object that has its data blocks; null if they are on the local disk, or it could not be opened.
    public @Nullable ColdObject coldObject() {
        try {
            return reader == null ? null : table.engine().files().coldObject(path);
        } catch (IOException _) {
            return null; // only an SSTable that has been closed needs I/O
        }
    }

    public boolean isCold() {
        return coldObject() != null;
    }

    /// Its size, or that of its stub if it is cold.
    public long localBytes() {
        ColdObject cold = coldObject();
        return cold == null ? file.bytes() : cold.stubBytes();
    }

    /// Whether it could not be opened or a read met damage in it: no compaction, and no purging of
    /// what lies in its key range.
    public boolean isDamaged() {
        return reader == null || foundDamage != null;
    }

    /// What was damaged first, or null.
    public @Nullable RuntimeException damage() {
        return damage == null ? foundDamage : damage;
    }

    /// Says that a read met damage. Reported once.
    void noteDamage(RuntimeException met) {
        if (foundDamage == null) {
            foundDamage = met;
            table.reportDamage(path, met);
            table.engine().healer().onDamage();
        }
    }

    /// The same for damage that has been reported.
    void noteReported(RuntimeException met) {
        if (foundDamage == null) {
            foundDamage = met;
            table.engine().healer().onDamage();
        }
    }

    /// As [io.helenus.sstable.file.SSTableMetadata#mayHoldPositions]; one that cannot be opened may.
    boolean mayHoldPositions(
            byte[] start,
            int startOffset,
            int startLength,
            byte[] end,
            int endOffset,
            int endLength) {
        SSTableReader open = reader;
        return open == null
                || open.metadata()
                        .mayHoldPositions(
                                start, startOffset, startLength, end, endOffset, endLength);
    }

    public boolean spans(byte[] key, int offset, int length) {
        byte[] first = file.firstKey();
        byte[] last = file.lastKey();
        return RowKeys.compare(key, offset, length, first, 0, first.length) >= 0
                && RowKeys.compare(key, offset, length, last, 0, last.length) <= 0;
    }

    /// Whether something of a partition may be in it, by its first and last key.
    ///
    /// @param prefixLength of token, length and partition key
    boolean touchesPartition(byte[] key, int offset, int prefixLength) {
        ManifestFile known = file;
        return touchesPartition(known.firstKey(), known.lastKey(), key, offset, prefixLength);
    }

    public static boolean touchesPartition(
            byte[] first, byte[] last, byte[] key, int offset, int prefixLength) {
        return RowKeys.compare(key, offset, prefixLength, last, 0, last.length) <= 0
                && (RowKeys.compare(key, offset, prefixLength, first, 0, first.length) >= 0
                        || RowKeys.startsWith(first, 0, first.length, key, offset, prefixLength));
    }

    /// Its part of an index; null if it has none.
    public @Nullable SSTableReader index(int id) {
        return indexes.get(id);
    }

    /// Takes a part of an index over, in the place of the one that it has.
    ///
    /// @param part null if it shall have none
    public void setIndex(int id, @Nullable SSTableReader part) {
        Map<Integer, SSTableReader> changed = new HashMap<>(indexes);
        SSTableReader old = part == null ? changed.remove(id) : changed.put(id, part);
        indexes = Map.copyOf(changed);
        if (old != null) {
            forgetVectors(id);
            old.close();
        }
    }

    /// The vectors in a part of an index.
    public LoadedVectors vectors(int id, SSTableReader part, VectorIndex index) {
        synchronized (vectors) {
            LoadedVectors known = vectors.get(id);
            if (known == null || known.part() != part) {
                if (known != null) {
                    known.unload();
                }
                known = new LoadedVectors(table.engine().vectorMemory(), part, index);
                vectors.put(id, known);
            }
            return known;
        }
    }

    /// The next search loads them anew.
    public void forgetVectors(int id) {
        synchronized (vectors) {
            LoadedVectors known = vectors.remove(id);
            if (known != null) {
                known.unload();
            }
        }
    }

    void retain() {
        views.incrementAndGet();
    }

    /// Has the file deleted once no View holds it.
    public void remove() {
        removed = true;
    }

    /// Whether it has left its table.
    public boolean isRemoved() {
        return removed;
    }

    /// Gives up a pin of [TableStore#retain].
    public void release() {
        if (views.decrementAndGet() == 0) {
            SSTableReader open = reader;
            if (open != null) {
                open.close();
            }
            indexes.keySet().forEach(this::forgetVectors);
            indexes.values().forEach(SSTableReader::close);
            if (removed) {
                table.delete(this);
            }
        }
    }

    @Override
    public String toString() {
        return path.toString();
    }
}
