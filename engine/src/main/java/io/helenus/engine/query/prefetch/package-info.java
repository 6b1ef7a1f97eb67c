/// Prefetching for pipelined point reads. A point read of a large table spends about half of its time waiting for
/// dependent loads from memory. When several `EXECUTE` messages arrive together, the transport first adds their partition
/// keys to a [io.helenus.engine.query.prefetch.PrefetchQueue]. Storage then walks its memtables, filters and indexes for
/// all keys in lockstep, so that the cache misses overlap, and the requests execute one by one as usual.
///
/// Prefetching does no I/O, sends nothing and never changes a result. It runs on the event loop, before the requests are
/// validated or authorized. Writes are not prefetched: they have too few misses to pay for decoding them twice.
@NullMarked
package io.helenus.engine.query.prefetch;

import org.jspecify.annotations.NullMarked;
