package io.helenus.test.simulation.cluster.growth;

import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.test.simulation.cluster.Scenario;
import io.helenus.test.simulation.cluster.client.Query;
import io.helenus.test.simulation.cluster.client.Response;
import io.helenus.test.simulation.machine.World;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Set;
import java.util.function.LongUnaryOperator;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// A [KeyedTable] of CQL. Its writes have client timestamps, by which the copy checker recognizes them in storage.
final class CqlTable extends KeyedTable {
    private final Supplier<String> options;
    private final LongUnaryOperator uniqueTimestamp;

    /// @param options the `WITH` clause, or nothing
    /// @param uniqueTimestamp gives the first unused timestamp from its argument on
    CqlTable(
            Scenario scenario,
            String name,
            boolean isAutomatic,
            Supplier<String> options,
            LongUnaryOperator uniqueTimestamp) {
        super(scenario, name, isAutomatic);
        this.options = options;
        this.uniqueTimestamp = uniqueTimestamp;
    }

    @Override
    void create() {
        scenario.cql.define(
                "CREATE TABLE IF NOT EXISTS %s (k int PRIMARY KEY, v int)%s"
                        .formatted(name, options.get()));
    }

    @Override
    Query insertion(int key, ConsistencyLevel level) {
        return write(new Query(level, "INSERT INTO " + name + " (k, v) VALUES (?, ?)", key, key));
    }

    @Override
    Query deletion(int key, ConsistencyLevel level) {
        return write(new Query(level, "DELETE FROM " + name + " WHERE k = ?", key));
    }

    private Query write(Query query) {
        long now = ChronoUnit.MICROS.between(Instant.EPOCH, World.instantOf(scenario.world.now()));
        return query.timestamp(uniqueTimestamp.applyAsLong(now));
    }

    @Override
    Query lookup(int key) {
        return new Query(ConsistencyLevel.QUORUM, "SELECT v FROM " + name + " WHERE k = ?", key);
    }

    @Override
    Response execute(Query query) {
        return scenario.cql.execute(query);
    }

    @Override
    boolean hasRow(Response lookup) {
        return !lookup.rows().isEmpty();
    }

    @Override
    Set<Integer> scanAll() {
        return scenario
                .cql
                .insist(() -> new Query(ConsistencyLevel.ALL, "SELECT k FROM " + name))
                .rows()
                .stream()
                .map(row -> (Integer) row.get("k"))
                .collect(Collectors.toSet());
    }
}
