/// Linux system calls that keep background I/O from delaying requests, and that the JDK does not offer. Each is only an
/// optimization: on another system, or without `--enable-native-access`, files are written and deleted in the plain way.
///
/// The file layer calls these classes on the threads of flushes, compactions and deletions. All of them may block.
///
/// | class | job |
/// |---|---|
/// | `LibC` | links functions of the C library; opens and closes descriptors |
/// | `WriteBehind` | bounds the dirty pages of a file that is being written |
/// | `DirectIo` | opens a file for writes that bypass the page cache |
/// | `GradualDeletion` | frees the blocks of a large file in steps |
@NullMarked
package io.helenus.sstable.os;

import org.jspecify.annotations.NullMarked;
