/// Measures the server CPU of *shapes*, the requests of typical applications, on several servers in turn.
/// `test/bench/shapes.sh` starts the servers and runs `ShapesBench`.
///
/// | classes | job |
/// |---|---|
/// | `RowShapes`, `PartitionShapes`, `IndexShapes`, `MapperShapes`, `HistoryShapes`, `ApplicationShapes`, `SyncShapes` | define the tables and requests, in a `Catalog` |
/// | `ShapeFile`, `StatementTemplate` | add those of a YAML file |
/// | `Server`, `Flusher`, `CpuTimes` | the session, flushes and CPU time of one node or cluster |
/// | `Device` | the syncs and bytes that reach the disk |
/// | `LoadRun`, `Measurement`, `Scoreboard` | apply the load, measure it, and compare the servers |
/// | `QueueWorkload` | passes jobs through one partition |
/// | `TrafficBench`, `TrafficShapes` | count the bytes between nodes, for `test/bench/traffic.sh` |
@NullMarked
package io.helenus.test.bench.shapes;

import org.jspecify.annotations.NullMarked;
