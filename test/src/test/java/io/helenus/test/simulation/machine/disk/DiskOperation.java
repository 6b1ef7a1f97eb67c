package io.helenus.test.simulation.machine.disk;

/// The kind of a system call on a [Disk].
public enum DiskOperation {
    /// Reads attributes. As in the JDK, `Files.exists` returns false if this fails.
    STAT,
    LIST,

    /// Opens an existing file.
    OPEN,
    READ,

    /// Creates a file, a directory or a hard link.
    CREATE,

    /// A write that extends its file.
    APPEND,
    OVERWRITE,
    TRUNCATE,
    RENAME,
    DELETE,

    /// If an fsync fails, its pages stay readable, but a later one succeeds without writing them.
    SYNC;

    /// Whether it leaves both the page cache and the device unchanged.
    public boolean isReadOnly() {
        return this == STAT || this == LIST || this == OPEN || this == READ;
    }

    /// Whether it fails on a full disk.
    public boolean needsSpace() {
        return this == CREATE || this == APPEND;
    }
}
