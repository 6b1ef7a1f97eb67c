package io.helenus.test.simulation.cluster.siblings;

import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.test.simulation.cluster.Scenario;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.Violation;
import io.helenus.test.simulation.cluster.client.Query;
import io.helenus.test.simulation.cluster.client.Response;
import io.helenus.test.simulation.cluster.model.Access;
import io.helenus.test.simulation.cluster.model.Observation;
import io.helenus.test.simulation.cluster.model.Workload;
import io.helenus.test.simulation.machine.Chance;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Clients read a row and write it back with the context, sometimes much later, or write it without reading. Weak levels
/// and `LIMIT` leave gaps in the contexts.
public final class SiblingWorkload extends Workload {
    private static final int ROWS = 2;

    private record Key(int p, int c) {}

    /// What a read has returned of a row.
    ///
    /// @param read null for a write without a read
    private record Seen(
            Key key, @Nullable Access read, List<Integer> versions, @Nullable Object context) {}

    private final Map<Key, RowVersions> rows = new LinkedHashMap<>();
    private final List<Seen> reads = new ArrayList<>();
    private int lastNumber;

    public SiblingWorkload(Scenario scenario) {
        super(scenario, "siblings", 0.15);
        options.put("conflict_resolution", "'siblings'");

        int partitions = scenario.plan.chance("sibling rows").oneOf(2, 8);
        for (int i = 0; i < partitions * ROWS; i++) {
            rows.put(new Key(i / ROWS, i % ROWS), new RowVersions(history));
        }
    }

    @Override
    protected String columns() {
        return "p int, c int, v int, m map<int, int>, PRIMARY KEY (p, c)";
    }

    @Override
    public int partitions() {
        return rows.size() / ROWS;
    }

    /// A leader keeps a version that its coordinator, after a timeout, neither replicates nor hints.
    @Override
    public boolean convergesByHints() {
        return !hasUnknownOutcomes();
    }

    @Override
    public void act(Chance chance) {
        Key key = new Key(chance.nextInt(partitions()), chance.nextInt(ROWS));
        switch (chance.nextInt(10)) {
            case 0, 1 -> write(chance, withoutRead(key), null);
            case 2 -> write(chance, reads.isEmpty() ? withoutRead(key) : chance.pick(reads), null);
            case 3 -> {
                // A replica that misses one of a leader's versions has a gap until hints arrive.
                SimulatedNode coordinator = scenario.cluster.anyNode(chance);
                for (int i = 0; i < 3; i++) {
                    write(chance, withoutRead(key), chance.happens(0.7) ? coordinator : null);
                }
                readAndWrite(chance, key, ConsistencyLevel.ONE);
            }
            case 4 -> readAndWrite(chance, key, ConsistencyLevel.ONE);
            default -> readAndWrite(chance, key, level(chance));
        }
    }

    /// A coordinator that is a replica continues its own numbering of the row's versions.
    @Override
    public void revisit(Chance chance, SimulatedNode coordinator, int round) {
        for (int p = 0; p < 2; p++) {
            write(chance, withoutRead(new Key(p, 0)), coordinator);
        }
    }

    private static Seen withoutRead(Key key) {
        return new Seen(key, null, List.of(), null);
    }

    private void readAndWrite(Chance chance, Key key, ConsistencyLevel level) {
        boolean isLimited = chance.happens(0.15);
        Query query =
                select(
                        key,
                        level,
                        chance.oneOf("", "", " ORDER BY c DESC") + (isLimited ? " LIMIT 1" : ""));
        Response response = send(query, false);
        if (response.isOk()) {
            Seen seen = seen(key, query.access, response.rows());
            if (!isLimited) {
                rows.get(key).checkComplete(query.access, seen.versions());
            }
            reads.add(seen);
            write(chance, seen, null);
        }
    }

    /// A page must not split the row.
    private Query select(Key key, ConsistencyLevel level, String suffix) {
        return new Query(
                        level,
                        "SELECT v, m, context() FROM " + table + " WHERE p = ? AND c = ?" + suffix,
                        key.p(),
                        key.c())
                .pageSize(1);
    }

    private Seen seen(Key key, Access read, List<Map<String, @Nullable Object>> siblings) {
        if (siblings.stream().map(each -> each.get("context")).distinct().count() > 1) {
            throw new Violation("contexts differ", read + " returns " + siblings);
        }
        return new Seen(
                key,
                read,
                rows.get(key).checkReturned(read, siblings),
                siblings.isEmpty() ? null : siblings.getFirst().get("context"));
    }

    private void write(Chance chance, Seen covered, @Nullable SimulatedNode coordinator) {
        ConsistencyLevel level = chance.happens(0.05) ? ConsistencyLevel.ANY : level(chance);
        boolean isDeletion = !covered.versions().isEmpty() && chance.happens(0.15);
        Query query = recordWrite(covered, level, isDeletion).via(coordinator);
        Response response = scenario.cql.execute(query);
        boolean isOfDroppedTable =
                covered.read() != null
                        && history.mayBeWiped(query.access, covered.read())
                        && !response.isOk()
                        && response.failure().message().startsWith("Invalid context");
        if (!isOfDroppedTable) {
            checkAvailable(query, response, !isDeletion);
        }
    }

    private Query recordWrite(Seen covered, ConsistencyLevel level, boolean isDeletion) {
        int number = ++lastNumber;
        Key key = covered.key();
        Query query =
                isDeletion
                        ? new Query(
                                level,
                                "DELETE FROM " + table + " USING CONTEXT ? WHERE p = ? AND c = ?",
                                covered.context(),
                                key.p(),
                                key.c())
                        : new Query(
                                level,
                                "UPDATE "
                                        + table
                                        + " USING CONTEXT ? SET v = ?, m = {0: ?} WHERE p = ? AND c = ?",
                                covered.context(),
                                number,
                                number,
                                key.p(),
                                key.c());
        rows.get(key)
                .add(new RowVersions.Write(number, query.access, covered.versions(), isDeletion));
        return query;
    }

    @Override
    public void verify(Observation observation) {
        var found =
                rowsOf(observation).stream()
                        .collect(
                                Collectors.groupingBy(row ->
                                        new Key((Integer) row.get("p"), (Integer) row.get("c"))));
        Access read = observation.asOf();
        rows.forEach((key, row) ->
                row.checkComplete(
                        read, row.checkReturned(read, found.getOrDefault(key, List.of()))));
    }

    @Override
    public void check() {
        super.check();
        rows.forEach((key, row) -> {
            Seen seen = readAtAll(key);
            if (scenario.losses.isEmpty()) {
                row.checkAtomic(seen.read(), seen.versions());
            }
            scenario.cql.insist(() -> recordWrite(readAtAll(key), ConsistencyLevel.ALL, false));
            List<Integer> left = readAtAll(key).versions();
            if (!left.equals(List.of(lastNumber))) {
                throw new Violation(
                        "unmerged siblings",
                        "%s has %s after write %d".formatted(key, left, lastNumber));
            }
        });
    }

    private Seen readAtAll(Key key) {
        Access read =
                Access.during(
                        scenario.world.now(),
                        Long.MAX_VALUE,
                        ConsistencyLevel.ALL,
                        "the final read of " + key);
        return seen(
                key, read, scenario.cql.insist(() -> select(key, ConsistencyLevel.ALL, "")).rows());
    }
}
