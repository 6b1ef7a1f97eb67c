package io.helenus.tools.lib.cassandra;

import java.io.Closeable;
import java.io.IOException;

/// The content of a file, one verified and decompressed chunk at a time.
interface ChunkSource extends Closeable {
    /// Reads the next chunk to the start of [#array].
    ///
    /// @return its length, which may be 0; -1 at the end of the file
    int next() throws IOException;

    byte[] array();
}
