/// The structured table options: compaction, compression, caching, read repair and speculative retry, with
/// Cassandra's rules and error texts, and ScyllaDB's `tombstone_gc` and `per_partition_rate_limit`; and our own
/// `cold_storage`. The values are immutable and may be used by any thread.
@NullMarked
package io.helenus.engine.schema.options;

import org.jspecify.annotations.NullMarked;
