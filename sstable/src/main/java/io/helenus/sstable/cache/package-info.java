/// The block cache: decompressed, checked blocks of SSTables on the heap, bounded by bytes.
///
/// Each node has one [io.helenus.sstable.cache.BlockCache], built on Caffeine, whose admission policy (W-TinyLFU)
/// keeps scans from evicting hot blocks. Any thread may look up and insert; maintenance runs on an injected
/// executor. Once the cache is full, a data block that a point read misses is admitted only after several recent
/// misses. A lookup uses a reusable per-thread [io.helenus.sstable.cache.BlockKey], so a hit allocates nothing.
///
/// A [io.helenus.sstable.cache.Block] is immutable and garbage-collected, so it stays readable after eviction. The
/// cache does not interpret blocks or access files.
@NullMarked
package io.helenus.sstable.cache;

import org.jspecify.annotations.NullMarked;
