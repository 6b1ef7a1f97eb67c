/// Time windows of write timestamps, and the one place that splits sorted entries into an SSTable for each window.
/// Flushes, compactions and the bulk writer use it, each on its own thread.
///
/// The unit of the split is whatever has a timestamp: a row's liveness, its deletion, a cell, an element, a column
/// deletion or a range deletion. The outputs are therefore the files that would exist if each window's writes had been
/// flushed by themselves, and merging them gives the input again. A tombstone goes to the window of its own timestamp,
/// not to that of the data that it shadows.
///
/// The number of open outputs is bounded. Further windows share *mixed* outputs, which the caller splits again.
///
/// [io.helenus.sstable.window.WindowLayouts] has closed windows written in columns. A file of an open window records whether
/// columns would shrink it, and compaction rewrites only such files for that purpose alone. Files of earlier releases therefore stay as they are.
@NullMarked
package io.helenus.sstable.window;

import org.jspecify.annotations.NullMarked;
