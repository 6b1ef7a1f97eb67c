package io.helenus.sstable.file;

import java.io.IOException;
import java.nio.file.Path;

/// The file system that holds SSTables. The table store is responsible for publishing (rename, manifest) and deleting
/// them.
public interface SSTableFiles {

    /// Creates a file that must not exist yet, for writing.
    BlockFile create(Path path) throws IOException;

    /// Opens a file for reading.
    BlockFile open(Path path) throws IOException;
}
