package io.helenus.test.simulation.data.feed;

/// A row of a feed. All simulated tables have the columns `p`, `c` and `v`.
///
/// @param timestamp of the write
record Change(String operation, long p, long c, long v, long timestamp) {}
