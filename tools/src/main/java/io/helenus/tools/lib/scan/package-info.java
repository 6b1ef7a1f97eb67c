/// The token range scanner of `COPY TO`, `helenus bulk export` and `helenus migrate`. [Partitioner] splits the tokens
/// into ranges, [Parallel] distributes these over threads, and a [RangeScan] reads the pages of one range. The calls
/// block, so the driver's threads must not make them.
///
/// | command | ranges | page size | retries | resumes from |
/// |---|---|---|---|---|
/// | `COPY TO` | about four pages each | `PAGESIZE` | any failure, then skips the range | |
/// | `bulk export` | 64 | adaptive | transient failures | the files of finished ranges |
/// | `migrate` | 64 | adaptive | transient failures | a token in each range |
///
/// Checkpoints identify a range by its index, so the boundaries of the 64 ranges are part of their formats.
@NullMarked
package io.helenus.tools.lib.scan;

import org.jspecify.annotations.NullMarked;
