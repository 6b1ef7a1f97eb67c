package io.helenus.engine.cluster.messaging;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// The type of a message. Its number is part of the wire format and never changes; the order of the constants is
/// irrelevant.
public enum Verb {
    /// One of a later release. Nobody handles it, so that who asks is told so.
    UNKNOWN(0, false, Duration.ofSeconds(10)),
    /// The exchange of gossip states; payloads are those of
    /// [io.helenus.gossip.exchange.GossipCodec].
    GOSSIP(1, true, Duration.ofSeconds(5)),
    /// How the metadata log is agreed on; one-way, payloads are those of
    /// [io.helenus.engine.cluster.agreement.AgreementCodec].
    METADATA(2, true, Duration.ofSeconds(10)),
    /// A request: i64 epoch; answered with the epoch that the node is at as soon as that is not less.
    METADATA_EPOCH(3, true, Duration.ofSeconds(10)),
    /// The recipient's address is registered to another node; one-way, see
    /// [io.helenus.engine.cluster.identity].
    ADDRESS_CLAIM(40, true, Duration.ofSeconds(10)),
    /// Requests to replicas; their payloads and answers are those of [io.helenus.engine.coordinator].
    READ(4, false, Duration.ofSeconds(10)),
    WRITE(5, false, Duration.ofSeconds(10)),
    TRUNCATE(6, false, Duration.ofMinutes(1)),
    COUNTER(7, false, Duration.ofSeconds(10)),
    PAXOS(8, false, Duration.ofSeconds(10)),
    BATCH_LOG(9, false, Duration.ofSeconds(10)),
    /// A write for a replica that is down.
    KEEP(11, false, Duration.ofSeconds(10)),
    /// Another request to a replica, which tells what it does for it.
    TRACED(10, false, Duration.ofSeconds(10)),
    /// What [#READ] would answer, in short.
    READ_DIGEST(12, false, Duration.ofSeconds(10)),
    /// The hash that a [#READ] has announced; one-way, see [io.helenus.engine.replication.replica.protocol.ReadCondition].
    READ_HASH(13, false, Duration.ofSeconds(1)),
    /// Reads a change log; see [io.helenus.engine.replication.changefeed.read].
    READ_CHANGES(98, false, Duration.ofSeconds(10)),
    /// Fsync everything acknowledged so far; see `DurabilityBarrier` in the coordinator.
    SYNC(21, false, Duration.ofMinutes(1)),
    /// Read the system clock; see [io.helenus.engine.cluster.clock].
    CLOCK(22, true, Duration.ofSeconds(5)),
    /// SSTable streaming; see [io.helenus.engine.maintenance.streaming].
    STREAM_PREPARE(70, false, Duration.ofSeconds(20)),
    STREAM_OPEN(71, false, Duration.ofSeconds(20)),
    STREAM_READ(72, false, Duration.ofSeconds(20)),
    STREAM_CLOSE(73, false, Duration.ofSeconds(20)),
    STREAM_STATUS(74, false, Duration.ofSeconds(10)),
    /// Streaming after a replication change; see [io.helenus.engine.maintenance.topology].
    FETCH_KEYSPACE(75, false, Duration.ofSeconds(10)),
    /// A request of a repair session; see [io.helenus.engine.maintenance.repair.merkle].
    REPAIR(50, false, Duration.ofMinutes(1)),
    /// The recipient has missed writes; see [io.helenus.engine.maintenance.repair].
    REPAIR_REQUEST(51, false, Duration.ofSeconds(10)),
    /// A node's statistics; see [io.helenus.engine.server.console].
    ADMIN_READ(90, false, Duration.ofSeconds(10)),
    /// The top statements of a period; see [io.helenus.engine.server.statements].
    TOP_STATEMENTS(231, false, Duration.ofSeconds(10)),
    /// Starts and polls a node's part of a backup; see [io.helenus.engine.backup].
    BACKUP(115, false, Duration.ofSeconds(10)),
    /// The usage of per-partition rate limits; one-way, see [io.helenus.engine.replication.ratelimit].
    PARTITION_USAGE(80, false, Duration.ofSeconds(5)),
    /// Since version 11, the usage of tables' throughput caps, in the same format; older nodes ignore it.
    TABLE_USAGE(81, false, Duration.ofSeconds(5)),
    /// What a node has admitted under quotas; one-way, see [io.helenus.engine.cluster.fairness].
    QUOTA_USAGE(85, false, Duration.ofSeconds(1)),
    /// The change feed's clocks, horizon and holds; see [io.helenus.engine.replication.changefeed.horizon].
    CHANGE_CLOCK(94, true, Duration.ofSeconds(10)), // writes of all service levels share it
    CHANGE_DRAIN(95, false, Duration.ofSeconds(10)),
    CHANGE_HOLD(96, false, Duration.ofSeconds(10)),
    CHANGE_STATE(97, false, Duration.ofSeconds(10)),
    /// Fence the writes in flight before a scan; see [io.helenus.engine.replication.changefeed.horizon].
    CHANGE_FENCE(171, false, Duration.ofSeconds(10)),

    /// Request a feed's horizon from its leader; see [io.helenus.engine.replication.changefeed.horizon].
    CHANGE_HORIZON(174, false, Duration.ofSeconds(10)),

    /// Since version 12: compare the changes of replicas; see [io.helenus.engine.replication.changefeed.audit].
    CHANGE_AUDIT(178, false, Duration.ofSeconds(10)),

    /// A page of the changes that a region has made; see [io.helenus.engine.replication.relay].
    RELAY_CHANGES(157, false, Duration.ofSeconds(10)),

    /// Stop coordinating until an epoch is applied; see [io.helenus.engine.cluster.metadata.EpochFence].
    EPOCH_FENCE(175, true, Duration.ofSeconds(10)),
    /// Respond when the writes in flight have ended; see [io.helenus.engine.cluster.barrier].
    AWAIT_WRITES(176, true, Duration.ofSeconds(10)),
    /// Upload the archive up to a moment; see [io.helenus.engine.backup.archive].
    ARCHIVE_NOW(118, false, Duration.ofSeconds(30)),
    /// Since version 11: try the snapshots of tables, and list those of dropped columns; see [io.helenus.engine.backup.undo].
    SNAPSHOT_TRIAL(119, false, Duration.ofSeconds(10)),
    COLUMN_SNAPSHOTS(120, false, Duration.ofSeconds(10)),

    /// Compare the marker of a directory, and unwrap a file's key; see [io.helenus.engine.backup.location].
    LOCATION_MARKER(141, false, Duration.ofSeconds(5)),
    UNWRAP_KEY(142, false, Duration.ofSeconds(10)),
    /// The keys of a restore's source; one-way, see [io.helenus.engine.backup.restore].
    RESTORE_KEYS(126, false, Duration.ofSeconds(10)),
    /// Whether a node finds the source of a restore; see [io.helenus.engine.backup.restore.cluster].
    FIND_RESTORE_SOURCE(127, false, Duration.ofSeconds(10)),
    /// Wait for hint and batchlog replay; see [io.helenus.engine.maintenance.activation].
    DRAIN_WRITES(105, false, Duration.ofSeconds(20)),

    /// A replica assigns the dot of a write; see [io.helenus.engine.replication.siblings.write].
    SIBLING_LEAD(108, false, Duration.ofSeconds(10)),

    /// A node's metrics history, and its hot or large partitions, as JSON.
    HISTORY_READ(237, false, Duration.ofSeconds(15)),
    /// What a node knows of another; see [io.helenus.engine.maintenance.availability].
    PEER_VIEW(201, false, Duration.ofSeconds(10)),
    /// Bytes and requests by token; see [io.helenus.engine.maintenance.balance].
    RING_LOAD(202, false, Duration.ofMinutes(1)),
    /// The bytes that a node would stream; see [io.helenus.engine.maintenance.topology.SourceSizes].
    DATA_SIZE(177, false, Duration.ofSeconds(10)),
    /// Witness the state of a data directory; see [io.helenus.engine.cluster.lineage].
    LINEAGE(203, true, Duration.ofSeconds(5)),
    /// Execute a serial statement; see [io.helenus.engine.replication.forward].
    FORWARD(210, false, Duration.ofSeconds(10)),
    /// Commit a proposal if it is accepted; see [io.helenus.engine.replication.paxos.EarlyCommit].
    EARLY_COMMIT(211, false, Duration.ofSeconds(10)),
    /// List or stop a node's client requests and connections; see [io.helenus.engine.server.clients].
    CLIENTS(221, false, Duration.ofSeconds(10)),
    /// Names the nodes of a lost data centre; one-way, see [io.helenus.engine.maintenance.failover].
    FAILOVER_NOTICE(150, true, Duration.ofSeconds(5)),
    /// Merge the rows that a returning node has kept; see [io.helenus.engine.maintenance.failover].
    FAILBACK_MERGE(151, false, Duration.ofSeconds(10)),
    /// Drop reads; one-way, see [io.helenus.engine.replication.request.ReadCanceller].
    CANCEL_READS(222, false, Duration.ofSeconds(10)),

    /// A request of [io.helenus.engine.maintenance.topology].
    FETCH_ROWS(20, false, Duration.ofSeconds(10));

    public static final int NUMBER_MAX = 0xffff;

    private static final Verb[] BY_NUMBER = byNumber();

    private final int number;
    private final boolean urgent;
    private final long lifeNanos;

    Verb(int number, boolean urgent, Duration life) {
        this.number = number;
        this.urgent = urgent;
        lifeNanos = life.toNanos();
    }

    private static Verb[] byNumber() {
        int highest = 0;
        for (Verb verb : values()) {
            highest = Math.max(highest, verb.number);
        }
        Verb[] verbs = new Verb[highest + 1];
        for (Verb verb : values()) {
            if (verbs[verb.number] != null) {
                throw new AssertionError(verb + " has the number of " + verbs[verb.number]);
            }
            verbs[verb.number] = verb;
        }
        return verbs;
    }

    public int number() {
        return number;
    }

    /// Whether its messages and their answers go on the lane that nothing else may hold up.
    public boolean urgent() {
        return urgent;
    }

    /// Whether the recipient replicates a write that is not idempotent, as its leader.
    public boolean isLed() {
        return this == COUNTER || this == SIBLING_LEAD;
    }

    /// Whether its payloads have encryption keys, which the compressed size of other messages must not reveal.
    public boolean carriesKeys() {
        return this == UNWRAP_KEY || this == RESTORE_KEYS;
    }

    /// After which a message that expects no answer is worth nothing.
    public long lifeNanos() {
        return lifeNanos;
    }

    /// [#UNKNOWN] if there is none with this number.
    public static Verb of(int number) {
        @Nullable Verb verb = number >= 0 && number < BY_NUMBER.length ? BY_NUMBER[number] : null;
        return verb == null ? UNKNOWN : verb;
    }
}
