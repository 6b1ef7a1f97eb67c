/// Support for block compression: an implementation of Snappy's raw format, and the loader of Zstandard's native
/// library. Called on any thread that reads or writes compressed blocks.
@NullMarked
package io.helenus.sstable.codec;

import org.jspecify.annotations.NullMarked;
