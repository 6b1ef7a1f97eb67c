package io.helenus.test.simulation.machine.disk;

import io.helenus.engine.storage.metadatalog.MetadataFiles;
import io.helenus.engine.storage.metadatalog.NioMetadataFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/// The product's metadata directory, except that it writes through a channel: `RandomAccessFile` bypasses providers.
public final class ChannelMetadataFiles implements MetadataFiles {
    private final Path directory;
    private final MetadataFiles files;

    public ChannelMetadataFiles(Path directory) throws IOException {
        this.directory = directory;
        files = new NioMetadataFiles(directory);
    }

    @Override
    public MetadataFile open(String name) throws IOException {
        FileChannel channel =
                FileChannel.open(
                        directory.resolve(name),
                        StandardOpenOption.CREATE,
                        StandardOpenOption.WRITE);
        return new MetadataFile() {
            @Override
            public void write(ByteBuffer bytes, long at) throws IOException {
                channel.write(bytes, at);
            }

            @Override
            public void truncate(long size) throws IOException {
                channel.truncate(size);
            }

            @Override
            public void force() throws IOException {
                channel.force(true);
            }

            @Override
            public void close() throws IOException {
                channel.close();
            }
        };
    }

    @Override
    public boolean exists(String name) {
        return files.exists(name);
    }

    @Override
    public byte[] read(String name) throws IOException {
        return files.read(name);
    }

    @Override
    public void rename(String from, String to) throws IOException {
        files.rename(from, to);
    }

    @Override
    public void delete(String name) throws IOException {
        files.delete(name);
    }

    @Override
    public void forceDirectory() throws IOException {
        files.forceDirectory();
    }

    @Override
    public String describe(String name) {
        return files.describe(name);
    }
}
