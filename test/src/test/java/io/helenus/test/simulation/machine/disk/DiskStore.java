package io.helenus.test.simulation.machine.disk;

import java.nio.file.FileStore;
import java.nio.file.attribute.FileAttributeView;
import java.nio.file.attribute.FileStoreAttributeView;
import org.jspecify.annotations.Nullable;

/// The free space and the identity of a disk.
final class DiskStore extends FileStore {
    static final long BYTES = 1L << 40;

    private final @Nullable Disk disk;

    /// @param disk null for the file system that has the mount points
    DiskStore(@Nullable Disk disk) {
        this.disk = disk;
    }

    @Override
    public String name() {
        return (disk == null ? Disk.MOUNTS : disk.path).toString();
    }

    @Override
    public String type() {
        return "simulated";
    }

    @Override
    public boolean isReadOnly() {
        return false;
    }

    @Override
    public long getTotalSpace() {
        return BYTES;
    }

    @Override
    public long getUsableSpace() {
        return disk == null ? BYTES : disk.usableBytes();
    }

    @Override
    public long getUnallocatedSpace() {
        return getUsableSpace();
    }

    @Override
    public boolean supportsFileAttributeView(Class<? extends FileAttributeView> type) {
        return false;
    }

    @Override
    public boolean supportsFileAttributeView(String name) {
        return false;
    }

    @Override
    public <V extends FileStoreAttributeView> @Nullable V getFileStoreAttributeView(Class<V> type) {
        return null;
    }

    @Override
    public Object getAttribute(String attribute) {
        throw new UnsupportedOperationException(attribute);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof DiskStore store && store.name().equals(name());
    }

    @Override
    public int hashCode() {
        return name().hashCode();
    }
}
