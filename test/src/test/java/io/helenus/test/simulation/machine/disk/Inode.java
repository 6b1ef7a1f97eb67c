package io.helenus.test.simulation.machine.disk;

import io.helenus.test.simulation.machine.Chance;
import io.helenus.test.simulation.machine.World;
import java.nio.ByteBuffer;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// A file or a directory.
final class Inode {
    private static final int PAGE_BYTES = 4096;

    final long number;

    /// Null for a file.
    final @Nullable Map<String, Inode> entries;

    byte[] bytes = new byte[0];
    int size;
    long modified;
    private byte[] synced = new byte[0];
    private int syncedSize;
    private int dirtyFrom = Integer.MAX_VALUE;
    private int dirtyTo;
    private long syncsBegun;
    private long lastSync;

    Inode(long number, boolean isDirectory, long now) {
        this.number = number;
        entries = isDirectory ? new TreeMap<>() : null;
        modified = now;
    }

    void write(ByteBuffer source, int position) {
        int end = position + source.remaining();
        if (end > bytes.length) {
            bytes = Arrays.copyOf(bytes, Math.max(end, 2 * bytes.length));
        }
        source.get(bytes, position, source.remaining());
        size = Math.max(size, end);
        markDirty(position, end);
    }

    void truncate(int length) {
        if (length < size) {
            Arrays.fill(bytes, length, size, (byte) 0);
            markDirty(length, size);
            size = length;
        }
    }

    private void markDirty(int from, int to) {
        dirtyFrom = Math.min(dirtyFrom, from);
        dirtyTo = Math.max(dirtyTo, to);
    }

    /// Begins an fsync, which the result completes. It does not cover what is written in between.
    Runnable beginSync() {
        int from = Math.min(dirtyFrom, dirtyTo);
        byte[] dirty = Arrays.copyOfRange(bytes, from, dirtyTo);
        int length = size;
        long version = ++syncsBegun;
        return () -> {
            if (version < lastSync) {
                return;
            }
            lastSync = version;
            if (synced.length < bytes.length) {
                synced = Arrays.copyOf(synced, bytes.length);
            }
            System.arraycopy(dirty, 0, synced, from, dirty.length);
            syncedSize = length;
            if (dirtyFrom >= dirtyTo
                    || Arrays.equals(bytes, dirtyFrom, dirtyTo, synced, dirtyFrom, dirtyTo)) {
                dirtyFrom = Integer.MAX_VALUE;
                dirtyTo = 0;
            }
        };
    }

    void losePower(Chance chance, boolean losesAll) {
        if (dirtyFrom >= dirtyTo && size == syncedSize) {
            return;
        }
        double kept = losesAll ? 0 : chance.oneOf(0.0, 0.0, 0.5, 1.0);
        byte[] before = Arrays.copyOf(synced, bytes.length);
        for (int page = 0; page < bytes.length; page += PAGE_BYTES) {
            if (!chance.happens(kept)) {
                System.arraycopy(
                        before, page, bytes, page, Math.min(PAGE_BYTES, bytes.length - page));
            }
        }
        int length = chance.happens(kept) ? size : syncedSize;
        size = bytes.length;
        truncate(length);
        beginSync().run();
    }

    BasicFileAttributes attributes() {
        return new Snapshot(
                FileTime.from(World.instantOf(modified)), entries != null, size, number);
    }

    private record Snapshot(
            FileTime lastModifiedTime, boolean isDirectory, long size, Object fileKey)
            implements BasicFileAttributes {
        @Override
        public FileTime lastAccessTime() {
            return lastModifiedTime;
        }

        @Override
        public FileTime creationTime() {
            return lastModifiedTime;
        }

        @Override
        public boolean isRegularFile() {
            return !isDirectory;
        }

        @Override
        public boolean isSymbolicLink() {
            return false;
        }

        @Override
        public boolean isOther() {
            return false;
        }
    }
}
