/// The three ways to write a segment's bytes: a Chronicle Bytes mapping, a JDK mapping, and a file channel. Internal to
/// [io.helenus.commitlog], which describes the format; `SegmentMemory` says which threads call what.
/// `NativeStores` keeps a page fault in either mapping from holding up the garbage collector.
@NullMarked
package io.helenus.commitlog.memory;

import org.jspecify.annotations.NullMarked;
