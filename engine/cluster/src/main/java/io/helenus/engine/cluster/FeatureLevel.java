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

    /// The highest level that this release supports.
    public static final int CURRENT = ELEVEN;

    /// The level of the previous release. A node creates no services below it, so they need no tests of older levels.
    public static final int OLDEST_SERVED = TEN;

    private FeatureLevel() {}

    public static boolean isServed(int level) {
        return level >= OLDEST_SERVED;
    }

    /// The oldest [MessagingVersion] that a node of a cluster at this level may have.
    public static int messagingVersion(int level) {
        return level >= ELEVEN ? MessagingVersion.V12 : MessagingVersion.OLDEST_PEER;
    }
}
