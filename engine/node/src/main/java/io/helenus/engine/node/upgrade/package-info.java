/// Upgrades. `UpgradeHold` has the setting and the commands of a hold, `UpgradeService` serves their routes, and `StartBarrier`
/// raises the feature level of a cluster that is older than the previous release.
///
/// # The start barrier
///
/// A node whose metadata is below `FeatureLevel.OLDEST_SERVED` opens its tables and replays its commit log, in the formats of
/// that level. It then runs only gossip and metadata consensus. A member that sees a majority of the members on this release
/// raises the level, so a dead node blocks nothing, and a release that cannot open the data changes nothing. Each node that
/// learns of the rise starts again in the same process, and only that start creates services. A single node raises the level
/// and goes on. A hold below that level fails the start before any table is opened.
///
/// # Holds
///
/// A hold is part of the [io.helenus.engine.cluster.Release] text that a node announces, as in `helenus/1.2.0 level/8 hold/7`.
/// Older releases ignore that suffix, so they can read the metadata log. One entry announces both the new level and the hold,
/// so the level cannot rise in between.
///
/// One node's hold stops the whole cluster, and nodes without the setting repeat it. A hold thus survives the loss of that node, and
/// the removal of the setting, which precedes a rollback. It ends when the level passes it, when all nodes are configured with a
/// higher one, or when all have rolled back.
///
/// | release | level | features that wait for it |
/// |---|--:|---|
/// | 0.3 | 5 | automatic repair, replacing and moving nodes, `recovermetadata`, rate limits, backups, cold storage |
/// | | | change feeds, transactions, siblings |
/// | 1.0 | 6 | `TRUNCATE` with nodes down, `restore --at`, group joins, balancing, spares, stop permits |
/// | | | constraints, security labels, write ids, dictionary compression, `mixed_reads` |
/// | 1.1 | 7 | renames, the DynamoDB API, access keys, archive histories, detection of old data directories |
/// | 1.2 | 8 | closed time windows in columns, and the option `columnar_windows` |
/// | 1.3 | 9 | dictionary compression of old data, and the options `recompress_old_data` and `purge_within_seconds` |
/// | | | `ALTER SYSTEM`, failover, global tables, the expiry of passwords and access keys, `max_timeout` |
/// | 2.0 | 10 | `auto_replication_factor`, shared backup settings, the refusal of reads from unbuilt views, and the time of the last purge in manifests |
/// | 2.1 | 11 | joins that add a replica, and the refusal of a replication without replicas |
@NullMarked
package io.helenus.engine.node.upgrade;

import org.jspecify.annotations.NullMarked;
