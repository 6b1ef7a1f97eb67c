package io.helenus.gossip.exchange;

import org.jspecify.annotations.Nullable;

/// The keys of a node's gossip state. Their numbers are part of the message format and never change. A node stores and
/// forwards entries whose number it does not know.
public enum StateKey {
    /// UUID of the node.
    HOST_ID(1),
    DATA_CENTER(2),
    RACK(3),
    /// Of Helenus, as drivers see it.
    RELEASE_VERSION(4),
    /// UUID derived from the metadata epoch that the node has applied.
    SCHEMA_VERSION(5),
    /// The epoch itself, a decimal number: who is behind asks for what is missing.
    METADATA_EPOCH(6),
    /// Bytes of live data, a decimal number.
    LOAD(7),
    /// Address and port for clients.
    NATIVE_ADDRESS(8),
    /// Address and port for nodes of the same data centre, if it is another one.
    INTERNAL_ADDRESS(9),
    /// `true` while clients are served.
    NATIVE_READY(10),
    /// Newest version of the messages between nodes that it speaks.
    MESSAGING_VERSION(11),
    /// Ids of materialized views that have not got all rows of the node yet, with commas between them.
    UNBUILT_VIEWS(12),
    /// Capacity, free space and usage level of the data disk.
    DISK_SPACE(13),
    /// Describes a node that waits outside the ring, to join it or as a spare; empty once it has registered.
    STANDBY(14),
    /// The conditions that keep a live node from reading, writing or streaming.
    IMPAIRMENTS(15),
    /// The nodes for which this one has a backlog of hints.
    HINT_BACKLOGS(16),
    /// `periodic` if the node acknowledges writes before their fsync. Otherwise absent.
    COMMITLOG_SYNC(17),
    /// `open` if the node serves clients or nodes beyond loopback without authentication. Otherwise absent.
    ACCESS(18),
    /// The disk space that cleanup has freed during the topology operation in progress. Absent or empty without one.
    FREED_SPACE(19),
    /// How long the node's writes can take. Absent on releases up to 2.0.
    WRITE_TIMEOUTS(20),
    /// The offsets by which the node corrects the clocks of clients. Absent until there is one.
    CLOCK_OFFSETS(21);

    private static final StateKey[] BY_NUMBER = new StateKey[values().length + 1];

    static {
        for (StateKey key : values()) {
            BY_NUMBER[key.number] = key;
        }
    }

    private final int number;

    StateKey(int number) {
        this.number = number;
    }

    public int number() {
        return number;
    }

    /// Null for a key of a later release.
    public static @Nullable StateKey of(int number) {
        return number > 0 && number < BY_NUMBER.length ? BY_NUMBER[number] : null;
    }
}
