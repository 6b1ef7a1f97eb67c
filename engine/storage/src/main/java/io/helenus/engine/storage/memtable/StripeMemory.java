package io.helenus.engine.storage.memtable;

import io.helenus.sstable.cache.CpuCache;
import io.helenus.sstable.cache.SlabSize;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.RowKeys;
import java.lang.invoke.VarHandle;
import java.util.Arrays;
import java.util.BitSet;

/// The memory of one stripe, which stores partitions and entries as records instead of objects. The collector sees only
/// a few large arrays without references, whatever the number of rows.
///
/// **Words** are 32-bit links that change while readers are active, so they are read with acquire and written with
/// release semantics. They are aligned, which makes their accesses atomic.
/// A record of words is addressed by the index of its first word.
///
/// | record    | word | meaning                                                             |
/// |-----------|------|---------------------------------------------------------------------|
/// | partition | 0, 1 | token as in the row key                                             |
/// |           | 2    | next partition of its slot                                          |
/// |           | 3    | block of its prefix: token, length, partition key                   |
/// |           | 4    | rows: 0 none, 1 the entry that follows in 6, else a list's record   |
/// |           | 5    | range deletions: their number in the stripe, 0 none                 |
/// |           | 6, 7 | its only entry                                                      |
/// | entry     | 0    | block of its position: u32 length, bytes                            |
/// |           | 1    | block of its newest version                                         |
///
/// [RowList] describes the records of lists. **Blocks** are bytes that are immutable from their publication until they
/// are freed. A block is addressed by its offset in units of eight bytes. The block of a version is:
///
/// | field    | type | meaning                                                                  |
/// |----------|------|--------------------------------------------------------------------------|
/// | sequence | i64  | of the mutation that made it                                             |
/// | older    | u32  | block of the version that it superseded; 0 if none, or nobody needs it   |
/// | length   | i32  | of the value; the top bit marks an overlay ([EntryUpdate])               |
/// | value    | n    | an entry, see [io.helenus.sstable.model]                                 |
/// | base     | u32  | only in an overlay: block of the version that has the rest of the row    |
///
/// Words and blocks are stored in chunks that double in size up to the chunk size of the [ChunkPool], so a stripe with
/// few rows is small. A block larger than half of such a chunk gets its own chunk. Freed versions are reused by size.
/// Address 0 is null.
///
/// Only the stripe's holder allocates and writes. A reader that follows only published addresses, and those reachable
/// from them, always finds their chunks in place.
final class StripeMemory {
    static final int PARTITION_WORDS = 8;
    static final int ROWS_ONE = 1;
    static final int VERSION_HEADER_BYTES = 16;

    private static final int NEXT = 2;
    private static final int PREFIX = 3;
    private static final int ROWS = 4;
    private static final int DELETIONS = 5;
    private static final int ONLY_ENTRY = 6;

    private static final int OLDER = 8;
    private static final int LENGTH = 12;
    private static final int OVERLAY = Integer.MIN_VALUE;

    private static final int UNIT_BITS = 3;
    private static final int WORD_BITS = 14;
    private static final int WORD_MASK = (1 << WORD_BITS) - 1;
    private static final int BLOCK_BITS = 16 - UNIT_BITS;
    private static final int BLOCK_MASK = (1 << BLOCK_BITS) - 1;
    private static final int CHUNK_BYTES_FIRST = 256;

    /// The largest size class of which two fit a chunk.
    private static final int BLOCK_BYTES_MAX = ChunkPool.CHUNK_BYTES / 2 & -1024;

    // Sizes of versions that are kept for reuse: by 8 bytes up to 1 KiB, then 16 for each doubling.
    private static final int SMALL_BITS = 10;
    private static final int SMALL_BYTES_MAX = 1 << SMALL_BITS;
    private static final int SMALL_CLASSES = SMALL_BYTES_MAX >> 3;
    private static final int STEP_BITS = 4;
    private static final int CLASSES = sizeClass(BLOCK_BYTES_MAX) + 1;

    /// More would not stay in the CPU's caches until it is used.
    private static final int PREFETCH_BYTES_MAX = 8 << 20;

    private final ChunkArena arena;

    // By chunk number. Arrays instead of objects save a dependent load for each access.
    private byte[][] arrays = new byte[4][];
    private int[] starts = new int[4];

    // The holder's. The cursors are addresses.
    private int[] lengths = new int[4];
    private int chunks;
    private int wordChunks;
    private int wordCursor;
    private int wordsLeft;
    private final BitSet holdsWords = new BitSet();
    private int blockChunks;
    private int blockCursor;
    private int bytesLeft;
    private int[] freeVersions = {};
    private int[] freeIndexes = {};
    private int freeIndexCount;
    private long bytes;

    StripeMemory(ChunkArena arena) {
        this.arena = arena;
        int _ = newWords(PARTITION_WORDS); // 0 is no address, 1 is ROWS_ONE
    }

    /// Of all chunks.
    long bytes() {
        return bytes;
    }

    /// Makes any later access fail.
    void free() {
        arrays = new byte[0][];
    }

    boolean isPrefetchable() {
        return bytes <= PREFETCH_BYTES_MAX;
    }

    /// Loads all records and blocks into the CPU's caches. They lie in the order of their writes, so a walk in key order
    /// would wait for memory several times per row; reading them in sequence costs far less. For a stripe at rest.
    void prefetch() {
        if (!isPrefetchable()) {
            return;
        }
        CpuCache cpu = new CpuCache();
        for (int i = 0; i < chunks; i++) {
            // A longer chunk holds one value, which the flush reads in sequence anyway.
            cpu.prefetch(
                    arrays[i], starts[i], starts[i] + Math.min(lengths[i], ChunkPool.CHUNK_BYTES));
        }
    }

    /// The same for the records alone. For the holder, or a stripe at rest.
    void prefetchWords() {
        if ((long) wordChunks * ChunkPool.CHUNK_BYTES > PREFETCH_BYTES_MAX) {
            return;
        }
        CpuCache cpu = new CpuCache();
        for (int i = holdsWords.nextSetBit(0); i >= 0; i = holdsWords.nextSetBit(i + 1)) {
            cpu.prefetch(arrays[i], starts[i], starts[i] + lengths[i]);
        }
    }

    /// Loads a partition's key and, if it has only one entry, the beginning of its newest version. Any thread.
    void prefetchContent(int partition, CpuCache cpu) {
        int prefix = word(partition + PREFIX);
        cpu.prefetch(chunk(prefix), offset(prefix), offset(prefix) + CpuCache.LINE_BYTES);
        if (rows(partition) == ROWS_ONE) {
            int version = head(onlyEntry(partition));
            cpu.prefetch(
                    chunk(version), offset(version), offset(version) + 2 * CpuCache.LINE_BYTES + 1);
        }
    }

    // ---- Words

    int word(int index) {
        return Blocks.getInt(arrays[index >>> WORD_BITS], wordOffset(index));
    }

    int wordAcquire(int index) {
        int value = word(index);
        VarHandle.acquireFence();
        return value;
    }

    void setWord(int index, int value) {
        Blocks.setInt(arrays[index >>> WORD_BITS], wordOffset(index), value);
    }

    void setWordRelease(int index, int value) {
        VarHandle.releaseFence();
        setWord(index, value);
    }

    private int wordOffset(int index) {
        return starts[index >>> WORD_BITS] + (index & WORD_MASK) * Integer.BYTES;
    }

    /// A record with undefined content.
    int newWords(int count) {
        if (count > wordsLeft) {
            int chunk = takeChunk(rounded(count * Integer.BYTES), wordChunks++);
            holdsWords.set(chunk);
            wordCursor = chunk << WORD_BITS;
            wordsLeft = lengths[chunk] / Integer.BYTES;
        }
        wordsLeft -= count;
        wordCursor += count;
        return wordCursor - count;
    }

    int newZeroWords(int count) {
        int index = newWords(count);
        int start = wordOffset(index);
        Arrays.fill(arrays[index >>> WORD_BITS], start, start + count * Integer.BYTES, (byte) 0);
        return index;
    }

    // ---- Chunks

    private int takeChunk(int needed, int predecessors) {
        int doubled = CHUNK_BYTES_FIRST << Math.min(predecessors, 8);
        return addChunk(arena.take(needed, Math.clamp(doubled, needed, ChunkPool.CHUNK_BYTES)));
    }

    private int addChunk(Chunk chunk) {
        if (chunks == arrays.length) {
            growTables();
        }
        int number = freeIndexCount > 0 ? freeIndexes[--freeIndexCount] : chunks++;
        arrays[number] = chunk.array;
        starts[number] = chunk.start;
        lengths[number] = chunk.length;
        bytes += SlabSize.footprint(chunk.length);
        return number;
    }

    private void growTables() {
        if (chunks == 1 << Integer.SIZE - WORD_BITS) {
            throw new IllegalStateException("A memtable stripe has reached its chunk limit");
        }
        byte[][] moreArrays = Arrays.copyOf(arrays, 2 * chunks);
        int[] moreStarts = Arrays.copyOf(starts, 2 * chunks);
        // Readers of older chunks may use the copies at once. They need no fence: the load of an
        // element depends on that of the table, which is how HotSpot orders final fields too.
        VarHandle.releaseFence();
        arrays = moreArrays;
        starts = moreStarts;
        lengths = Arrays.copyOf(lengths, 2 * chunks);
    }

    private static int rounded(int size) {
        return size + (1 << UNIT_BITS) - 1 & -(1 << UNIT_BITS);
    }

    // ---- Blocks

    byte[] chunk(int block) {
        return arrays[block >>> BLOCK_BITS];
    }

    int offset(int block) {
        return starts[block >>> BLOCK_BITS] + ((block & BLOCK_MASK) << UNIT_BITS);
    }

    private int newBlock(int size) {
        int rounded = rounded(size);
        if (rounded > BLOCK_BYTES_MAX) {
            return addChunk(new Chunk(rounded)) << BLOCK_BITS;
        }
        if (rounded > bytesLeft) {
            int chunk = takeChunk(rounded, blockChunks++);
            blockCursor = chunk << BLOCK_BITS;
            bytesLeft = lengths[chunk];
        }
        int block = blockCursor;
        blockCursor += rounded >>> UNIT_BITS;
        bytesLeft -= rounded;
        return block;
    }

    /// A block with a length and so many bytes, as that of a position.
    int newBytes(byte[] from, int length) {
        int block = newBlock(Integer.BYTES + length);
        byte[] chunk = chunk(block);
        int at = offset(block);
        Blocks.setInt(chunk, at, length);
        System.arraycopy(from, 0, chunk, at + Integer.BYTES, length);
        return block;
    }

    int bytesOffset(int block) {
        return offset(block) + Integer.BYTES;
    }

    int bytesLength(int block) {
        return Blocks.getInt(chunk(block), offset(block));
    }

    int compareBytes(int block, byte[] other, int offset, int length) {
        int start = bytesOffset(block);
        int end = start + bytesLength(block);
        return Arrays.compareUnsigned(chunk(block), start, end, other, offset, offset + length);
    }

    // ---- Partitions

    /// A partition without rows and deletions.
    int newPartition(byte[] key, int offset, int length, int next) {
        int block = newBlock(length);
        System.arraycopy(key, offset, chunk(block), offset(block), length);
        long token = ByteWriter.getLong(key, offset);
        int partition = newWords(PARTITION_WORDS);
        Blocks.setLong(arrays[partition >>> WORD_BITS], wordOffset(partition), token);
        setWord(partition + NEXT, next);
        setWord(partition + PREFIX, block);
        setWord(partition + ROWS, 0);
        setWord(partition + DELETIONS, 0);
        setWord(partition + ONLY_ENTRY, 0);
        setWord(partition + ONLY_ENTRY + 1, 0);
        return partition;
    }

    long token(int partition) {
        return Blocks.getLong(arrays[partition >>> WORD_BITS], wordOffset(partition));
    }

    int next(int partition) {
        return wordAcquire(partition + NEXT);
    }

    void setNext(int partition, int next) {
        setWordRelease(partition + NEXT, next);
    }

    byte[] prefixArray(int partition) {
        return chunk(word(partition + PREFIX));
    }

    int prefixOffset(int partition) {
        return offset(word(partition + PREFIX));
    }

    int prefixLength(int partition) {
        int block = word(partition + PREFIX);
        return RowKeys.partitionLength(chunk(block), offset(block));
    }

    /// Order by prefix; `token` is that of the other one.
    int comparePartition(int partition, long token, byte[] other, int offset, int length) {
        long own = token(partition);
        if (own != token) {
            return Long.compareUnsigned(own, token);
        }
        int block = word(partition + PREFIX);
        byte[] chunk = chunk(block);
        int at = offset(block);
        return RowKeys.compare(
                chunk, at, RowKeys.partitionLength(chunk, at), other, offset, length);
    }

    /// Whether all keys of a partition come before a key of any form.
    boolean endsBefore(int partition, byte[] key, int offset, int length) {
        return startsBefore(partition, key, offset, length)
                && !isPrefixOf(partition, key, offset, length);
    }

    /// Whether a key of a partition can come before a key of any form.
    boolean startsBefore(int partition, byte[] key, int offset, int length) {
        int block = word(partition + PREFIX);
        byte[] chunk = chunk(block);
        int at = offset(block);
        return RowKeys.compare(chunk, at, RowKeys.partitionLength(chunk, at), key, offset, length)
                < 0;
    }

    boolean isPrefixOf(int partition, byte[] key, int offset, int length) {
        int block = word(partition + PREFIX);
        byte[] chunk = chunk(block);
        int at = offset(block);
        return RowKeys.startsWith(
                key, offset, length, chunk, at, RowKeys.partitionLength(chunk, at));
    }

    int rows(int partition) {
        return wordAcquire(partition + ROWS);
    }

    void setRows(int partition, int rows) {
        setWordRelease(partition + ROWS, rows);
    }

    static int onlyEntry(int partition) {
        return partition + ONLY_ENTRY;
    }

    int deletions(int partition) {
        return wordAcquire(partition + DELETIONS);
    }

    void setDeletions(int partition, int number) {
        setWordRelease(partition + DELETIONS, number);
    }

    // ---- Entries

    /// Writes a new entry, which nobody can reach yet, without a version.
    void initEntry(int entry, byte[] position, int offset, int length) {
        int block = newBlock(Integer.BYTES + length);
        byte[] chunk = chunk(block);
        int at = offset(block);
        Blocks.setInt(chunk, at, length);
        System.arraycopy(position, offset, chunk, at + Integer.BYTES, length);
        setWord(entry, block);
        setWord(entry + 1, 0);
    }

    /// Makes an entry that is not linked yet the same as another one.
    void copyEntry(int from, int to) {
        setWord(to, word(from));
        setWord(to + 1, word(from + 1));
    }

    int positionLength(int entry) {
        int block = word(entry);
        return Blocks.getInt(chunk(block), offset(block));
    }

    int comparePosition(int entry, byte[] key, int offset, int length) {
        int block = word(entry);
        byte[] chunk = chunk(block);
        int at = offset(block);
        return RowKeys.compare(
                chunk, at + Integer.BYTES, Blocks.getInt(chunk, at), key, offset, length);
    }

    int head(int entry) {
        return wordAcquire(entry + 1);
    }

    void setHead(int entry, int version) {
        setWordRelease(entry + 1, version);
    }

    // ---- Versions

    /// @param base 0 unless the value is an overlay
    int newVersion(long sequence, int older, int base, byte[] value, int offset, int length) {
        int size = versionBytes(base, length);
        // The arena cannot take a large block back, so only an entry's first version comes from it.
        int version =
                older == 0 && size > BLOCK_BYTES_MAX
                        ? addChunk(arena.takeLarge(rounded(size))) << BLOCK_BITS
                        : newVersionBlock(size);
        byte[] chunk = chunk(version);
        int at = offset(version);
        Blocks.setLong(chunk, at, sequence);
        Blocks.setInt(chunk, at + OLDER, older);
        writeValue(chunk, at, base, value, offset, length);
        return version;
    }

    private static int versionBytes(int base, int length) {
        return VERSION_HEADER_BYTES + length + (base == 0 ? 0 : Integer.BYTES);
    }

    private static void writeValue(
            byte[] chunk, int at, int base, byte[] value, int offset, int length) {
        Blocks.setInt(chunk, at + LENGTH, base == 0 ? length : length | OVERLAY);
        System.arraycopy(value, offset, chunk, at + VERSION_HEADER_BYTES, length);
        if (base != 0) {
            Blocks.setInt(chunk, at + VERSION_HEADER_BYTES + length, base);
        }
    }

    private int newVersionBlock(int size) {
        int sizeClass = sizeClass(size);
        if (sizeClass < freeVersions.length && freeVersions[sizeClass] != 0) {
            int block = freeVersions[sizeClass];
            freeVersions[sizeClass] = Blocks.getInt(chunk(block), offset(block));
            return block;
        }
        return newBlock(sizeClass >= CLASSES ? size : classBytes(size));
    }

    /// Replaces the value of a version that is not published.
    ///
    /// @return false if the new one needs another block
    boolean setValue(int version, int base, byte[] value, int offset, int length) {
        int now = sizeClass(versionBytes(base(version), valueLength(version)));
        if (now >= CLASSES || now != sizeClass(versionBytes(base, length))) {
            return false;
        }
        writeValue(chunk(version), offset(version), base, value, offset, length);
        return true;
    }

    /// Takes back a version that no reader can get to.
    void freeVersion(int version) {
        byte[] chunk = chunk(version);
        int at = offset(version);
        int sizeClass = sizeClass(versionBytes(base(version), valueLength(version)));
        if (sizeClass >= CLASSES) {
            freeOwnChunk(version >>> BLOCK_BITS);
            return;
        }
        if (freeVersions.length == 0) {
            freeVersions = new int[CLASSES];
        }
        Blocks.setInt(chunk, at, freeVersions[sizeClass]);
        freeVersions[sizeClass] = version;
    }

    private void freeOwnChunk(int index) {
        if (arrays[index].length == lengths[index]) { // else it is a part of a slab
            bytes -= SlabSize.footprint(lengths[index]);
        }
        arrays[index] = new byte[0];
        if (freeIndexCount == freeIndexes.length) {
            freeIndexes = Arrays.copyOf(freeIndexes, Math.max(8, 2 * freeIndexCount));
        }
        freeIndexes[freeIndexCount++] = index;
    }

    /// [#CLASSES] and more for what is a chunk by itself.
    private static int sizeClass(int size) {
        if (size <= SMALL_BYTES_MAX) {
            return size + 7 >> 3;
        }
        int log = Integer.SIZE - 1 - Integer.numberOfLeadingZeros(size - 1);
        return SMALL_CLASSES
                + 1
                + (log - SMALL_BITS - 1 << STEP_BITS)
                + (size - 1 >> log - STEP_BITS);
    }

    private static int classBytes(int size) {
        int step = size <= SMALL_BYTES_MAX ? 8 : Integer.highestOneBit(size - 1) >> STEP_BITS;
        return size + step - 1 & -step;
    }

    long sequence(int version) {
        return Blocks.getLong(chunk(version), offset(version));
    }

    int older(int version) {
        return Blocks.getInt(chunk(version), offset(version) + OLDER);
    }

    void setOlder(int version, int older) {
        Blocks.setInt(chunk(version), offset(version) + OLDER, older);
    }

    int valueLength(int version) {
        return Blocks.getInt(chunk(version), offset(version) + LENGTH) & ~OVERLAY;
    }

    /// The version that has the rest of an overlay's row; 0 for any other version.
    int base(int version) {
        int length = Blocks.getInt(chunk(version), offset(version) + LENGTH);
        return length >= 0
                ? 0
                : Blocks.getInt(chunk(version), valueOffset(version) + (length & ~OVERLAY));
    }

    int valueOffset(int version) {
        return offset(version) + VERSION_HEADER_BYTES;
    }

    /// The newest version that a reader at `sequence` may see, or 0.
    int versionAt(int entry, long sequence) {
        int version = head(entry);
        while (version != 0 && sequence(version) > sequence) {
            version = older(version);
        }
        return version;
    }
}
