package io.helenus.test.simulation.cluster.serial;

import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.test.history.ListAppendChecker;
import io.helenus.test.history.Operation;
import io.helenus.test.history.Operation.Append;
import io.helenus.test.history.Operation.Outcome;
import io.helenus.test.history.Operation.Read;
import io.helenus.test.simulation.cluster.Scenario;
import io.helenus.test.simulation.cluster.Violation;
import io.helenus.test.simulation.cluster.model.Access;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The requests of a workload, and their safety checks. Each incarnation of a row is a list of its own. An append that
/// overlaps a wipe belongs to the incarnation in which it was read, if any. A read that overlaps one is not ordered.
final class ListHistory {
    final List<Call> calls = new ArrayList<>();
    private final Map<Integer, Call> writers = new HashMap<>();

    /// The time by which acknowledged early writes must be visible. Before it they have no order.
    private long activation = Long.MAX_VALUE;

    void add(Call call) {
        calls.add(call);
        call.appends.keySet().forEach(value -> writers.put(value, call));
    }

    void activatedBy(long time) {
        activation = Math.min(activation, time);
    }

    List<ListRow> writtenRows() {
        return calls.stream().flatMap(call -> call.appends.values().stream()).distinct().toList();
    }

    /// What holds for any read, isolated or not: it has only values that may exist, once, and the last one in both columns.
    void checkValues(Access read, Map<ListRow, Version> content) {
        content.forEach((row, version) -> {
            Set<Integer> seen = new HashSet<>();
            Call writer = null;
            for (int value : version.values()) {
                writer = writers.get(value);
                if (writer == null || !row.equals(writer.appends.get(value)) || !seen.add(value)) {
                    throw violation("surplus append", read, row, version, writer);
                }
                if (writer.outcome == Outcome.ABORTED) {
                    throw violation("aborted append is visible", read, row, version, writer);
                }
                if (!row.table().history().maySee(read, writer.access)) {
                    throw violation("wiped or future append", read, row, version, writer);
                }
            }
            if (writer == null
                    ? version.last() != null
                    : !writer.isEarly && !version.values().getLast().equals(version.last())) {
                throw violation("torn append", read, row, version, writer);
            }
        });
    }

    /// Checks that a scan has the acknowledged appends that its consistency level must see.
    void checkComplete(
            Access scan, ListTable table, Map<ListRow, Version> content, Predicate<Call> isDue) {
        for (Call call : calls) {
            if (call.outcome == Outcome.COMMITTED
                    && table.history().mustSee(scan, call.access)
                    && isDue.test(call)) {
                call.appends.forEach((value, row) -> {
                    if (row.table().equals(table) && !has(content, row, value)) {
                        throw violation("lost append", scan, row, content.get(row), call);
                    }
                });
            }
        }
    }

    /// Checks that a scan of some tables has all or none of each request's appends, except for wiped tables.
    void checkWhole(Access scan, List<ListTable> tables, Map<ListRow, Version> content) {
        for (Call call : calls) {
            List<ListTable> found =
                    call.appends.entrySet().stream()
                            .filter(append -> has(content, append.getValue(), append.getKey()))
                            .map(append -> append.getValue().table())
                            .filter(table -> !table.isWipedDuring(scan))
                            .toList();
            call.appends.forEach((value, row) -> {
                ListTable table = row.table();
                boolean isDue =
                        found.contains(table)
                                || !found.isEmpty()
                                        && tables.contains(table)
                                        && !table.history().mayBeWiped(scan, call.access);
                if (isDue && !has(content, row, value)) {
                    throw violation("partial transaction", scan, row, content.get(row), call);
                }
            });
        }
    }

    private static boolean has(Map<ListRow, Version> content, ListRow row, int value) {
        return content.getOrDefault(row, Version.EMPTY).values().contains(value);
    }

    private static Violation violation(
            String kind,
            Access read,
            ListRow row,
            @Nullable Version version,
            @Nullable Call writer) {
        return new Violation(
                kind, "%s\n    has %s = %s\n    despite %s".formatted(read, row, version, writer));
    }

    void checkSerializable(Scenario scenario) {
        Map<Integer, Set<Integer>> readIn = incarnationsByValue();
        List<Operation> operations = new ArrayList<>();
        for (Call call : calls) {
            checkValues(call.access, call.reads); // their writers may have aborted since
            List<Append> appends = appendsOf(call, readIn);
            Map<ListRow, Version> versions = observedBy(call, readIn);
            checkValues(call.access, versions);
            Access access = call.access;
            List<Read> reads = new ArrayList<>();
            versions.forEach((row, version) -> {
                if (!row.table().isWipedDuring(access)) {
                    reads.add(
                            new Read(
                                    key(row, row.table().firstIncarnation(access)),
                                    version.values()));
                }
            });
            call.leases.forEach((lease, isExpired) -> {
                if (lease.isComparable(scenario, access)) {
                    reads.add(lease.read(isExpired));
                }
            });

            String name = "T" + operations.size();
            Outcome outcome = access.isAcknowledged() ? Outcome.COMMITTED : call.outcome;
            if (call.isEarly) {
                boolean mayBeLost =
                        access.level == ConsistencyLevel.ANY
                                || scenario.health.mayUseSubstitutes(access)
                                || scenario.losses.mayLoseAllCopies(access, Long.MAX_VALUE);
                operations.add(
                        new Operation(
                                name,
                                0,
                                Math.max(access.end(), activation),
                                mayBeLost ? Outcome.UNKNOWN : outcome,
                                reads,
                                appends));
            } else if (call.mayApplyAgain()) {
                appends.stream()
                        .collect(
                                Collectors.groupingBy(
                                        Append::key, TreeMap::new, Collectors.toList()))
                        .forEach((key, some) ->
                                operations.add(
                                        new Operation(
                                                name + " in " + key,
                                                access.begin(),
                                                access.end(),
                                                Outcome.UNKNOWN,
                                                List.of(),
                                                some)));
            } else {
                operations.add(
                        new Operation(name, access.begin(), access.end(), outcome, reads, appends));
            }
        }
        calls.stream()
                .flatMap(call -> call.leases.keySet().stream())
                .distinct()
                .forEach(lease -> operations.add(lease.expiry(scenario.health.clockError())));
        calls.stream()
                .filter(call ->
                        call.isInDoubt
                                && call.appends.keySet().stream().anyMatch(readIn::containsKey))
                .forEach(this::checkSettled);
        ListAppendChecker.check(operations)
                .ifPresent(anomaly -> {
                    throw new Violation("not serializable", anomaly.toString());
                });
    }

    /// A serial read settles a write with an unknown outcome. So if that was ever applied, each such read after its error has it.
    private void checkSettled(Call applied) {
        for (Call read : calls) {
            if (!read.level.isSerial() || read.access.begin() <= applied.access.end()) {
                continue;
            }
            applied.appends.forEach((value, row) -> {
                if (read.reads.containsKey(row)
                        && !has(read.reads, row, value)
                        && !row.table().history().mayBeWiped(read.access, applied.access)) {
                    throw violation(
                            "unsettled write", read.access, row, read.reads.get(row), applied);
                }
            });
        }
    }

    /// What a request has read, including its condition if that is known to have held.
    private static Map<ListRow, Version> observedBy(Call call, Map<Integer, Set<Integer>> readIn) {
        Map<ListRow, Version> versions = new LinkedHashMap<>(call.reads);
        if (call.outcome == Outcome.COMMITTED
                || call.appends.keySet().stream().anyMatch(readIn::containsKey)) {
            versions.putAll(call.condition);
        }
        return versions;
    }

    /// The incarnations in which each value was observed.
    private Map<Integer, Set<Integer>> incarnationsByValue() {
        Map<Integer, Set<Integer>> readIn = new HashMap<>();
        int known;
        do { // each new value shows that its writer's condition has held
            known = readIn.size();
            for (Call call : calls) {
                addObserved(call.access, call.reads, readIn);
                addObserved(call.access, observedBy(call, readIn), readIn);
            }
        } while (readIn.size() > known);
        return readIn;
    }

    private static void addObserved(
            Access access, Map<ListRow, Version> versions, Map<Integer, Set<Integer>> readIn) {
        versions.forEach((row, version) -> {
            if (!row.table().isWipedDuring(access)) {
                int incarnation = row.table().firstIncarnation(access);
                for (int value : version.values()) {
                    readIn.computeIfAbsent(value, _ -> new TreeSet<>()).add(incarnation);
                }
            }
        });
    }

    private static List<Append> appendsOf(Call call, Map<Integer, Set<Integer>> readIn) {
        List<Append> appends = new ArrayList<>();
        call.appends.forEach((value, row) -> {
            Set<Integer> incarnations =
                    row.table().isWipedDuring(call.access)
                            ? readIn.getOrDefault(value, Set.of())
                            : Set.of(row.table().firstIncarnation(call.access));
            if (incarnations.size() > 1 && !call.mayApplyAgain()) {
                throw new Violation("append outlives a wipe", value + " of " + call);
            }
            incarnations.forEach(each -> appends.add(new Append(key(row, each), value)));
        });
        return call.outcome == Outcome.ABORTED ? List.of() : appends;
    }

    private static String key(ListRow row, int incarnation) {
        return row + "#" + incarnation;
    }
}
