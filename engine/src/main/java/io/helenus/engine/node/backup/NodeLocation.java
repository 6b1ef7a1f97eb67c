package io.helenus.engine.node.backup;

import io.helenus.engine.backup.objects.SSTableObjects;
import io.helenus.engine.backup.objects.SSTableUploader;
import io.helenus.engine.config.Settings;
import io.helenus.engine.encryption.EncryptedBytes;
import io.helenus.engine.encryption.EncryptionAtRest;
import io.helenus.engine.encryption.EncryptionOptions;
import io.helenus.engine.encryption.Keyring;
import io.helenus.engine.objectstore.ObjectStore;
import io.helenus.engine.objectstore.RetryPolicy;
import io.helenus.engine.objectstore.StoreLocation;
import io.helenus.engine.storage.files.StorageFiles;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// A node's access to `backup_location`, shared by backups, the archive and cold storage.
///
/// @param encryption with the node's keys; it changes nothing if the node has none
/// @param rawFiles the node's files without decryption
/// @param settings of the node, for the wiring of each user of the location
public record NodeLocation(
        SSTableObjects objects,
        SSTableUploader uploader,
        EncryptedBytes encryption,
        StorageFiles rawFiles,
        Settings settings)
        implements AutoCloseable {

    /// Does no I/O.
    ///
    /// @param files as the node uses them
    public static NodeLocation open(
            StoreLocation location,
            Settings settings,
            StorageFiles files,
            @Nullable EncryptionAtRest encryption)
            throws IOException {
        Keyring keys =
                encryption == null
                        ? Keyring.load(
                                EncryptionOptions.OFF,
                                "Supply that key in transparent_data_encryption_options")
                        : encryption.keys();
        StorageFiles rawFiles = encryption == null ? files : encryption.rawStorage();
        SSTableObjects objects = objectsIn(ObjectStores.open(location, RetryPolicy.BACKGROUND));
        return new NodeLocation(
                objects,
                new SSTableUploader(objects, rawFiles),
                new EncryptedBytes(keys, new SecureRandom()),
                rawFiles,
                settings);
    }

    /// The SSTables of a store, with this machine's clock; also for tools.
    public static SSTableObjects objectsIn(ObjectStore store) {
        return new SSTableObjects(store, System::nanoTime, NodeLocation::sleep, UUID::randomUUID);
    }

    /// A [io.helenus.engine.backup.objects.Sleeper] that an interrupt ends.
    public static void sleep(Duration time) throws InterruptedIOException {
        try {
            Thread.sleep(time);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
    }

    public ObjectStore store() {
        return objects.store();
    }

    @Override
    public void close() {
        store().close();
    }
}
