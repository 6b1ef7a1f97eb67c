/// Cursors and memory behind a `ReadView`: runs of non-overlapping SSTables, cursors narrowed by an index, and the
/// filter for dropped columns. Internal to [io.helenus.engine.storage]; a cursor belongs to one thread.
@NullMarked
package io.helenus.engine.storage.read;

import org.jspecify.annotations.NullMarked;
