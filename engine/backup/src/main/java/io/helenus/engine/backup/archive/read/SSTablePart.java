package io.helenus.engine.backup.archive.read;

import io.helenus.engine.backup.objects.StoredObject;
import io.helenus.engine.backup.objects.TransferListener;
import io.helenus.engine.backup.objectstore.ObjectStore;
import io.helenus.engine.backup.objectstore.ObjectStoreException;
import io.helenus.engine.maintenance.load.RowSink;
import io.helenus.engine.maintenance.load.TokenFilter;
import io.helenus.gossip.ring.RangeSet;
import io.helenus.sstable.file.CorruptFileException;
import io.helenus.sstable.file.CorruptSSTableException;
import io.helenus.sstable.file.DeferredValues;
import io.helenus.sstable.file.ReadMode;
import io.helenus.sstable.file.SSTableCursor;
import io.helenus.sstable.file.SSTableReader;
import io.helenus.sstable.model.RowCursor;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The rows of some token ranges in one stored SSTable.
///
/// @param isFraction whether the ranges are a small part of those that the SSTable was stored for
record SSTablePart(
        ArchiveParts reader,
        String prefix,
        StoredObject object,
        RangeSet ranges,
        boolean isFraction)
        implements ArchivePart {
    private static final Logger LOG = LoggerFactory.getLogger(SSTablePart.class);

    /// A smaller object is downloaded whole.
    private static final long RANGED_BYTES_MIN = 4 << 20;

    @Override
    public String name() {
        return prefix + object.sha256();
    }

    @Override
    public long bytes() {
        return object.bytes();
    }

    @Override
    public ArchivePart within(RangeSet wanted) {
        RangeSet fewer = ranges.intersect(wanted);
        return new SSTablePart(reader, prefix, object, fewer, 2 * width(fewer) <= width(ranges));
    }

    @Override
    public List<ArchivePart> changesSince(ArchivePart earlier) {
        if (!(earlier instanceof SSTablePart other && other.ranges.equals(ranges))) {
            return List.of(earlier, this);
        }
        try (ObjectFile stored = new ObjectFile(reader.objects().store(), object);
                SSTableReader sstable = open(stored)) {
            return sstable.metadata().expiring() == 0 ? List.of() : List.of(this);
        } catch (IOException | CorruptSSTableException | UncheckedIOException e) {
            LOG.info(
                    "Downloading all of {} after a ranged read failed: {}",
                    object.key(),
                    e.toString());
            return List.of(this);
        }
    }

    private SSTableReader open(ObjectFile stored) throws IOException {
        return SSTableReader.open(reader.store().encryption().decrypt(stored), reader.cache());
    }

    private static double width(RangeSet set) {
        return set.ranges().stream()
                .mapToDouble(it -> (double) it.right() - (double) it.left())
                .sum();
    }

    /// With virtual nodes every node needs some rows of every SSTable. Ranged reads keep it from downloading the data of
    /// the whole cluster.
    private boolean isRanged() {
        return isFraction && object.bytes() >= RANGED_BYTES_MIN;
    }

    @Override
    public Prefetch prefetch() {
        return isRanged() ? Prefetch.NONE : Prefetch.TO_FILE;
    }

    @Override
    public long bufferBytes() {
        return isRanged() ? 0 : ObjectStore.downloadBufferBytes(object.bytes());
    }

    @Override
    public Fetched fetch(Path scratchFile, TransferListener listener) throws IOException {
        return isRanged()
                ? sink -> readRanges(scratchFile, listener, sink)
                : download(scratchFile, listener);
    }

    private void readRanges(Path scratchFile, TransferListener listener, RowSink sink)
            throws IOException {
        try (ObjectFile stored = new ObjectFile(reader.objects().store(), object)) {
            scan(open(stored), sink);
        } catch (CorruptSSTableException
                | CorruptFileException
                | UncheckedIOException
                | ObjectStoreException e) {
            // Only the hash of the whole object tells damage in the store from an outage.
            LOG.info(
                    "Downloading all of {} after a ranged read failed: {}",
                    object.key(),
                    e.toString());
            download(scratchFile, listener).read(sink);
        }
    }

    private Fetched download(Path path, TransferListener listener) throws IOException {
        reader.rawFiles().delete(path);
        reader.objects().download(object, reader.rawFiles(), path, listener);
        return sink -> {
            try {
                scan(SSTableReader.open(reader.files(), path, reader.cache()), sink);
            } finally {
                reader.rawFiles().delete(path);
            }
        };
    }

    private void scan(SSTableReader opened, RowSink sink) throws IOException {
        try (SSTableReader sstable = opened;
                RowCursor rows =
                        new TokenFilter(ranges)
                                .filter(
                                        new SSTableCursor()
                                                .deferValues(
                                                        new DeferredValues(sink::beforeLargeBlock))
                                                .openAll(sstable, false, ReadMode.SCAN))) {
            sink.rows(rows);
        }
    }
}
