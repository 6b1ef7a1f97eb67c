/// The options of a table that have structure of their own: compaction, compression, caching, read repair and
/// speculative retry, parsed and validated with Cassandra's rules and error texts. Immutable values, used by any
/// thread.
@NullMarked
package io.helenus.engine.schema.options;

import org.jspecify.annotations.NullMarked;
