package io.helenus.test.simulation.machine.disk;

import io.helenus.test.simulation.machine.Chance;
import io.helenus.test.simulation.machine.World;
import java.nio.ByteBuffer;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// A file or a directory.
final class Inode {
    private static final int PAGE_BYTES = 4096;
    private static final int SECTOR_BYTES = 512;

    final long number;

    /// Null for a file.
    final @Nullable Map<String, Inode> entries;

    byte[] bytes = new byte[0];
    int size;
    long modified;
    private byte[] synced = new byte[0];
    private int syncedSize;
    private final BitSet dirtyPages = new BitSet();

    /// Whether a failed fsync has left pages that are clean but not on the device.
    private boolean hasLostPages;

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
            synced = Arrays.copyOf(synced, bytes.length);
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
        if (from < to) {
            dirtyPages.set(from / PAGE_BYTES, Math.ceilDiv(to, PAGE_BYTES));
        }
    }

    private byte[] copyOfPage(int page) {
        int from = page * PAGE_BYTES;
        return Arrays.copyOfRange(bytes, from, Math.min(from + PAGE_BYTES, bytes.length));
    }

    /// Begins an fsync, which the result completes. It does not cover what is written in between.
    Runnable beginSync() {
        Map<Integer, byte[]> pages = new TreeMap<>();
        dirtyPages.stream().forEach(page -> pages.put(page, copyOfPage(page)));
        int length = size;
        long version = ++syncsBegun;
        return () -> {
            if (version < lastSync) {
                return;
            }
            lastSync = version;
            syncedSize = length;
            pages.forEach((page, content) -> {
                System.arraycopy(content, 0, synced, page * PAGE_BYTES, content.length);
                dirtyPages.set(page, !Arrays.equals(content, copyOfPage(page)));
            });
        };
    }

    /// As in Linux, all dirty pages become clean, whether or not they have reached the device. They stay readable, and a
    /// later fsync writes only those that are written to again.
    void failSync(Chance chance) {
        hasLostPages |= !dirtyPages.isEmpty();
        writeBackSome(chance, chance.oneOf(0.0, 0.0, 0.5));
        // A truncation is in the journal.
        syncedSize = Math.min(syncedSize, size);
        Arrays.fill(synced, size, synced.length, (byte) 0);
    }

    /// The device gets any subset of the dirty sectors, or of the dirty pages.
    private void writeBackSome(Chance chance, double share) {
        int unit = chance.oneOf(SECTOR_BYTES, PAGE_BYTES);
        for (int page : dirtyPages.stream().toArray()) {
            int end = Math.min((page + 1) * PAGE_BYTES, bytes.length);
            for (int at = page * PAGE_BYTES; at < end; at += unit) {
                if (chance.happens(share)) {
                    System.arraycopy(bytes, at, synced, at, Math.min(unit, end - at));
                }
            }
        }
        dirtyPages.clear();
    }

    /// @param isWrittenBack whether the kernel has had the time to write the dirty pages
    void losePower(Chance chance, boolean losesAll, boolean isWrittenBack) {
        if (dirtyPages.isEmpty() && size == syncedSize && !hasLostPages) {
            return;
        }
        double kept = isWrittenBack ? 1 : losesAll ? 0 : chance.oneOf(0.0, 0.0, 0.5, 0.5, 1.0);
        writeBackSome(chance, kept);
        size = chance.happens(kept) ? size : syncedSize;
        syncedSize = size;
        Arrays.fill(synced, size, synced.length, (byte) 0);
        bytes = synced.clone();
        hasLostPages = false;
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
