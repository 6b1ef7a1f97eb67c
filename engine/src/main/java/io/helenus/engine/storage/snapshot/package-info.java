/// Creates and reads the files of snapshots and incremental backups, which are hard links to SSTables beside a
/// manifest. Internal to [io.helenus.engine.storage]; any thread that may do I/O.
@NullMarked
package io.helenus.engine.storage.snapshot;

import org.jspecify.annotations.NullMarked;
