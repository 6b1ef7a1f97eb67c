/// Memtable memory and flushing: `MemtableMemory` accounts for all memtables, `FlushScheduler` picks tables, and
/// `TableFlusher` writes their memtables to SSTables in order. Internal to [io.helenus.engine.storage]; flushes run
/// on its executor.
@NullMarked
package io.helenus.engine.storage.flush;

import org.jspecify.annotations.NullMarked;
