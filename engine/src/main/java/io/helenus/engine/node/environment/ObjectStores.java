package io.helenus.engine.node.environment;

import io.helenus.engine.storage.objectstore.AwsEnvironment;
import io.helenus.engine.storage.objectstore.DirectoryStore;
import io.helenus.engine.storage.objectstore.GuardedStore;
import io.helenus.engine.storage.objectstore.LocationMarker;
import io.helenus.engine.storage.objectstore.ObjectStore;
import io.helenus.engine.storage.objectstore.RetryPolicy;
import io.helenus.engine.storage.objectstore.S3Store;
import io.helenus.engine.storage.objectstore.StoreLocation;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import java.util.function.LongSupplier;

/// Opens object stores with this machine's clock and environment, for nodes and tools.
public final class ObjectStores {
    private ObjectStores() {}

    /// Does no I/O, so a store that is down or lacks credentials fails its requests and not a node's start.
    /// A directory must already be a location: only a node makes one, of its own `backup_location`.
    public static ObjectStore open(StoreLocation location, RetryPolicy retries) {
        return open(location, retries, LocationMarker::readerGuard);
    }

    /// @param guard for a directory
    static ObjectStore open(
            StoreLocation location,
            RetryPolicy retries,
            Function<LocationMarker, GuardedStore.Guard> guard) {
        ObjectStore store = unguarded(location, retries);
        return location instanceof StoreLocation.Directory directory
                ? new GuardedStore(store, guard.apply(new LocationMarker(directory)))
                : store;
    }

    static ObjectStore unguarded(StoreLocation location, RetryPolicy retries) {
        LongSupplier random = () -> ThreadLocalRandom.current().nextLong();
        return switch (location) {
            case StoreLocation.Directory directory -> new DirectoryStore(directory, random);
            case StoreLocation.Bucket bucket ->
                    new S3Store(
                            bucket,
                            new AwsEnvironment(
                                    System.getenv(), Path.of(System.getProperty("user.home"))),
                            retries,
                            InstantSource.system(),
                            random);
        };
    }
}
