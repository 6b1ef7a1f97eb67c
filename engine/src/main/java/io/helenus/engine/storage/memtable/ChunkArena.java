package io.helenus.engine.storage.memtable;

import java.util.BitSet;

/// The chunks of one memtable, which return to the pool together. The first chunks of its stripes are small, and share
/// pooled ones. Thread-safe.
final class ChunkArena {

    private final ChunkPool pool;
    private final BitSet owned = new BitSet();
    private int unpooledBytes;
    private Chunk rest = new Chunk(0);

    ChunkArena(ChunkPool pool) {
        this.pool = pool;
    }

    /// A chunk of at least `needed` and about `wanted` bytes. Both are multiples of eight up to [ChunkPool#CHUNK_BYTES].
    synchronized Chunk take(int needed, int wanted) {
        if (unpooledBytes + wanted <= pool.unpooledBytesMax) {
            unpooledBytes += wanted;
            return new Chunk(wanted);
        }
        if (rest.length < needed) {
            rest = pool.take(owned);
        }
        int length = Math.min(wanted, rest.length);
        if (rest.length - length < needed) {
            length = rest.length; // so that the budget counts what may be lost
        }
        Chunk taken = new Chunk(rest.array, rest.start, length);
        rest = new Chunk(rest.array, rest.start + length, rest.length - length);
        return taken;
    }

    /// Idempotent.
    synchronized void free() {
        if (!owned.isEmpty()) {
            pool.giveBack(owned);
            owned.clear();
            rest = new Chunk(0);
        }
    }
}
