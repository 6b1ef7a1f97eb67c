/// Programs that measure and check servers from outside, for the scripts in `test/bench`: they talk to a
/// Helenus or a Cassandra through Apache Cassandra's Java driver, and print one JSON object per phase.
///
/// | program                                   | script            | does                                |
/// |-------------------------------------------|-------------------|-------------------------------------|
/// | [io.helenus.test.bench.VolumeCheck]       | `ten-million.sh`  | fills a table, reads it back        |
/// | [io.helenus.test.bench.VolumeCsv]         | `bulk-twenty-     | writes the same rows as CSV         |
/// |                                           | million.sh`       |                                     |
/// | [io.helenus.test.bench.AloneBench]        | `alone.sh`        | bulk writes, and reads back, tables |
/// |                                           |                   | of several sizes                    |
/// | [io.helenus.test.bench.PairedCost] | `authentication.sh`, `checkouts.sh` | CPU per request of two nodes, side by side |
/// | [io.helenus.test.bench.GreedyClients]     | `neighbours.sh`   | asks for too much, beside others    |
/// | [io.helenus.test.bench.HardwareFloor] | `floor.sh` | cache misses and system calls, without a server |
///
/// None is a test. Each has the process to itself, so they take threads and
/// clocks as they like.
@NullMarked
package io.helenus.test.bench;

import org.jspecify.annotations.NullMarked;
