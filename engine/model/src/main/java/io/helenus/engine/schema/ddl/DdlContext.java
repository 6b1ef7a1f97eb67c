package io.helenus.engine.schema.ddl;

import io.helenus.engine.error.CqlException;
import io.helenus.engine.schema.ReplicationGroup;
import io.helenus.engine.schema.ReplicationParams;
import io.helenus.engine.schema.Schema;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.schema.options.CompactionParams;
import io.helenus.engine.schema.options.NodeProtections;
import io.helenus.engine.util.clock.WallClock;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The inputs of DDL validation other than the schema.
///
/// @param nodesByDatacenter how many nodes each datacenter of the cluster has; empty in a tool that has no cluster
/// @param defaultReplicationFactor for an `ALTER KEYSPACE` that specifies none
/// @param wallMicros the node's clock, for the time at which a column was dropped
/// @param tableIds generates the id of a new table, unique across the cluster
/// @param allowUnsafeExpiration whether tables may have `unsafe_aggressive_sstable_expiration`
/// @param functions compiles user-defined functions
/// @param views binds the WHERE clauses of materialized views
/// @param readBy the replication that a group's reads use, which is the previous one until a change has streamed the data
/// @param suitableFactor from a datacenter's number of nodes, the factor of a keyspace that is created without options
/// @param protections of the node that validates the statement
public record DdlContext(
        Map<String, Integer> nodesByDatacenter,
        int defaultReplicationFactor,
        WallClock wallMicros,
        Supplier<UUID> tableIds,
        boolean allowUnsafeExpiration,
        FunctionSupport functions,
        ViewSupport views,
        Function<ReplicationGroup, ReplicationParams> readBy,
        IntUnaryOperator suitableFactor,
        NodeProtections protections) {
    /// The smallest factor at which QUORUM survives the loss of a node.
    private static final int USUAL_FACTOR = 3;

    /// The id of storage's `ArrivalMarks`, which commit log replay skips.
    private static final UUID ARRIVAL_MARKS =
            UUID.fromString("48656c65-6e75-7341-7272-6976616c7331");

    public DdlContext {
        nodesByDatacenter = Collections.unmodifiableMap(new TreeMap<>(nodesByDatacenter));
    }

    /// For a schema without replication changes in progress, guardrails or missing protections.
    public DdlContext(
            Map<String, Integer> nodesByDatacenter,
            int defaultReplicationFactor,
            WallClock wallMicros,
            Supplier<UUID> tableIds,
            boolean allowUnsafeExpiration,
            FunctionSupport functions,
            ViewSupport views) {
        this(
                nodesByDatacenter,
                defaultReplicationFactor,
                wallMicros,
                tableIds,
                allowUnsafeExpiration,
                functions,
                views,
                ReplicationGroup::replication,
                DdlContext::usualFactor,
                NodeProtections.ALL);
    }

    /// The replication factor that suits a datacenter, if no guardrail asks for another.
    public static int usualFactor(int nodes) {
        return Math.min(nodes, USUAL_FACTOR);
    }

    /// Of a table to be.
    ///
    /// @param said that the statement asks for
    UUID newId(Schema schema, @Nullable UUID said) {
        if (said == null) {
            return tableIds.get();
        }
        if (said.equals(ARRIVAL_MARKS)) {
            throw CqlException.config("Table id %s is reserved".formatted(said));
        }
        TableSchema other = schema.table(said);
        if (other != null) {
            throw CqlException.config(
                    "Table id %s is already in use by table '%s'".formatted(said, other));
        }
        return said;
    }

    /// The replication of a new keyspace for which nobody has chosen one.
    public ReplicationParams defaultReplication() {
        return withDefaultFactors(ReplicationParams.networkTopology(nodesByDatacenter));
    }

    /// Replaces the factors with those that suit the cluster, and lets them follow its size. They stay fixed if a guardrail
    /// demands more replicas than there are nodes.
    ReplicationParams withDefaultFactors(ReplicationParams params) {
        ReplicationParams suitable =
                params.resized((datacenter, _) -> suitableFactor.applyAsInt(nodesIn(datacenter)));
        return limitedToNodes(suitable).equals(suitable)
                ? suitable.withAutoFactor(suitableFactor.applyAsInt(Integer.MAX_VALUE))
                : suitable;
    }

    private ReplicationParams limitedToNodes(ReplicationParams params) {
        return params.resized((datacenter, factor) -> Math.min(factor, nodesIn(datacenter)));
    }

    /// Gives an automatic replication all replicas that it wants at once. A smaller factor would let nodes delete copies first.
    ReplicationParams raisedToNodes(ReplicationParams params) {
        return params.resized((datacenter, factor) ->
                factor == 0
                        ? 0
                        : Math.max(factor, Math.min(params.autoFactor(), nodesIn(datacenter))));
    }

    /// The factors of a new keyspace or table. Automatic ones may be the output of DESCRIBE in a cluster of another size.
    ReplicationParams fittedToNodes(ReplicationParams params) {
        return params.isAutomatic() ? raisedToNodes(limitedToNodes(params)) : params;
    }

    /// @param subject as in `keyspace shop`
    void warnIfTooMany(String subject, ReplicationParams params, Consumer<String> warnings) {
        String tooMany =
                "Your replication factor %s for %s is higher than the number of nodes %s%s";
        if (params.strategy() == ReplicationParams.Strategy.SIMPLE && params.factor() > nodes()) {
            warnings.accept(tooMany.formatted(params.factor(), subject, nodes(), ""));
        }
        params.factorByDatacenter()
                .forEach((datacenter, factor) -> {
                    if (factor > nodesIn(datacenter)) {
                        warnings.accept(
                                tooMany.formatted(
                                        factor,
                                        subject,
                                        nodesIn(datacenter),
                                        " for datacenter " + datacenter));
                    }
                });
    }

    /// @param datacenter null for the whole cluster
    private int nodesIn(@Nullable String datacenter) {
        return datacenter == null ? nodes() : nodesByDatacenter.getOrDefault(datacenter, 0);
    }

    int nodes() {
        return nodesByDatacenter.values().stream().mapToInt(Integer::intValue).sum();
    }

    /// Dropping files whose rows have expired without asking what they shadow loses deletions, so the
    /// node's settings have to allow it.
    ///
    /// @throws CqlException if it may not be asked for
    void requireAllowed(CompactionParams compaction) {
        if (!allowUnsafeExpiration && compaction.bool(CompactionParams.UNSAFE_EXPIRATION, false)) {
            throw CqlException.config(
                    CompactionParams.UNSAFE_EXPIRATION
                            + " is requested but not allowed, the setting"
                            + " allow_unsafe_aggressive_sstable_expiration allows it");
        }
    }
}
