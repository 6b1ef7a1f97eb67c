package io.helenus.engine.backup.cold.files;

import io.helenus.engine.storage.files.ReadOnlyFile;
import io.helenus.engine.util.budget.Charge;
import io.helenus.engine.util.metrics.Delay;
import io.helenus.sstable.file.BlockFile;
import io.helenus.sstable.file.ReadBuffer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/// The stored bytes of a cold SSTable, from its stub and its object. Any number of threads.
final class ColdFile implements ReadOnlyFile {

    private final BlockFile local;
    private final Stub stub;
    private final ChunkSource source;
    private final Consumer<ColdFile> onClose;
    private final AtomicBoolean closed = new AtomicBoolean();

    /// The chunk that was read last, and how many chunks have been read in order up to it. Threads may overwrite each
    /// other's values, which only changes the read-ahead.
    private volatile int lastChunk = Integer.MIN_VALUE;

    private volatile int sequence;

    ColdFile(BlockFile local, Stub stub, ChunkSource source, Consumer<ColdFile> onClose) {
        this.local = local;
        this.stub = stub;
        this.source = source;
        this.onClose = onClose;
    }

    Stub stub() {
        return stub;
    }

    @Override
    public int read(ByteBuffer target, long offset) throws IOException {
        if (offset >= size()) {
            return -1;
        }
        int extent = stub.extentAt(offset);
        return extent < 0 ? readChunk(target, offset) : readExtent(extent, target, offset);
    }

    private int readExtent(int extent, ByteBuffer target, long offset) throws IOException {
        int limit = target.limit();
        int wanted = (int) Math.min(target.remaining(), stub.remaining(extent, offset));
        try {
            return local.read(
                    target.limit(target.position() + wanted), stub.position(extent, offset));
        } finally {
            target.limit(limit);
        }
    }

    private int readChunk(ByteBuffer target, long offset) {
        int chunk = stub.chunkAt(offset);
        byte[] content;
        try (var _ = Charge.waitForRemote(Delay.DISK)) {
            boolean isNext = chunk == lastChunk + 1;
            int inOrder = countInOrder(chunk);
            if (isNext
                    && inOrder >= ChunkFetcher.RUN_CHUNKS
                    && chunk % ChunkFetcher.RUN_CHUNKS == 0) {
                source.prefetch(stub, chunk, 2 * inOrder);
            }
            content = source.chunk(stub, chunk, Math.clamp(inOrder, 1, ChunkFetcher.RUN_CHUNKS));
        } catch (IOException e) {
            throw ChunkSource.failure(path(), e);
        }
        int from = (int) (offset - stub.chunkStart(chunk));
        int count = Math.min(target.remaining(), content.length - from);
        target.put(content, from, count);
        return count;
    }

    /// A block that crosses into the next chunk is not yet a scan, so read-ahead starts at the third chunk.
    private int countInOrder(int chunk) {
        int last = lastChunk;
        int inOrder = sequence;
        // The next page of a scan may read the last block again.
        if (chunk != last && (chunk != last - 1 || inOrder < ChunkFetcher.RUN_CHUNKS)) {
            inOrder = chunk == last + 1 ? Math.min(inOrder + 1, ChunkFetcher.AHEAD_CHUNKS_MAX) : 0;
            sequence = inOrder;
            lastChunk = chunk;
        }
        return inOrder;
    }

    @Override
    public boolean readNow(ReadBuffer target, int bytes, long offset) {
        int extent = stub.extentAt(offset);
        return extent >= 0
                && stub.remaining(extent, offset) >= bytes
                && local.readNow(target, bytes, stub.position(extent, offset));
    }

    @Override
    public Path path() {
        return local.path();
    }

    @Override
    public long size() {
        return stub.object().bytes();
    }

    @Override
    public void force() throws IOException {
        local.force();
    }

    @Override
    public void close() throws IOException {
        if (closed.compareAndSet(false, true)) {
            onClose.accept(this);
            local.close();
        }
    }
}
