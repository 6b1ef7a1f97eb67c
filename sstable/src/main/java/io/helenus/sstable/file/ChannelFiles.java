package io.helenus.sstable.file;

import io.helenus.sstable.os.DirectIo;
import io.helenus.sstable.os.WriteBehind;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// SSTables on a file system, through `FileChannel`. Stateless.
public final class ChannelFiles implements SSTableFiles {
    /// Long reads of large files come from compaction, repair, streaming, backups and scans. They would
    /// push hot data out of the page cache.
    static final int BULK_READ_BYTES_MIN = 32 << 10;

    static final int BULK_FILE_BYTES_MIN = 16 << 20;

    @Override
    public BlockFile create(Path path) throws IOException {
        return create(path, new FileAttribute<?>[0]);
    }

    /// @param attributes of the new file, such as its mode
    public BlockFile create(Path path, FileAttribute<?>[] attributes) throws IOException {
        var options = Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        return new ChannelFile(path, FileChannel.open(path, options, attributes), false);
    }

    @Override
    public BlockFile open(Path path) throws IOException {
        return new ChannelFile(path, FileChannel.open(path, StandardOpenOption.READ), true);
    }

    /// Opens an existing file for reading, and for writing at its end.
    public BlockFile openToAppend(Path path) throws IOException {
        FileChannel channel =
                FileChannel.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE);
        try {
            channel.position(channel.size());
        } catch (IOException e) {
            channel.close();
            throw e;
        }
        return new ChannelFile(path, channel, false);
    }

    /// The bytes of a file that are in the operating system's page cache; 0 if it does not tell.
    public long cachedBytes(Path path) {
        return PageCache.cachedBytes(path);
    }

    /// An interrupted thread closes a `FileChannel` for everyone. A file that is read therefore opens
    /// its channel again: only the interrupted thread gets an exception.
    private static final class ChannelFile implements BlockFile {
        private static final int REOPENS_MAX = 100;

        /// A smaller file is not worth a second descriptor, which a node with many tables may run out of: one blocking
        /// read puts it in the block cache.
        private static final int SMALL_FILE_BYTES = 16 << 10;

        private final Path path;
        private final boolean reopens;
        private volatile FileChannel channel;
        private volatile boolean closed;
        private boolean sparesPageCache;
        private @Nullable WriteBehind behind;
        private @Nullable FileChannel direct;
        private boolean hasTriedDirect;
        private volatile boolean readsUncached = true;

        /// Of a file that is read. Nobody reads it when it is closed: whoever reads has it pinned.
        private final int descriptor;

        ChannelFile(Path path, FileChannel channel, boolean reopens) throws IOException {
            this.path = path;
            this.channel = channel;
            this.reopens = reopens;
            try {
                descriptor =
                        reopens && channel.size() > SMALL_FILE_BYTES
                                ? PageCache.open(path)
                                : PageCache.NO_FILE;
            } catch (IOException e) {
                channel.close();
                throw e;
            }
        }

        @Override
        public Path path() {
            return path;
        }

        @Override
        public int read(ByteBuffer target, long position) throws IOException {
            int start = target.position();
            for (int attempt = 0; ; attempt++) {
                try {
                    if (readsUncached
                            && target.remaining() >= BULK_READ_BYTES_MIN
                            && channel.size() >= BULK_FILE_BYTES_MIN) {
                        int got = PageCache.readUncached(descriptor, target, position);
                        if (got > 0 && !closed) {
                            return got;
                        }
                        readsUncached = got >= 0;
                        target.position(start);
                    }
                    return channel.read(target, position);
                } catch (ClosedByInterruptException e) {
                    InterruptedIOException interrupted =
                            new InterruptedIOException(
                                    "%s: interrupted while reading at %s"
                                            .formatted(path, position));
                    interrupted.initCause(e);
                    throw interrupted;
                } catch (ClosedChannelException e) {
                    if (closed || !reopens || attempt == REOPENS_MAX) {
                        throw e;
                    }
                    target.position(start);
                    reopen();
                }
            }
        }

        @Override
        public boolean readNow(ReadBuffer target, int bytes, long position) {
            return descriptor != PageCache.NO_FILE
                    && !closed
                    && target.readNow(descriptor, bytes, position);
        }

        private synchronized void reopen() throws IOException {
            if (!channel.isOpen() && !closed) {
                channel = FileChannel.open(path, StandardOpenOption.READ);
            }
        }

        @Override
        public void write(ByteBuffer source) throws IOException {
            append(source, source.remaining());
        }

        @Override
        public void writeUncached(ByteBuffer source) throws IOException {
            int bytes = source.remaining();
            if (!hasTriedDirect) {
                hasTriedDirect = true;
                direct = DirectIo.open(path, StandardOpenOption.WRITE);
            }
            if (direct != null) {
                long position = channel.position();
                channel.position(position + direct.write(source, position));
            }
            append(source, bytes); // the rest of a short write may not be aligned
        }

        /// @param bytes by which the file will have grown, with those that were written directly
        private void append(ByteBuffer source, int bytes) throws IOException {
            while (source.hasRemaining()) {
                channel.write(source);
            }
            if (behind != null) {
                behind.appended(bytes);
            }
        }

        @Override
        public void writeBehind() {
            if (behind == null) {
                behind = new WriteBehind(path, channel);
            }
        }

        @Override
        public long size() throws IOException {
            return channel.size();
        }

        @Override
        public void force() throws IOException {
            channel.force(true);
            if (sparesPageCache && channel.size() >= BULK_FILE_BYTES_MIN) {
                PageCache.evictIfFull(path);
            }
        }

        @Override
        public void sparePageCache(boolean spares) {
            sparesPageCache = spares;
        }

        @Override
        public synchronized void close() throws IOException {
            if (!closed) {
                closed = true;
                if (behind != null) {
                    behind.close();
                }
                if (descriptor != PageCache.NO_FILE) {
                    PageCache.close(descriptor);
                }
            }
            try (FileChannel _ = direct) {
                channel.close();
            }
        }
    }
}
