/// Logged batches. The coordinator stores the batch on two other nodes (`LoggedBatchWriter`), writes it, and then
/// removes it. `Batchlog` replays entries whose coordinator did not finish. Any thread; nothing blocks.
@NullMarked
package io.helenus.engine.batchlog;

import org.jspecify.annotations.NullMarked;
