/// The ways to write a segment's bytes. `BufferedMemory` collects them in `LogBuffers` until a sync writes them. With
/// `periodic`, they go to the file at once: through a Chronicle Bytes mapping, a JDK mapping, or a file channel.
/// `NativeStores` keeps a page fault in either mapping from holding up the garbage collector.
///
/// Internal to [io.helenus.commitlog], which describes the format; `SegmentMemory` says which threads call what.
@NullMarked
package io.helenus.commitlog.memory;

import org.jspecify.annotations.NullMarked;
