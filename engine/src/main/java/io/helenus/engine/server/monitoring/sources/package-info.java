/// Reads the node's components into the [metric registry][io.helenus.engine.util.metrics.registry.MetricRegistry]. The
/// sources use the same counters as the admin routes and the `system_views` tables. They run on the thread that takes a
/// snapshot, and are loaded by the first one. `tools/manual/reference/metrics.md` lists the metrics.
///
/// | class | metrics |
/// |---|---|
/// | [NodeSources] | the components, and the order in which they are read |
/// | `TableSeries` | chooses the tables that get series of their own |
/// | `RequestSource` | client requests, their latencies and errors |
/// | `TableSource` | per-table size, SSTables, read amplification and repair age |
/// | `StorageSource` | disk, memtables, commit log, block cache, compaction |
/// | `ClusterSource` | gossip, internode messages, hints, streaming, repair jobs, Paxos, transactions |
/// | `ServerSource` | the node's mode, client connections, thread pools |
/// | [JvmSource] | memory, garbage collection, threads, CPU time, file descriptors |
@NullMarked
package io.helenus.engine.server.monitoring.sources;

import org.jspecify.annotations.NullMarked;
