package io.helenus.engine.backup.objects;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.helenus.engine.storage.SSTable;
import io.helenus.engine.storage.files.ColdObject;
import io.helenus.engine.storage.files.StorageFiles;
import io.helenus.engine.storage.objectstore.ObjectStore;
import io.helenus.sstable.file.BlockFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.zip.CRC32C;

/// Uploads the SSTables of one node that the store does not have. It remembers the hash of each file until the
/// process ends.
public final class SSTableUploader {
    private static final int HASHES_MAX = 100_000;
    private static final int TAIL_BYTES = 4096;

    private final SSTableObjects objects;
    private final StorageFiles rawFiles;
    private final Cache<FileVersion, StoredObject> hashes =
            Caffeine.newBuilder().maximumSize(HASHES_MAX).executor(Runnable::run).build();

    /// Equal for hard links to one file. File systems reuse an identity and imports keep old modification times, so it
    /// includes the end of the file, where an SSTable has its statistics and checksums.
    private record FileVersion(Object identity, long bytes, long modifiedMillis, long tailCrc) {}

    /// What a table's manifest says about a file.
    ///
    /// @param files that decrypt it: size and checksum are those of the plain bytes
    public record Expected(StorageFiles files, long bytes, int checksum) {
        static Expected of(SSTable sstable) {
            return new Expected(
                    sstable.table().engine().files(),
                    sstable.file().bytes(),
                    sstable.file().checksum());
        }
    }

    @FunctionalInterface
    private interface ChunkConsumer {
        void accept(byte[] array, int length) throws IOException;
    }

    /// @param rawFiles the node's files without decryption
    public SSTableUploader(SSTableObjects objects, StorageFiles rawFiles) {
        this.objects = objects;
        this.rawFiles = rawFiles;
    }

    /// Creates or replaces a reference to these SSTables, then uploads those that are missing or damaged in the store.
    /// After a failure, the reference keeps what has been uploaded for the next call.
    ///
    /// @param pinned retained by the caller until this returns
    /// @return the object of each SSTable, in the same order
    /// @throws IOException also if a file does not match the checksum in its table's manifest
    public List<StoredObject> upload(
            String reference, List<SSTable> pinned, TransferListener listener) throws IOException {
        List<StoredObject> wanted = new ArrayList<>();
        for (SSTable sstable : pinned) {
            wanted.add(identify(sstable, listener));
        }
        objects.reference(reference, wanted);
        Set<String> damaged = objects.markedDamaged();
        for (int i = 0; i < wanted.size(); i++) {
            StoredObject object = wanted.get(i);
            upload(object, pinned.get(i).path(), damaged.contains(object.sha256()), listener);
        }
        return wanted;
    }

    /// The object that has the bytes of a pinned SSTable, whether or not it is uploaded.
    ///
    /// @throws IOException also if the file does not match the checksum in its table's manifest
    public StoredObject identify(SSTable sstable, TransferListener listener) throws IOException {
        return identify(sstable.path(), Expected.of(sstable), listener);
    }

    /// Uploads an [identified][#identify] file, unless the store has it intact. The caller has
    /// [referenced][SSTableObjects#reference] the object.
    public void upload(StoredObject object, Path file, TransferListener listener)
            throws IOException {
        upload(object, file, objects.markedDamaged().contains(object.sha256()), listener);
    }

    private void upload(
            StoredObject object, Path path, boolean isDamaged, TransferListener listener)
            throws IOException {
        ObjectStore store = objects.store();
        if (!isDamaged
                && store.find(object.key()).filter(it -> it.size() == object.bytes()).isPresent()) {
            store.extendRetention(object.key());
            listener.reused(object.bytes());
            return;
        }
        try (BlockFile file = rawFiles.open(path)) {
            store.put(object.key(), new CheckedContent(file, object, listener), object.bytes());
        }
        if (isDamaged) {
            objects.unmarkDamaged(object);
        }
    }

    /// Like [#identify(SSTable, TransferListener)], for a file such as a hard link.
    public StoredObject identify(Path path, Expected expected, TransferListener listener)
            throws IOException {
        ColdObject cold = rawFiles.coldObject(path);
        if (cold != null) {
            return new StoredObject(cold.sha256(), cold.bytes());
        }
        FileVersion version = version(path);
        StoredObject known = hashes.getIfPresent(version);
        if (known != null) {
            return known;
        }
        ContentHash hash = new ContentHash();
        CRC32C crc = new CRC32C();
        read(
                rawFiles,
                path,
                0,
                (array, length) -> {
                    hash.update(array, 0, length);
                    crc.update(array, 0, length);
                    listener.hashed(length);
                });
        StoredObject object = hash.finish();
        boolean isEncrypted = object.bytes() != expected.bytes();
        requireChecksum(
                path, expected, isEncrypted ? crc(expected.files(), path, 0) : crc.getValue());
        hashes.put(version, object);
        return object;
    }

    private static void requireChecksum(Path path, Expected expected, long crc) throws IOException {
        if ((int) crc != expected.checksum()) {
            throw new IOException(
                    "%s is corrupt: it does not match its checksum; run 'nodetool verify'"
                            .formatted(path));
        }
    }

    private FileVersion version(Path path) throws IOException {
        long bytes = rawFiles.storedBytes(path);
        return new FileVersion(
                rawFiles.identity(path),
                bytes,
                rawFiles.lastModifiedMillis(path),
                crc(rawFiles, path, Math.max(0, bytes - TAIL_BYTES)));
    }

    private static long crc(StorageFiles files, Path path, long from) throws IOException {
        CRC32C crc = new CRC32C();
        read(files, path, from, (array, length) -> crc.update(array, 0, length));
        return crc.getValue();
    }

    private static void read(StorageFiles files, Path path, long from, ChunkConsumer consumer)
            throws IOException {
        try (BlockFile file = files.open(path)) {
            ByteBuffer buffer =
                    ByteBuffer.allocate(
                            Math.clamp(file.size() - from, 1, SSTableObjects.BUFFER_BYTES));
            for (long at = from; file.read(buffer.clear(), at) >= 0; at += buffer.position()) {
                consumer.accept(buffer.array(), buffer.position());
            }
        }
    }

    /// Withholds the last bytes of a file whose hash has changed, so that no object gets a wrong name.
    private static final class CheckedContent extends InputStream {
        private final BlockFile file;
        private final StoredObject expected;
        private final TransferListener listener;
        private final ContentHash hash = new ContentHash();

        CheckedContent(BlockFile file, StoredObject expected, TransferListener listener) {
            this.file = file;
            this.expected = expected;
            this.listener = listener;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return readNBytes(one, 0, 1) == 0 ? -1 : one[0] & 0xFF;
        }

        @Override
        public int read(byte[] into, int offset, int length) throws IOException {
            long left = expected.bytes() - hash.bytes();
            if (left == 0) {
                return -1;
            }
            int wanted = (int) Math.min(left, Math.min(length, SSTableObjects.BUFFER_BYTES));
            int count = file.read(ByteBuffer.wrap(into, offset, wanted).slice(), hash.bytes());
            if (count > 0) {
                hash.update(into, offset, count);
                listener.transferred(count);
            }
            if (count < 0 || count == left && !hash.finish().equals(expected)) {
                throw new IOException(
                        "%s no longer matches its hash: a key rotation has rewritten it, or it is corrupt"
                                .formatted(file.path()));
            }
            return count;
        }
    }
}
