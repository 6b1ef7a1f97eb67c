package io.helenus.engine.cluster;

import io.helenus.engine.cluster.messaging.MessagingVersion;

/// The cluster feature levels. A cluster is at a level only if the release of every node supports it; the
/// package documentation explains how a change is gated on it.
public final class FeatureLevel {
    /// What every release supports. Metadata at this level is stored and sent in the first released formats.
    public static final int INITIAL = 1;

    /// Every node supports internode version 3.
    public static final int TWO = 2;

    /// Every node supports internode version 4, and the metadata has [TopologyOperations].
    public static final int THREE = 3;

    /// Every node supports internode version 5, backups and cold storage.
    public static final int FOUR = 4;

    /// Every node supports internode version 6, change feeds, transactions and siblings.
    public static final int FIVE = 5;

    /// Every node supports internode version 7, table incarnations, dictionary compression and restores that all nodes run.
    public static final int SIX = 6;

    /// Every node supports internode version 8, rollback detection, archive histories, LWTs on registers, and renames.
    public static final int SEVEN = 7;

    /// Every node supports internode version 9, and may store formats that release 1.1 cannot read.
    public static final int EIGHT = 8;

    /// Every node supports internode version 10, knows the table options that release 1.2 rejects, and compresses old data with dictionaries.
    public static final int NINE = 9;

    /// Every node supports internode version 11, and may store formats that release 1.3 cannot read.
    public static final int TEN = 10;

    /// Every node supports internode version 12, and may store formats that release 2.0 cannot read.
    public static final int ELEVEN = 11;

    /// The entry that registers a joiner raises the automatic replication factors, and no replication change may leave a table without replicas.
    public static final int JOIN_ADDS_REPLICAS = ELEVEN;

    /// Change marks and log rows have the flags and rows of the audit, which delivers late changes.
    public static final int AUDITED_CHANGES = ELEVEN;

    /// The commit of a write with an invocation id stores its receipt in an expiring register.
    public static final int EXPIRING_RECEIPTS = ELEVEN;

    /// The highest level that this release supports.
    public static final int CURRENT = ELEVEN;

    /// The level of the previous release. A node creates no services below it, so they need no tests of older levels.
    public static final int OLDEST_SERVED = TEN;

    // Gates of earlier releases. Old metadata must decode and replay as it did, and a node at the
    // start barrier must store only what the release of its level can read.

    /// The state has [TopologyOperations].
    public static final int TOPOLOGY_OPERATIONS = THREE;

    /// The state has [Automation].
    public static final int AUTOMATION = SIX;

    /// A replication change is refused if it would abandon acknowledged writes.
    public static final int CHECKED_REPLICATION_CHANGES = SIX;

    /// The state remembers a node that was removed while it joined.
    public static final int DROPPED_JOINS = SIX;

    /// The archive records keyspace definitions, roles and cleanups.
    public static final int CLUSTER_ARCHIVE = SIX;

    /// The archive records metadata epochs and the parent of a timeline.
    public static final int ARCHIVE_HISTORIES = SEVEN;

    /// The state has access keys and the key for paging states.
    public static final int ROLE_KEYS = SEVEN;

    /// Every release that can open a node's data keeps the file of its counter shards current.
    public static final int COUNTER_SHARD_FILE = SEVEN;

    /// The state has obligations, starting with the events of change feeds.
    public static final int OBLIGATIONS = EIGHT;

    /// The archive rotates its head.
    public static final int ARCHIVE_HEAD_ROTATION = EIGHT;

    /// The state has settings and failovers.
    public static final int CLUSTER_SETTINGS = NINE;

    /// The loss of a node makes all others repair themselves.
    public static final int REPAIR_AFTER_LOSS = NINE;

    /// Large manifests, `verified` files and archive catalogs are extended by edits instead of being rewritten.
    public static final int APPENDED_EDITS = NINE;

    /// The archive replaces the link of an uploaded SSTable by a `.stored` file.
    public static final int RELEASED_ARCHIVE_LINKS = NINE;

    /// The state has jobs and handovers.
    public static final int JOBS = TEN;

    /// Topology and replication changes take the data of failed-over data centres into account.
    public static final int FAILOVER_CHECKS = TEN;

    /// The change log of a failed-over region's copy has all that its relay has passed, so a failback can merge it.
    public static final int MERGEABLE_CHANGE_LOGS = TEN;

    /// Log entries derive the obligations to build and repair views.
    public static final int VIEW_OBLIGATIONS = TEN;

    /// Dropping a column takes a snapshot.
    public static final int COLUMN_SNAPSHOTS = TEN;

    private FeatureLevel() {}

    public static boolean isServed(int level) {
        return level >= OLDEST_SERVED;
    }

    /// The oldest [MessagingVersion] that a node of a cluster at this level may have.
    public static int messagingVersion(int level) {
        return level >= ELEVEN ? MessagingVersion.V12 : MessagingVersion.OLDEST_PEER;
    }
}
