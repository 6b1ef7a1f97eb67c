package io.helenus.test.history;

import io.helenus.test.history.Anomaly.Kind;
import io.helenus.test.history.Operation.Append;
import io.helenus.test.history.Operation.Outcome;
import io.helenus.test.history.Operation.Read;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/// Finds an anomaly in a history of list-append transactions. The package describes the method.
public final class ListAppendChecker {
    private record Observation(int reader, Read read) {
        int length() {
            return read.values().size();
        }
    }

    private final List<Operation> history;
    private final Map<String, Key> keys = new TreeMap<>();
    private final DependencyGraph graph;

    /// Operations whose commit was acknowledged or observed.
    private final BitSet committed = new BitSet();

    private ListAppendChecker(List<Operation> history) {
        this.history = history;
        graph = new DependencyGraph(history);
        for (int i = 0; i < history.size(); i++) {
            Operation operation = history.get(i);
            committed.set(i, operation.outcome() == Outcome.COMMITTED);
            for (Read read : operation.reads()) {
                key(read.key()).add(new Observation(i, read));
            }
            for (Append append : operation.appends()) {
                if (key(append.key()).writers.put(append.value(), i) != null) {
                    throw new IllegalArgumentException("The history has " + append + " twice");
                }
            }
        }
    }

    /// @return empty if the history is strictly serializable
    public static Optional<Anomaly> check(List<Operation> history) {
        return new ListAppendChecker(history).check();
    }

    private Key key(String name) {
        return keys.computeIfAbsent(name, Key::new);
    }

    private Optional<Anomaly> check() {
        for (Key key : keys.values()) {
            Optional<Anomaly> found =
                    key.checkPrefixes()
                            .or(key::checkValues)
                            .or(key::checkAtomicity)
                            .or(key::checkDurability);
            if (found.isPresent()) {
                return found;
            }
        }
        keys.values().forEach(key -> key.order.forEach(value -> committed.set(key.writer(value))));
        keys.values().forEach(Key::addDependencies);
        addRealTime();
        return graph.shortestCycle();
    }

    /// Links each operation only to the latest ones that ended before it began. The other edges follow from these.
    private void addRealTime() {
        List<Integer> byBegin =
                sorted(committed.stream(), Comparator.comparingLong(Operation::begun));
        List<Integer> byEnd =
                sorted(
                        committed.stream()
                                .filter(i -> history.get(i).outcome() == Outcome.COMMITTED),
                        Comparator.comparingLong(Operation::ended));
        Set<Integer> latest = new LinkedHashSet<>();
        int next = 0;
        for (int later : byBegin) {
            long begun = history.get(later).begun();
            for (; next < byEnd.size() && history.get(byEnd.get(next)).ended() < begun; next++) {
                Operation ended = history.get(byEnd.get(next));
                latest.removeIf(earlier -> history.get(earlier).ended() < ended.begun());
                latest.add(byEnd.get(next));
            }
            latest.forEach(earlier -> graph.addRealTime(earlier, later));
        }
    }

    private List<Integer> sorted(IntStream operations, Comparator<Operation> order) {
        return operations.boxed().sorted(Comparator.comparing(history::get, order)).toList();
    }

    private String name(int operation) {
        return history.get(operation).name();
    }

    private Optional<Anomaly> anomaly(Kind kind, String explanation, int... operations) {
        return Optional.of(
                new Anomaly(
                        kind,
                        explanation,
                        IntStream.of(operations).mapToObj(history::get).toList()));
    }

    /// The reads and appends of one list.
    private final class Key {
        private final String key;
        private final List<Observation> observations = new ArrayList<>();
        private final Map<Integer, Integer> writers = new LinkedHashMap<>(); // by value

        /// The longest read, and its reader.
        private List<Integer> order = List.of();

        private int longestReader;

        Key(String key) {
            this.key = key;
        }

        void add(Observation observation) {
            observations.add(observation);
            if (observation.length() > order.size()) {
                order = observation.read.values();
                longestReader = observation.reader;
            }
        }

        int writer(int value) {
            return Objects.requireNonNull(writers.get(value));
        }

        Optional<Anomaly> checkPrefixes() {
            for (Observation each : observations) {
                for (int i = 0; i < each.length(); i++) {
                    int value = each.read.values().get(i);
                    if (value != order.get(i)) {
                        return anomaly(
                                Kind.INCOMPATIBLE_ORDER,
                                "at index %d of %s, %s read %d and %s read %d"
                                        .formatted(
                                                i,
                                                key,
                                                name(each.reader),
                                                value,
                                                name(longestReader),
                                                order.get(i)),
                                each.reader,
                                longestReader);
                    }
                }
            }
            return Optional.empty();
        }

        Optional<Anomaly> checkValues() {
            Set<Integer> seen = new HashSet<>();
            for (int value : order) {
                Integer writer = writers.get(value);
                if (writer == null) {
                    return anomaly(
                            Kind.GARBAGE_READ,
                            readOf(value) + ", which no transaction appended",
                            longestReader);
                }
                if (!seen.add(value)) {
                    return anomaly(
                            Kind.DUPLICATE_APPEND, readOf(value) + " twice", longestReader, writer);
                }
                if (history.get(writer).outcome() == Outcome.ABORTED) {
                    return anomaly(
                            Kind.ABORTED_READ,
                            readOf(value) + ", but " + name(writer) + " was aborted",
                            longestReader,
                            writer);
                }
            }
            return Optional.empty();
        }

        private String readOf(int value) {
            return "%s read %d in %s".formatted(name(longestReader), value, key);
        }

        /// One transaction's appends must be adjacent and in order, and no read may end among them.
        Optional<Anomaly> checkAtomicity() {
            BitSet versionLengths = new BitSet();
            for (int at = 0; at < order.size(); ) {
                int writer = writer(order.get(at));
                List<Integer> values = appendsOf(writer);
                int end = Math.min(order.size(), at + values.size());
                if (!order.subList(at, end).equals(values)) {
                    return intermediateRead(longestReader, writer);
                }
                at = end;
                versionLengths.set(at);
            }
            return observations.stream()
                    .filter(each -> each.length() > 0 && !versionLengths.get(each.length()))
                    .findFirst()
                    .flatMap(each ->
                            intermediateRead(each.reader, writer(each.read.values().getLast())));
        }

        private List<Integer> appendsOf(int writer) {
            return history.get(writer).appends().stream()
                    .filter(append -> append.key().equals(key))
                    .map(Append::value)
                    .toList();
        }

        private Optional<Anomaly> intermediateRead(int reader, int writer) {
            return anomaly(
                    Kind.INTERMEDIATE_READ,
                    "%s appended %s to %s at once, but %s did not read them together"
                            .formatted(name(writer), appendsOf(writer), key, name(reader)),
                    reader,
                    writer);
        }

        Optional<Anomaly> checkDurability() {
            for (int value : unreadValues()) {
                Operation writer = history.get(writer(value));
                for (Observation each : observations) {
                    if (writer.outcome() == Outcome.COMMITTED
                            && writer.ended() < history.get(each.reader).begun()) {
                        return anomaly(
                                Kind.LOST_APPEND,
                                "%s appended %d to %s before %s began, but no read has it"
                                        .formatted(writer.name(), value, key, name(each.reader)),
                                writer(value),
                                each.reader);
                    }
                }
            }
            return Optional.empty();
        }

        private List<Integer> unreadValues() {
            Set<Integer> read = new HashSet<>(order);
            return writers.keySet().stream().filter(value -> !read.contains(value)).toList();
        }

        /// Committed values that no read has come after all others, in an unknown order.
        void addDependencies() {
            List<Integer> unread =
                    unreadValues().stream().filter(value -> committed.get(writer(value))).toList();
            for (int i = 1; i <= order.size(); i++) {
                for (int next : valuesAt(i, unread)) {
                    addWriteWrite(order.get(i - 1), next);
                }
            }
            for (Observation each : observations) {
                if (each.length() > 0) {
                    addWriteRead(each.read.values().getLast(), each.reader);
                }
                for (int next : valuesAt(each.length(), unread)) {
                    addReadWrite(each.reader, next);
                }
            }
        }

        private List<Integer> valuesAt(int index, List<Integer> unread) {
            return index < order.size() ? List.of(order.get(index)) : unread;
        }

        private void addWriteWrite(int value, int next) {
            if (writer(value) != writer(next)) {
                graph.addDependency(
                        writer(value),
                        writer(next),
                        () ->
                                "%s appended %d to %s after %d (write-write)"
                                        .formatted(name(writer(next)), next, key, value));
            }
        }

        private void addWriteRead(int value, int reader) {
            graph.addDependency(
                    writer(value),
                    reader,
                    () -> "%s read %d in %s (write-read)".formatted(name(reader), value, key));
        }

        private void addReadWrite(int reader, int missing) {
            if (reader != writer(missing)) {
                graph.addDependency(
                        reader,
                        writer(missing),
                        () ->
                                "%s read %s without %d (read-write)"
                                        .formatted(name(reader), key, missing));
            }
        }
    }
}
