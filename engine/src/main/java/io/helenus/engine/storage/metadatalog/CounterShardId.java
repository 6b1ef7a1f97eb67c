package io.helenus.engine.storage.metadatalog;

import io.helenus.engine.storage.metadatalog.MetadataFiles.MetadataFile;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// The id of the counter shards that this node adds to. A node that has lost the end of its commit log would continue a
/// shard from an old total, and supersede increments that other replicas have acknowledged. An id therefore passes to the
/// next process only through a clean shutdown. Used by the thread that starts and closes the node.
public final class CounterShardId implements Closeable {
    private static final String NAME = "counter-shard";
    private static final byte VERSION = 1;
    private static final int BYTES = 1 + 2 * Long.BYTES;

    private @Nullable MetadataFiles files;
    private UUID id = new UUID(0, 0);

    /// Takes the id that a clean shutdown has left.
    ///
    /// @param otherwise an id under which no other replica has increments that this node lacks
    public UUID claim(MetadataFiles directory, UUID otherwise) throws IOException {
        id = otherwise;
        if (directory.exists(NAME)) {
            ByteBuffer saved = ByteBuffer.wrap(directory.read(NAME));
            if (saved.remaining() == BYTES && saved.get() == VERSION) {
                id = new UUID(saved.getLong(), saved.getLong());
            }
            directory.delete(NAME);
            directory.forceDirectory();
        }
        files = directory;
        return id;
    }

    /// Call it after the commit log has been fsynced and closed. Losing the file only costs a new shard.
    @Override
    public void close() throws IOException {
        if (files != null) {
            try (MetadataFile file = files.open(NAME)) {
                file.write(
                        ByteBuffer.allocate(BYTES)
                                .put(VERSION)
                                .putLong(id.getMostSignificantBits())
                                .putLong(id.getLeastSignificantBits())
                                .flip(),
                        0);
                file.force();
            }
        }
    }
}
