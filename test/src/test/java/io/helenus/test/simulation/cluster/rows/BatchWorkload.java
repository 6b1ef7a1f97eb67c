package io.helenus.test.simulation.cluster.rows;

import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.test.simulation.cluster.Scenario;
import io.helenus.test.simulation.cluster.Violation;
import io.helenus.test.simulation.cluster.client.Query;
import io.helenus.test.simulation.cluster.model.Access;
import io.helenus.test.simulation.cluster.model.Disturbance;
import io.helenus.test.simulation.cluster.model.Observation;
import io.helenus.test.simulation.cluster.model.Workload;
import io.helenus.test.simulation.machine.Chance;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Each batch inserts a new row into several partitions. In the end a logged batch is applied entirely or not at all.
public final class BatchWorkload extends Workload {
    private static final int PARTITIONS = 6;
    private static final int PARTS = 3;

    private record Batch(Access access, boolean isLogged) {}

    private final boolean writesAtAny = feature("batches-at-any", 0.3);
    private final List<Batch> batches = new ArrayList<>();

    public BatchWorkload(Scenario scenario) {
        super(scenario, "batches", 0.25);
    }

    @Override
    protected String columns() {
        return "p int, c int, PRIMARY KEY (p, c)";
    }

    @Override
    public int partitions() {
        return PARTITIONS;
    }

    @Override
    public void act(Chance chance) {
        int first = chance.nextInt(PARTITIONS);
        Object[] values =
                IntStream.range(first, first + PARTS)
                        .boxed()
                        .flatMap(p -> Stream.of(p % PARTITIONS, batches.size()))
                        .toArray();
        boolean isAtAny = writesAtAny && chance.happens(0.7);
        boolean isLogged = chance.happens(isAtAny ? 0.3 : 0.85);
        Query query =
                new Query(
                        isAtAny ? ConsistencyLevel.ANY : level(chance),
                        (isLogged ? "BEGIN BATCH " : "BEGIN UNLOGGED BATCH ")
                                + ("INSERT INTO " + table + " (p, c) VALUES (?, ?); ").repeat(PARTS)
                                + "APPLY BATCH",
                        values);
        batches.add(new Batch(query.access, isLogged));
        send(isLogged ? query.logged() : query, false);
    }

    @Override
    public void verify(Observation observation) {
        verify(observation, false);
    }

    private void verify(Observation observation, boolean isSettled) {
        Access read = observation.asOf();
        Map<Object, Long> parts =
                rowsOf(observation).stream()
                        .collect(Collectors.groupingBy(row -> row.get("c"), Collectors.counting()));
        for (int number = 0; number < batches.size(); number++) {
            Batch batch = batches.get(number);
            long found = parts.getOrDefault(number, 0L);
            boolean isAtomic =
                    isSettled
                            && batch.isLogged()
                            && scenario.losses.isEmpty()
                            && !mayHaveExpired(batch.access())
                            && !history.mayBeWiped(read, batch.access());
            String kind =
                    found < PARTS && history.mustSee(read, batch.access())
                            ? "lost write"
                            : found > 0 && !history.maySee(read, batch.access())
                                    ? "forbidden value"
                                    : isAtomic && found % PARTS != 0 ? "partial batch" : null;
            if (kind != null) {
                throw new Violation(
                        kind, "%s\n    has %d rows of %s".formatted(read, found, batch.access()));
            }
        }
    }

    @Override
    public void check() {
        verify(
                new Observation(
                        table,
                        ConsistencyLevel.ALL,
                        null,
                        Access.during(
                                scenario.world.now(),
                                Long.MAX_VALUE,
                                ConsistencyLevel.ALL,
                                "the final read")),
                true);
    }

    /// Batchlog entries and hints expire with the grace period.
    private boolean mayHaveExpired(Access batch) {
        long expiry = batch.begin() + gracePeriod();
        return expiry < scenario.world.now() + scenario.health.clockError()
                && scenario.health.had(
                        expiry - scenario.health.clockError(), expiry, Disturbance.Kind.values());
    }
}
