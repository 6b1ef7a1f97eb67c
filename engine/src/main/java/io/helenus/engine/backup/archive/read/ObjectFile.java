package io.helenus.engine.backup.archive.read;

import io.helenus.engine.backup.objects.DamagedObjectException;
import io.helenus.engine.backup.objects.StoredObject;
import io.helenus.engine.storage.objectstore.ObjectStore;
import io.helenus.sstable.file.BlockFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.NonWritableChannelException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/// Reads an SSTable in an object store by ranges, and keeps the last few of them. One thread.
final class ObjectFile implements BlockFile {
    private static final int CHUNK_BYTES = 1 << 20;

    /// A scan alternates between the data and the index.
    private static final int CHUNKS_MAX = 8;

    private final ObjectStore store;
    private final StoredObject object;
    private final SequencedMap<Long, byte[]> chunks = new LinkedHashMap<>();

    ObjectFile(ObjectStore store, StoredObject object) {
        this.store = store;
        this.object = object;
    }

    @Override
    public Path path() {
        return Path.of(object.key());
    }

    @Override
    public int read(ByteBuffer target, long position) throws IOException {
        if (position >= object.bytes()) {
            return -1;
        }
        int offset = (int) (position % CHUNK_BYTES);
        byte[] chunk = chunk(position - offset);
        int count = Math.min(target.remaining(), chunk.length - offset);
        target.put(chunk, offset, count);
        return count;
    }

    private byte[] chunk(long start) throws IOException {
        byte[] chunk = chunks.get(start);
        if (chunk == null) {
            int length = (int) Math.min(CHUNK_BYTES, object.bytes() - start);
            chunk = store.get(object.key(), start, length);
            if (chunk.length != length) {
                throw new DamagedObjectException(store, object.key(), "it is too short");
            }
        }
        chunks.putLast(start, chunk);
        if (chunks.size() > CHUNKS_MAX) {
            chunks.pollFirstEntry();
        }
        return chunk;
    }

    @Override
    public void write(ByteBuffer source) {
        throw new NonWritableChannelException();
    }

    @Override
    public long size() {
        return object.bytes();
    }

    @Override
    public void force() {}

    @Override
    public void close() {
        chunks.clear();
    }
}
