package io.helenus.engine.backup.archive.read;

import io.helenus.engine.backup.archive.format.ArchiveEvent.FileSet;
import io.helenus.engine.backup.archive.format.ArchiveStore;
import io.helenus.engine.backup.archive.format.ArchiveStore.StoredChunk;
import io.helenus.engine.backup.archive.format.LogChunk;
import io.helenus.engine.backup.archive.format.TimelineId;
import io.helenus.engine.backup.objects.SSTableObjects;
import io.helenus.engine.backup.objects.StoredObject;
import io.helenus.engine.backup.objects.TransferListener;
import io.helenus.engine.backup.objectstore.ObjectStore;
import io.helenus.engine.maintenance.load.RowSink;
import io.helenus.engine.maintenance.load.TokenFilter;
import io.helenus.engine.storage.files.StorageFiles;
import io.helenus.engine.storage.mutation.MutationReader;
import io.helenus.gossip.ring.RangeSet;
import io.helenus.sstable.cache.BlockCache;
import io.helenus.sstable.model.Cells;
import io.helenus.sstable.model.RowView;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/// Finds the SSTables and log chunks that make up a replica, and reads them.
///
/// @param rawFiles without encryption, to write objects as they are stored
/// @param files with encryption, to read them
public record ArchiveParts(
        ArchiveStore store,
        SSTableObjects objects,
        StorageFiles rawFiles,
        StorageFiles files,
        BlockCache cache) {
    /// An SSTable of the location, also of a backup.
    ///
    /// @param prefix of the part's name, which identifies the node that stored it
    /// @param ranges the tokens that count
    public ArchivePart sstable(String prefix, StoredObject object, RangeSet ranges) {
        return new SSTablePart(this, prefix, object, ranges, false);
    }

    List<ArchivePart> of(ReplicaState replica) throws IOException {
        TokenFilter tokens = new TokenFilter(replica.ranges());
        String prefix = replica.timeline().id().prefix();
        List<ArchivePart> parts = new ArrayList<>();
        replica.objects().forEach((object, ranges) -> parts.add(sstable(prefix, object, ranges)));
        long position = replica.base().position();
        long logEnd = replica.timeline().head().logEnd();
        if (position >= logEnd) {
            return parts;
        }
        List<StoredChunk> chunks =
                store.chunks(replica.timeline().id()).stream()
                        .filter(chunk -> chunk.name().from() < logEnd)
                        .toList();
        if (chunks.isEmpty() || chunks.getFirst().name().from() > position) {
            throw new IOException(
                    "The log chunk with position %016x is missing from %slog/ in %s"
                            .formatted(
                                    position, replica.timeline().id().prefix(), store.location()));
        }
        for (int i = 0; i < chunks.size(); i++) {
            StoredChunk chunk = chunks.get(i);
            long next = i + 1 < chunks.size() ? chunks.get(i + 1).name().from() : logEnd;
            if (next > position && chunk.name().firstArrival() <= replica.through()) {
                parts.add(new LogPart(store, replica, chunk, next, tokens, _ -> true));
            }
        }
        return parts;
    }

    /// @param next where the next chunk in the store begins
    /// @param isWanted selects among the replica's mutations
    private record LogPart(
            ArchiveStore store,
            ReplicaState replica,
            StoredChunk chunk,
            long next,
            TokenFilter tokens,
            Predicate<LogChunk.Entry> isWanted)
            implements ArchivePart {
        @Override
        public String name() {
            return ArchiveStore.key(replica.timeline().id(), chunk.name());
        }

        @Override
        public long bytes() {
            return chunk.bytes();
        }

        @Override
        public RangeSet ranges() {
            return replica.ranges();
        }

        @Override
        public List<ArchivePart> changesSince(ArchivePart earlier) {
            if (!(earlier instanceof LogPart other && replica.continues(other.replica))) {
                return List.of(earlier, this);
            }
            long since = other.replica.through();
            MutationReader mutation = new MutationReader();
            RowView row = new RowView();
            Predicate<LogChunk.Entry> mayDiffer =
                    entry ->
                            entry.arrival() > since
                                    || hasTtl(
                                            mutation.wrap(
                                                    entry.array(), entry.offset(), entry.length()),
                                            row);
            return List.of(new LogPart(store, replica, chunk, next, tokens, mayDiffer));
        }

        /// Elements of collections are not examined, and count as expiring.
        private static boolean hasTtl(MutationReader mutation, RowView row) {
            byte[] array = mutation.array();
            for (var each = mutation.next();
                    each != MutationReader.Operation.END;
                    each = mutation.next()) {
                if (each == MutationReader.Operation.ENTRY) {
                    int at = mutation.valueOffset();
                    if ((array[at] & Cells.ELEMENT) != 0
                            || row.wrap(array, at, mutation.valueLength()).livenessExpires()) {
                        return true;
                    }
                    while (row.nextCell()) {
                        if (row.cell().expires()) {
                            return true;
                        }
                    }
                }
            }
            return false;
        }

        @Override
        public Prefetch prefetch() {
            return Prefetch.TO_MEMORY;
        }

        @Override
        public long bufferBytes() {
            return ObjectStore.responseBufferBytes(chunk.bytes());
        }

        @Override
        public Fetched fetch(Path scratchFile, TransferListener listener) throws IOException {
            TimelineId timeline = replica.timeline().id();
            byte[] stored = store.storedChunk(timeline, chunk.name());
            return sink -> read(store.chunk(timeline, chunk.name(), stored), sink);
        }

        private void read(LogChunk log, RowSink sink) throws IOException {
            TimelineId timeline = replica.timeline().id();
            FileSet base = replica.base();
            LogChunk.Visitor owned =
                    entry -> {
                        if (entry.position() > base.position()
                                && entry.table().equals(base.table())
                                && tokens.contains(token(entry))
                                && !replica.isRemoved(entry, token(entry))
                                && isWanted.test(entry)) {
                            sink.mutation(entry.array(), entry.offset(), entry.length());
                        }
                    };
            if (!log.read(replica.through(), owned) && log.to() != next) {
                throw new IOException(
                        "Log chunk %s* is missing from %s"
                                .formatted(
                                        ArchiveStore.keyPrefix(timeline, log.to()),
                                        store.location()));
            }
        }

        private static long token(LogChunk.Entry entry) {
            return TokenFilter.token(entry.array(), entry.offset(), entry.length());
        }
    }
}
