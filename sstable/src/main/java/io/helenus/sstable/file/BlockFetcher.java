package io.helenus.sstable.file;

import io.helenus.sstable.block.BlockDecompressor;
import io.helenus.sstable.block.BlockFormat;
import io.helenus.sstable.block.BlockView;
import io.helenus.sstable.cache.BlockCache;
import io.helenus.sstable.cache.BlockCache.Admission;
import io.helenus.sstable.cache.BlockHandle;
import io.helenus.sstable.codec.ZstdDictionary;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.RestartException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.ObjIntConsumer;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/// Reads and verifies blocks from the cache or the disk, and keeps the last one. It owns its read buffers, so it is
/// confined to one thread and should be reused.
final class BlockFetcher {
    static final int READ_AHEAD_BYTES = 128 << 10;

    /// The bytes that are unpacked without waiting, from one use of a cursor or point to the next.
    private static final int BYTES_NOW_MAX = 128 << 10;

    /// What a block counts as, so that 4 to 32 are read.
    private static final int BLOCK_COST_MIN = BYTES_NOW_MAX / 32;

    private static final int BLOCK_COST_MAX = BYTES_NOW_MAX / 4;

    private static final byte[] NOTHING = new byte[0];

    private final BlockHandle cached = new BlockHandle();
    private final CRC32C crc = new CRC32C();
    private final byte[] offsetBytes = new byte[Long.BYTES];
    private final ByteBuffer offsetBuffer = ByteBuffer.wrap(offsetBytes);

    /// For single blocks.
    private final ReadBuffer single;

    /// The block as it is in the file begins there.
    private byte[] raw = NOTHING;

    private int rawAt;

    /// For several blocks at once: bytes of the file from `windowStart` up to `windowEnd`.
    private ByteBuffer window = ByteBuffer.wrap(NOTHING);

    private int readAheadBytes = READ_AHEAD_BYTES;
    private @Nullable SSTableReader windowReader;
    private long windowStart;
    private long windowEnd;

    /// Where the block read last ended, to notice that blocks are wanted in their order.
    private @Nullable SSTableReader lastReader;

    private long lastEnd;

    /// Where blocks go that are not cached.
    private byte[] scratch = NOTHING;

    private byte[] bytes = NOTHING;
    private int length;
    private int start;

    /// Since the last [#clear].
    private int bytesNow;

    private boolean isUsed;

    /// Whether the block of the last scan is hot in the cache, and whether one has been since [#takeHasReadHotBlock].
    private boolean isHot;

    private boolean wasHot;

    private @Nullable ObjIntConsumer<SSTableReader> largeBlockListener;

    @Nullable DeferredValues deferred;

    BlockFetcher() {
        this(new ReadBuffer());
    }

    BlockFetcher(ReadBuffer single) {
        this.single = single;
    }

    /// Says how many bytes a scan reads at a time when it goes from block to block; 0 for one block.
    void readAhead(int bytes) {
        readAheadBytes = bytes;
    }

    void onLargeBlock(ObjIntConsumer<SSTableReader> listener) {
        largeBlockListener = listener;
    }

    void announce(SSTableReader reader, int blockBytes) {
        if (blockBytes > READ_AHEAD_BYTES && deferred != null) {
            deferred.beforeLargeBlock(blockBytes);
        }
        if (blockBytes > READ_AHEAD_BYTES && largeBlockListener != null) {
            largeBlockListener.accept(reader, blockBytes);
        }
    }

    /// What [#fetch] got. Not to be written to, and valid until the next fetch or [#clear].
    byte[] bytes() {
        return bytes;
    }

    /// 0 unless the block is in the cache.
    int start() {
        return start;
    }

    int length() {
        return length;
    }

    /// Points a view at the block that was fetched last.
    void showIn(BlockView view, SSTableReader reader, long offset) {
        view.wrap(reader, offset, bytes, start, length);
    }

    /// Lets go of what it holds of a reader, and of large buffers.
    void clear() {
        if (!isUsed) {
            return;
        }
        isUsed = false;
        cached.release();
        assert poisonScratch();
        bytes = NOTHING;
        length = 0;
        bytesNow = 0;
        isHot = false;
        raw = NOTHING;
        windowReader = null;
        lastReader = null;
        if (window.capacity() > 0) {
            window = ByteBuffer.wrap(NOTHING);
        }
        single.trim();
        if (scratch.length > READ_AHEAD_BYTES) {
            scratch = NOTHING;
        }
    }

    /// Makes a use of a released block conspicuous, in tests.
    private boolean poisonScratch() {
        Arrays.fill(scratch, 0, Math.min(length, scratch.length), (byte) 0xdb);
        return true;
    }

    /// Ends the use of the current block, and returns it at the start of an array that never changes.
    @SuppressWarnings("ReferenceEquality") // whether the array is this object's
    byte[] detach() {
        boolean isInSlab = bytes != scratch && length < bytes.length;
        byte[] block = isInSlab ? Arrays.copyOfRange(bytes, start, start + length) : bytes;
        cached.release();
        scratch = NOTHING;
        bytes = NOTHING;
        length = 0;
        return block;
    }

    /// Ends the use of the current block, but keeps the buffers.
    void release() {
        cached.release();
    }

    /// Gets the filter or index page of `fileLength` bytes at `offset` of a reader's file.
    ///
    /// @throws RestartException if it would have to be read and the mode forbids it
    void fetch(SSTableReader reader, long offset, int fileLength, ReadMode mode) {
        fetch(reader, offset, fileLength, mode, Admission.ALWAYS);
    }

    /// The same for a data block.
    void fetchData(SSTableReader reader, long offset, int fileLength, ReadMode mode) {
        fetch(
                reader,
                offset,
                fileLength,
                mode,
                mode == ReadMode.CACHED ? Admission.FREQUENT_MISSES : Admission.SECOND_MISS);
    }

    private void fetch(
            SSTableReader reader, long offset, int fileLength, ReadMode mode, Admission admission) {
        isUsed = true;
        BlockCache cache = reader.cache();
        cached.set(reader.id(), offset);
        if (mode == ReadMode.SCAN) {
            scan(reader, offset, fileLength);
        } else if (cache.get(cached)) {
            takeCached();
            announce(reader, length);
        } else {
            if (mode == ReadMode.CACHED) {
                readNow(reader, offset, fileLength, false);
            } else {
                read(reader, offset, fileLength, false, false);
            }
            cache.offer(cached, bytes, length, admission);
            if (!isTransient()) {
                scratch = NOTHING;
            }
        }
    }

    /// Whether the bytes of a block that is not scanned may change after the next fetch. Those of a large one in its
    /// own array, which may end with its trailer, do not. That saves copying large rows.
    boolean isTransient() {
        return length <= READ_AHEAD_BYTES
                || length < bytes.length - SSTableFormat.BLOCK_TRAILER_BYTES;
    }

    boolean takeHasReadHotBlock() {
        boolean result = wasHot;
        wasHot = isHot;
        return result;
    }

    private void takeCached() {
        bytes = cached.array();
        start = cached.start();
        length = cached.length();
    }

    private void scan(SSTableReader reader, long offset, int fileLength) {
        boolean isCached = reader.cache().peek(cached);
        isHot = isCached && cached.isHot();
        wasHot |= isHot;
        if (!isCached) {
            read(reader, offset, fileLength, false, true);
            return;
        }
        takeCached();
        announce(reader, length);
        if (length < bytes.length) { // a scan may pause for long, and must not pin a slab meanwhile
            bytes = target(length, false);
            System.arraycopy(cached.array(), start, bytes, 0, length);
            start = 0;
        }
        cached.release();
    }

    /// Gets a block from the operating system's memory.
    ///
    /// @param fresh into an array of its own and of its exact length
    /// @throws RestartException if it is not there, or a few have been got so already: unpacking
    ///     takes its time, too
    void readNow(SSTableReader reader, long offset, int fileLength, boolean fresh) {
        beginRead(reader, offset, fileLength);
        if (bytesNow >= BYTES_NOW_MAX || !reader.file().readNow(single, fileLength, offset)) {
            throw RestartException.DISK;
        }
        windowReader = null; // its bytes are no longer the current ones
        raw = single.array();
        rawAt = 0;
        unpack(reader, offset, fileLength, fresh, false);
        bytesNow += Math.clamp(length, BLOCK_COST_MIN, BLOCK_COST_MAX);
    }

    /// Gets a block from disk whether cached or not.
    ///
    /// @param fresh into an array of its own and of its exact length
    void read(SSTableReader reader, long offset, int fileLength, boolean fresh, boolean readAhead) {
        beginRead(reader, offset, fileLength);
        load(reader, offset, fileLength, readAhead);
        unpack(reader, offset, fileLength, fresh, readAhead);
    }

    private void beginRead(SSTableReader reader, long offset, int fileLength) {
        isUsed = true;
        if (fileLength < SSTableFormat.BLOCK_TRAILER_BYTES
                || fileLength > BlockFormat.BLOCK_BYTES_MAX
                || offset < SSTableFormat.HEADER_BYTES
                || offset > reader.fileBytes() - fileLength) {
            throw new CorruptSSTableException(
                    reader.path(),
                    offset,
                    "block of %s bytes in a file of %s".formatted(fileLength, reader.fileBytes()));
        }
    }

    /// Appends a block as it is stored, without its checksum, after verifying that. Reads ahead, past the cache.
    void copyStored(SSTableReader reader, long offset, int fileLength, ByteWriter out) {
        beginRead(reader, offset, fileLength);
        load(reader, offset, fileLength, true);
        verifyChecksum(reader, offset, fileLength - SSTableFormat.BLOCK_TRAILER_BYTES);
        out.writeBytes(raw, rawAt, fileLength - Integer.BYTES);
    }

    private void verifyChecksum(SSTableReader reader, long offset, int payload) {
        offsetBuffer.putLong(0, offset);
        crc.reset();
        crc.update(raw, rawAt, payload + Integer.BYTES + 1);
        crc.update(offsetBytes, 0, Long.BYTES);
        int expected = ByteWriter.getInt(raw, rawAt + payload + Integer.BYTES + 1);
        if ((int) crc.getValue() != expected) {
            throw CorruptSSTableException.checksum(
                    reader.path(), offset, (int) crc.getValue(), expected);
        }
    }

    /// Checks the block that lies in `raw`, and decompresses it.
    ///
    /// @param isScan whether more blocks follow, which reuse the buffers
    private void unpack(
            SSTableReader reader, long offset, int fileLength, boolean fresh, boolean isScan) {
        int start = rawAt;
        int payload = fileLength - SSTableFormat.BLOCK_TRAILER_BYTES;
        int trailerAt = start + payload;
        verifyChecksum(reader, offset, payload);
        int rawLength = ByteWriter.getInt(raw, trailerAt);
        int codec = raw[trailerAt + Integer.BYTES];
        if (rawLength < 0 || rawLength > BlockDecompressor.rawLengthMax(codec, payload)) {
            throw new CorruptSSTableException(
                    reader.path(),
                    offset,
                    "%s bytes before compression, %s after, codec %s"
                            .formatted(rawLength, payload, codec));
        }
        reader.blockListener.accept(rawLength);
        announce(reader, rawLength);
        boolean isStoredPlain = codec == BlockFormat.CODEC_NONE && rawLength == payload;
        boolean hasOwnArray = fileLength > ReadBuffer.BYTES_KEPT_MAX && raw.length == fileLength;
        if (isStoredPlain && hasOwnArray && !fresh && !isScan) {
            scratch = raw;
            single.trim();
            bytes = scratch;
        } else {
            byte[] target = target(rawLength, fresh);
            ZstdDictionary dictionary = reader.dictionary();
            int got =
                    BlockDecompressor.decompress(
                            codec, dictionary, raw, start, payload, target, 0, rawLength);
            if (got != rawLength) {
                throw reader.corruption(
                        offset, BlockDecompressor.failure(codec, dictionary, got, rawLength));
            }
            bytes = target;
        }
        length = rawLength;
        this.start = 0;
        if (raw.length > READ_AHEAD_BYTES && windowReader == null) {
            raw = NOTHING; // another cursor may replace the shared buffer
        }
    }

    private byte[] target(int rawLength, boolean fresh) {
        if (fresh) {
            return new byte[rawLength];
        }
        if (scratch.length < rawLength) {
            scratch =
                    new byte[rawLength > READ_AHEAD_BYTES ? rawLength : rawLength + rawLength / 4];
        }
        return scratch;
    }

    /// Has these bytes of the file lie in `raw` from `rawAt` on.
    private void load(SSTableReader reader, long offset, int fileLength, boolean readAhead) {
        long end = offset + fileLength;
        if (readAhead && windowReader == reader && offset >= windowStart && end <= windowEnd) {
            rawAt = (int) (offset - windowStart);
            lastEnd = end;
            return;
        }
        boolean sequential = lastReader == reader && offset - lastEnd >= 0;
        sequential &= offset - lastEnd < READ_AHEAD_BYTES;
        lastReader = null; // nothing is known until the read is done
        if (readAhead && sequential && readAheadBytes > fileLength) {
            int wanted = (int) Math.min(readAheadBytes, reader.fileBytes() - offset);
            windowReader = null;
            if (window.capacity() < wanted) {
                window = ByteBuffer.allocate(readAheadBytes);
            }
            read(reader, offset, window.clear().limit(wanted), fileLength);
            windowReader = reader;
            windowStart = offset;
            windowEnd = offset + window.position();
            raw = window.array();
        } else {
            reader.blockListener.accept(fileLength);
            announce(reader, fileLength);
            read(reader, offset, single.room(fileLength), fileLength);
            windowReader = null; // its bytes are no longer the current ones
            raw = single.array();
        }
        rawAt = 0;
        lastReader = reader;
        lastEnd = end;
    }

    /// Fills the buffer, but stops at damage that lies after the `needed` bytes.
    private static void read(SSTableReader reader, long offset, ByteBuffer target, int needed) {
        int wanted = target.remaining();
        try {
            while (target.hasRemaining()) {
                int got = reader.file().read(target, offset + target.position());
                if (got < 0) {
                    throw new CorruptSSTableException(
                            reader.path(), offset, "file ends here", target.position(), wanted);
                }
            }
        } catch (CorruptFileException e) {
            if (target.position() < needed) {
                throw e.inSSTable(offset);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "%s: reading %s bytes at %s: %s"
                            .formatted(reader.path(), wanted, offset, e.getMessage()),
                    e);
        }
    }
}
