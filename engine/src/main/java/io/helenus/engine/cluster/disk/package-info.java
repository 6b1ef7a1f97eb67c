/// The disk usage of every node. Each node measures its data disk, classifies it, and gossips the result.
///
/// | class | job |
/// |---|---|
/// | [DiskUsage] | one measurement, and its text in gossip |
/// | [DiskLevel] | the thresholds |
/// | [DiskMeter] | measures this node's data disk |
/// | [DiskBudget] | limits the commit log, hints, archive backlog and cold storage cache by the free space |
/// | [Disks] | the latest measurement of each node, for any thread |
///
/// The gossip state `DISK_SPACE` is `capacity,free,data,LEVEL`, with sizes in bytes. Readers ignore further fields.
@NullMarked
package io.helenus.engine.cluster.disk;

import org.jspecify.annotations.NullMarked;
