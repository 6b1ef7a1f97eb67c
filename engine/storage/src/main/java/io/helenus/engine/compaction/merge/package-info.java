/// The resources of one merge: its input cursors, its memory, and the block cache entries that it passes on. Used by
/// [io.helenus.engine.compaction], on the threads that plan and run compactions.
///
/// | class | job |
/// |---|---|
/// | `MergeInputs` | opens the cursors of a merge |
/// | `MergeMemory` | the memory budget of all merges |
/// | `OversizedMerges` | detects merges that the node does not survive |
/// | `Purge` | decides what a merge drops; `OverlapTimestamps` and `OverlapMarkers` check the rest of the table |
/// | `CacheWarmer` | loads the outputs' blocks for the data that was hot |
///
/// # Memory
///
/// A merge holds one block of each sorted run, and a block is as large as its largest entry. An SSTable records only
/// its average block size, so a merge reserves memory for that, and enlarges the reservation before it allocates a larger
/// block. If the budget has no more, the merge ends and is planned again with the size that it has found.
///
/// Values of several megabytes are read one at a time ([io.helenus.sstable.file.DeferredValues]), so only the largest counts.
/// Fewer inputs do not help such a merge, or one of two runs. If it exceeds the budget it is *oversized*, and runs alone.
///
/// # `compaction_attempts`
///
/// This directory in the data directory has an empty file `<table id>_<generation>_<budget>_<attempt>` for each input of a
/// running oversized merge, so a file at startup means that the process ended during one. After two such attempts with the
/// same budget, automatic compaction skips the SSTable, and those of all other oversized merges of its table. Nothing is
/// fsynced, and deleting the files is safe. They are deleted within a minute after their SSTable.
@NullMarked
package io.helenus.engine.compaction.merge;

import org.jspecify.annotations.NullMarked;
