package io.helenus.engine.cluster.placement;

import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.schema.CompactStorage;
import io.helenus.engine.schema.TableOptions;
import io.helenus.engine.schema.options.ChangeFeedOption;
import io.helenus.engine.schema.options.DecisionScope;
import io.helenus.engine.schema.options.PartitionRateLimit;
import io.helenus.engine.schema.options.ReadRepair;
import io.helenus.engine.schema.options.ThroughputCap;
import io.helenus.engine.storage.TableStore;
import io.helenus.engine.storage.changefeed.ChangeMark;
import io.helenus.engine.util.metrics.Counts;
import io.helenus.engine.util.metrics.RequestCounts;
import io.helenus.sstable.model.DroppedCells;
import java.util.UUID;

/// A stored table with its replica placement, as requests use it. Immutable; created when a statement is bound.
public final class ReplicatedTable {
    private final TableStore store;
    private final TableReplicas replicas;
    private final boolean hasStatic;
    private final TableOptions options;
    private final DecisionScope scope;
    private final ThroughputCap throughputCap;
    private final long incarnation;
    private final DroppedCells droppedCells;
    private final boolean repairsReads;

    /// @param hasStatic whether its partitions may have static columns
    public ReplicatedTable(
            TableStore store,
            TableReplicas replicas,
            boolean hasStatic,
            TableOptions options,
            long incarnation,
            DroppedCells droppedCells) {
        this(store, replicas, hasStatic, options, incarnation, droppedCells, true);
    }

    private ReplicatedTable(
            TableStore store,
            TableReplicas replicas,
            boolean hasStatic,
            TableOptions options,
            long incarnation,
            DroppedCells droppedCells,
            boolean mayRepairReads) {
        this.droppedCells = droppedCells;
        this.incarnation = incarnation;
        this.store = store;
        this.replicas = replicas;
        this.hasStatic = hasStatic;
        this.options = options;
        scope = options.dynamodb().scope();
        throughputCap = options.throughputCap();
        // Another region's write reaches the replicas one by one, and no register orders it.
        repairsReads =
                mayRepairReads
                        && (options.readRepair() == ReadRepair.BLOCKING
                                || scope != DecisionScope.CLUSTER);
    }

    /// The table for a read that must not write to the replicas.
    public ReplicatedTable withoutReadRepair() {
        return new ReplicatedTable(
                store, replicas, hasStatic, options, incarnation, droppedCells, false);
    }

    /// The table for internal requests, whose `ALL` means every replica that exists. For a client it means the replication
    /// factor, which a cluster with fewer nodes can never meet.
    public ReplicatedTable onExistingReplicas() {
        return new ReplicatedTable(
                store,
                replicas.onExistingReplicas(),
                hasStatic,
                options,
                incarnation,
                droppedCells,
                repairsReads);
    }

    public TableStore store() {
        return store;
    }

    public UUID id() {
        return store.name().id();
    }

    /// The table's incarnation in the schema that the request is bound to.
    public long incarnation() {
        return incarnation;
    }

    /// By the schema that the request is bound to; the store may have a later one.
    public DroppedCells droppedCells() {
        return droppedCells;
    }

    public String name() {
        return store.name().table();
    }

    public String keyspace() {
        return store.name().keyspace();
    }

    /// The [io.helenus.engine.schema.ReplicationGroup#id] of a base table.
    public String group() {
        return hasOwnReplication() ? id().toString() : keyspace();
    }

    /// Whether it is a base table with the option `replication`.
    public boolean hasOwnReplication() {
        return options.replication().isPresent();
    }

    /// Whether the other one has the same rows.
    public boolean isSame(ReplicatedTable other) {
        return store == other.store;
    }

    /// Whether replicas answer the same to a question about the other one. A statement that comes as text is bound each
    /// time, so that the same table is seldom the same object.
    public boolean isAskedAs(ReplicatedTable other) {
        return isSame(other) && replicas == other.replicas && hasStatic == other.hasStatic;
    }

    public TableReplicas replicas() {
        return replicas;
    }

    /// Whether it is one `WITH COMPACT STORAGE`, whose clusterings can be incomplete.
    public boolean isCompact() {
        return options.compactStorage() != CompactStorage.NONE;
    }

    public boolean hasStatic() {
        return hasStatic;
    }

    /// Whether replicas that lack what a read has found are told before it is answered.
    public boolean repairsReads() {
        return repairsReads;
    }

    /// After how long a read asks one more replica, or [SpeculativeRetryDelay#NEVER].
    public long retryNanos(long timeoutNanos) {
        return SpeculativeRetryDelay.nanos(
                options.speculativeRetry(), store.metrics().reads(), timeoutNanos);
    }

    /// Whether a replica may hold a tombstone beyond `gc_grace_seconds` because another one lacks it.
    public boolean purgesAfterRepair() {
        return options.purgesAfterRepair();
    }

    /// Whether its writes and its reads by partition key are transactions.
    public boolean isTransactional() {
        return options.isTransactional();
    }

    /// Whether it is transactional, and all earlier plain writes are on its replicas.
    public boolean acceptsTransactions() {
        return options.transactionalMode().acceptsTransactions();
    }

    /// Whether its mode is changing, so that its last serial writes may be on a quorum of one data centre, or only on one of all replicas.
    public boolean hasMixedQuorums() {
        return options.transactionalMode().isChanging() && replicas().spansDatacenters();
    }

    /// By the schema that the request is bound to.
    public DecisionScope scope() {
        return scope;
    }

    /// The level of Paxos for the table's transactions.
    public ConsistencyLevel decisionLevel() {
        if (scope == DecisionScope.CLUSTER) {
            return ConsistencyLevel.SERIAL;
        }
        return scope.isRegional() ? ConsistencyLevel.LOCAL_SERIAL : ConsistencyLevel.EACH_QUORUM;
    }

    /// The level of a read or write that reaches a quorum of [#decisionLevel].
    public ConsistencyLevel quorumLevel() {
        if (scope == DecisionScope.CLUSTER) {
            return ConsistencyLevel.QUORUM;
        }
        return scope.isRegional() ? ConsistencyLevel.LOCAL_QUORUM : ConsistencyLevel.EACH_QUORUM;
    }

    /// The level of an eventually consistent read. `ONE` also works in a data centre without a live replica, but may prefer
    /// a remote replica, which a regional table must not wait for.
    public ConsistencyLevel eventualLevel() {
        return scope.isRegional() && replicas.hasReplicasIn(replicas.localDatacenter())
                ? ConsistencyLevel.LOCAL_ONE
                : ConsistencyLevel.ONE;
    }

    public boolean hasMixedReads() {
        return options.transactionalMode().hasMixedReads();
    }

    public PartitionRateLimit rateLimit() {
        return options.rateLimit();
    }

    public ThroughputCap throughputCap() {
        return throughputCap;
    }

    public boolean hasItemStream() {
        return options.hasItemStream();
    }

    public ChangeFeedOption changeFeed() {
        return options.changeFeed();
    }

    /// The offset of a mutation's change mark, or [ChangeMark#NONE].
    public int findChange(byte[] mutation, int offset, int length) {
        return store.changeLog() == null
                ? ChangeMark.NONE
                : ChangeMark.find(mutation, offset, length);
    }

    /// Directs a mutation's change, if it has one, to a stream on the replicas that the mutation is about to be sent to.
    ///
    /// @param mutation the caller's own copy
    public void placeChange(byte[] mutation, int offset, int length, ReplicaSet to) {
        int mark = findChange(mutation, offset, length);
        if (mark != ChangeMark.NONE) {
            long token = ChangeMark.token(mutation, offset, length);
            ChangeMark.setStream(mutation, mark, replicas.streamOf(token, to));
        }
    }

    /// Whether [#placeChange] would leave a change in its stream.
    public boolean isInPlace(byte[] mutation, int offset, int length, int mark, ReplicaSet to) {
        return ChangeMark.stream(mutation, mark)
                == replicas.streamOf(ChangeMark.token(mutation, offset, length), to);
    }

    /// For which deletions stay.
    public int graceSeconds() {
        return options.gcGraceSeconds();
    }

    /// What its requests cost.
    ///
    /// @param slot of the thread that counts
    public Counts counts(int slot) {
        return store.metrics().counts(slot);
    }

    public RequestCounts requests() {
        return store.metrics().requests();
    }
}
