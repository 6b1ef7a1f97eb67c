package io.helenus.test.simulation.cluster.copies;

import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.storage.SSTable;
import io.helenus.engine.storage.StorageEngine;
import io.helenus.engine.storage.TableStore;
import io.helenus.engine.storage.files.ReadOnlyFile;
import io.helenus.engine.storage.lifecycle.View;
import io.helenus.engine.storage.memtable.CountedMemtable;
import io.helenus.engine.storage.memtable.MemtableCursor;
import io.helenus.engine.storage.memtable.MemtableReaders;
import io.helenus.sstable.cache.BlockCache;
import io.helenus.sstable.file.ReadMode;
import io.helenus.sstable.file.SSTableCursor;
import io.helenus.sstable.file.SSTableReader;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.machine.Probe.Replacement;
import io.helenus.test.simulation.machine.SimulatedProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/// Reads what the latest process of a node stores. A memtable stands for its writes in the commit log, also after the process has ended.
final class NodeStorage {
    private static final byte[] NO_BOUND = {};

    private record FileInMemory(Path path, ByteBuffer bytes) implements ReadOnlyFile {
        @Override
        public int read(ByteBuffer target, long position) {
            if (position >= bytes.limit()) {
                return -1;
            }
            int count = (int) Math.min(target.remaining(), bytes.limit() - position);
            target.put(bytes.slice((int) position, count));
            return count;
        }

        @Override
        public long size() {
            return bytes.limit();
        }

        @Override
        public void force() {}

        @Override
        public void close() {}
    }

    final SimulatedNode node;

    /// These count as done, so that two nodes cannot rely on each other's copy while both delete it.
    final List<Replacement> replacements = new ArrayList<>();

    private final SimulatedProcess process;
    private final StorageEngine engine;
    private final Map<Path, Contents> decoded = new HashMap<>();
    private final MemtableCursor memtableCursor = new MemtableCursor(new MemtableReaders());

    NodeStorage(SimulatedNode node, SimulatedProcess process, StorageEngine engine) {
        this.node = node;
        this.process = process;
        this.engine = engine;
    }

    boolean isOf(SimulatedProcess other) {
        return process.equals(other);
    }

    boolean isRunning() {
        return process.isAlive();
    }

    /// Empty if the node has not created the table yet, or has its rows from before a `TRUNCATE`.
    Contents contentsOf(TableSchema schema) {
        TableStore table = engine.table(schema.id());
        if (table == null || table.incarnation() != schema.incarnation()) {
            return new Contents();
        }
        Contents all = contentsOf(filesOf(table));
        if (!table.isClosed()) {
            View view = table.tracker().view();
            for (CountedMemtable each : view.memtables) {
                all.addAll(
                        memtableCursor.open(
                                each.memtable(), NO_BOUND, 0, 0, NO_BOUND, 0, -1, false));
                memtableCursor.close();
            }
        }
        return all;
    }

    private Collection<Path> filesOf(TableStore table) {
        if (!isRunning() || table.isClosed()) {
            return node.disk.files().stream()
                    .filter(path -> table.directory().equals(path.getParent()))
                    .filter(path -> path.toString().endsWith(".sst"))
                    .toList();
        }
        Set<Path> files = new TreeSet<>(pathsOf(table.sstables()));
        for (Replacement each : replacements) {
            if (each.gone().getFirst().table().equals(table)) {
                pathsOf(each.gone()).forEach(files::remove);
                files.addAll(pathsOf(each.added()));
            }
        }
        return files;
    }

    static List<Path> pathsOf(List<SSTable> files) {
        return files.stream().map(SSTable::path).toList();
    }

    Contents contentsOf(Collection<Path> files) {
        Contents all = new Contents();
        files.forEach(path -> all.addAll(decoded.computeIfAbsent(path, this::decode)));
        return all;
    }

    private Contents decode(Path path) {
        var file = new FileInMemory(path, ByteBuffer.wrap(node.disk.contentOf(path)));
        try (SSTableReader reader = SSTableReader.open(file, new BlockCache(0));
                SSTableCursor cursor = new SSTableCursor().readAhead(0)) {
            Contents contents = new Contents();
            contents.addAll(cursor.openAll(reader, false, ReadMode.SCAN));
            return contents;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public String toString() {
        return node.toString();
    }
}
