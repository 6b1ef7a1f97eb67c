/// The structured table options: compaction, compression, caching, read repair and speculative retry. They are
/// parsed and validated with Cassandra's rules and error texts. The values are immutable and may be used by any
/// thread.
@NullMarked
package io.helenus.engine.schema.options;

import org.jspecify.annotations.NullMarked;
