/// Memtable memory accounting and flushing. Internal to [io.helenus.engine.storage]; flushes run on its executor.
///
/// | class              | job                                                                   |
/// |--------------------|-----------------------------------------------------------------------|
/// | `MemtableMemory`   | the node's memtable budget: triggers flushes and applies backpressure |
/// | `CountedMemtable`  | a memtable with its reference count and its share of the budget       |
/// | `FlushScheduler`   | chooses which tables to flush, and when                               |
/// | `TableFlusher`     | switches a table's memtables and writes them to SSTables in order     |
/// | `ReplayableWrites` | tracks flushed writes that a commit log replay would apply again      |
/// | `KeySpan`          | an inclusive range of keys                                            |
@NullMarked
package io.helenus.engine.storage.flush;

import org.jspecify.annotations.NullMarked;
