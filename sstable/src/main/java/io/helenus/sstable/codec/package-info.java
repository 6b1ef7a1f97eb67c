/// Byte-level algorithms of the stored formats: CRC32C, the Bloom filter, Snappy's raw format, Zstandard dictionaries, and the loader of
/// Zstandard's native library. Called on any thread that reads or writes files.
@NullMarked
package io.helenus.sstable.codec;

import org.jspecify.annotations.NullMarked;
