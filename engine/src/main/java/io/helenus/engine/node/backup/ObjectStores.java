package io.helenus.engine.node.backup;

import io.helenus.engine.objectstore.DirectoryStore;
import io.helenus.engine.objectstore.ObjectStore;
import io.helenus.engine.objectstore.RetryPolicy;
import io.helenus.engine.objectstore.StoreLocation;
import java.util.concurrent.ThreadLocalRandom;

/// Opens object stores with this machine's clock and environment, for nodes and tools.
public final class ObjectStores {
    private ObjectStores() {}

    /// Does no I/O, so a store that is down or lacks credentials fails its requests and not a node's start.
    public static ObjectStore open(StoreLocation location, RetryPolicy retries) {
        return switch (location) {
            case StoreLocation.Directory directory ->
                    new DirectoryStore(directory, () -> ThreadLocalRandom.current().nextLong());
            case StoreLocation.Bucket _ ->
                    throw new IllegalArgumentException("S3 is not supported");
        };
    }
}
