/// Runs index searches over a `ReadView`. `IndexReads` finds the matching positions, `NearestRows` does the approximate
/// nearest neighbour (ANN) search, and `NarrowedCursor` reads the rows at those positions. Called by local and replica
/// reads, on the view's thread. The formats are in [io.helenus.engine.storage.index.format].
@NullMarked
package io.helenus.engine.storage.search;

import org.jspecify.annotations.NullMarked;
