package io.helenus.engine.backup.restore;

import io.helenus.engine.backup.archive.read.ArchivePart;
import io.helenus.engine.backup.archive.read.NotRestorableException;
import io.helenus.engine.bulk.BulkEnvironment;
import io.helenus.engine.bulk.BulkSummary;
import io.helenus.engine.bulk.SortingEntryWriter;
import io.helenus.engine.cluster.messaging.Timing;
import io.helenus.engine.maintenance.load.RowSink;
import io.helenus.engine.maintenance.load.TokenFilter;
import io.helenus.engine.maintenance.load.Waiter;
import io.helenus.engine.schema.KeyspaceSchema;
import io.helenus.engine.schema.TableRestore;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.storage.files.StorageFiles;
import io.helenus.engine.storage.mutation.CursorMutations;
import io.helenus.engine.storage.mutation.MutationReader;
import io.helenus.gossip.ring.RangeSet;
import io.helenus.sstable.file.ReadMode;
import io.helenus.sstable.file.SSTableCursor;
import io.helenus.sstable.file.SSTableReader;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.MergeCursor;
import io.helenus.sstable.model.RowCursor;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/// The rows that a table had at a moment, merged from the archive without restoring the table. They are sorted on this
/// node's disk, one token range at a time. One thread; it blocks.
public final class ArchivedRows implements AutoCloseable {
    private static final long SORT_BYTES = 16 << 20;
    private static final int MUTATION_BYTES = 64 << 10;
    private static final long FILE_BYTES = 1L << 40;

    private final RestoreEnvironment environment;
    private final RestoreLocation location;
    private final RestoreSource source;
    private final Path scratch;
    private final Waiter waiter;
    private final List<SSTableReader> sorted = new ArrayList<>();

    /// @param requestedAt when [RestoreService#prepare] found the source
    /// @param name of a scratch directory that nothing else uses meanwhile
    /// @param warnings about replicas whose writes may be missing
    public ArchivedRows(
            RestoreService service,
            TableRestore.Source wanted,
            Instant requestedAt,
            String name,
            Waiter waiter,
            Consumer<String> warnings)
            throws IOException, NotRestorableException {
        environment = service.environment();
        scratch = environment.scratch().resolve(name);
        this.waiter = waiter;
        var state =
                new TableRestore(
                        wanted,
                        requestedAt,
                        environment.self(),
                        TableRestore.Status.RUNNING,
                        RestoreSource.checkpoint(List.of(), 0),
                        "",
                        null);
        SourceLookup lookup = new SourceLookup(environment, state, waiter);
        location = lookup.open(List.of());
        try {
            source = lookup.find(location, warnings);
        } catch (IOException | NotRestorableException | RuntimeException e) {
            location.close();
            throw e;
        }
    }

    public KeyspaceSchema keyspace() {
        return source.keyspace();
    }

    public TableSchema table() {
        return source.table();
    }

    /// The size of the table's objects in the archive, with all replicas.
    public long bytes() {
        return source.parts().stream().mapToLong(ArchivePart::bytes).sum();
    }

    /// The tokens outside of which the table has the same rows as at an earlier moment. Reads the log, and the SSTables that
    /// only one of the two moments has.
    public RangeSet changedSince(ArchivedRows earlier) throws IOException {
        deleteScratch();
        environment.files().createDirectories(scratch);
        List<ArchivePart> parts =
                ChangedTokens.partsBetween(
                        earlier.source.parts(), source.parts(), waiter::requireRunning);
        ChangedTokens changed = new ChangedTokens();
        try (PartReader reader = reader(parts)) {
            for (int i = 0; i < parts.size() && !changed.isAll(); i++) {
                waiter.requireRunning();
                reader.readNext(changed);
            }
        }
        return changed.toRanges();
    }

    private PartReader reader(List<ArchivePart> parts) {
        return new PartReader(
                parts,
                0,
                location.parts().objects().store().transfers(),
                location.parts().rawFiles(),
                scratch,
                _ -> waiter.requireRunning());
    }

    /// The caller closes the cursor before the next call. It includes tombstones, but nothing that they shadow.
    public RowCursor read(RangeSet ranges) throws IOException {
        deleteScratch();
        StorageFiles files = environment.files();
        files.createDirectories(scratch);
        Timing timing = environment.coordinator().environment().timing();
        var bulk =
                new BulkEnvironment(files, timing.wallMicros(), timing.random(), Runnable::run, 1);
        // Thousands of log chunks have the ranges of their replica, and there can be many wanted
        // ranges.
        Map<RangeSet, Boolean> overlaps = new HashMap<>();
        List<ArchivePart> parts =
                source.parts().stream()
                        .filter(part ->
                                overlaps.computeIfAbsent(
                                        part.ranges(), its -> !its.intersect(ranges).isEmpty()))
                        .map(part -> part.within(ranges))
                        .toList();
        try (var writer =
                        new SortingEntryWriter(
                                bulk, table(), scratch.resolve("sorted"), SORT_BYTES, FILE_BYTES);
                var reader = reader(parts)) {
            RowSink sink = new SorterInput(writer, new TokenFilter(ranges));
            for (int i = 0; i < parts.size(); i++) {
                reader.readNext(sink);
            }
            for (BulkSummary.File file : writer.finish(List.of())) {
                sorted.add(SSTableReader.open(files, file.path(), location.parts().cache()));
            }
        }
        RowCursor[] cursors =
                sorted.stream()
                        .map(each -> new SSTableCursor().openAll(each, false, ReadMode.SCAN))
                        .toArray(RowCursor[]::new);
        return new MergeCursor().open(cursors, cursors.length, false);
    }

    /// Passes the entries and range deletions of some tokens to the sorter.
    private final class SorterInput implements RowSink {
        private final SortingEntryWriter writer;
        private final TokenFilter tokens;
        private final MutationReader mutation = new MutationReader();
        private final ByteWriter first = new ByteWriter(256);
        private final ByteWriter second = new ByteWriter(256);

        SorterInput(SortingEntryWriter writer, TokenFilter tokens) {
            this.writer = writer;
            this.tokens = tokens;
        }

        @Override
        public void rows(RowCursor cursor) throws IOException {
            new CursorMutations(0, MUTATION_BYTES, each -> mutation(each.array(), 0, each.length()))
                    .encode(tokens.filter(cursor));
        }

        @Override
        public void mutation(byte[] array, int offset, int length) throws IOException {
            waiter.requireRunning();
            if (!tokens.contains(TokenFilter.token(array, offset, length))) {
                return;
            }
            mutation.wrap(array, offset, length);
            for (var each = mutation.next();
                    each != MutationReader.Operation.END;
                    each = mutation.next()) {
                if (each == MutationReader.Operation.ENTRY) {
                    writer.add(
                            key(first, mutation.positionOffset(), mutation.positionLength()),
                            second.clear()
                                    .writeBytes(
                                            array, mutation.valueOffset(), mutation.valueLength()));
                } else {
                    writer.addRangeDeletion(
                            key(first, mutation.startOffset(), mutation.startLength()),
                            key(second, mutation.endOffset(), mutation.endLength()),
                            mutation.timestamp(),
                            mutation.deletionTime());
                }
            }
        }

        private ByteWriter key(ByteWriter into, int offset, int length) {
            byte[] array = mutation.array();
            return into.clear()
                    .writeBytes(array, mutation.partitionOffset(), mutation.partitionLength())
                    .writeBytes(array, offset, length);
        }
    }

    private void deleteScratch() throws IOException {
        sorted.forEach(SSTableReader::close);
        sorted.clear();
        delete(scratch);
    }

    private void delete(Path path) throws IOException {
        StorageFiles files = environment.files();
        if (files.isDirectory(path)) {
            for (Path each : files.list(path)) {
                delete(each);
            }
        }
        files.delete(path);
    }

    @Override
    public void close() throws IOException {
        try (location) {
            deleteScratch();
        }
    }
}
