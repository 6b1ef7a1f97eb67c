package io.helenus.test.history;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The order that a history imposes on its operations, which are numbered by their index in it.
final class DependencyGraph {
    /// @param reason null for a real-time dependency
    private record Edge(int from, int to, @Nullable Supplier<String> reason) {}

    private final List<Operation> history;
    private final List<List<Edge>> outgoing = new ArrayList<>();
    private final int[] incoming;

    DependencyGraph(List<Operation> history) {
        this.history = history;
        history.forEach(_ -> outgoing.add(new ArrayList<>()));
        incoming = new int[history.size()];
    }

    /// @param reason completes "A precedes B: "
    void addDependency(int from, int to, Supplier<String> reason) {
        add(new Edge(from, to, reason));
    }

    void addRealTime(int from, int to) {
        add(new Edge(from, to, null));
    }

    private void add(Edge edge) {
        outgoing.get(edge.from).add(edge);
        incoming[edge.to]++;
    }

    Optional<Anomaly> shortestCycle() {
        return unordered()
                .mapToObj(this::shortestCycleThrough)
                .filter(cycle -> !cycle.isEmpty())
                .min(Comparator.comparingInt(List::size))
                .map(cycle -> explain(mergeRealTime(cycle)));
    }

    /// The operations that a topological sort leaves over: those on a cycle or after one.
    private IntStream unordered() {
        int[] waiting = incoming.clone();
        Queue<Integer> ready = new ArrayDeque<>();
        IntStream.range(0, waiting.length).filter(i -> waiting[i] == 0).forEach(ready::add);
        while (!ready.isEmpty()) {
            for (Edge edge : outgoing.get(ready.remove())) {
                if (--waiting[edge.to] == 0) {
                    ready.add(edge.to);
                }
            }
        }
        return IntStream.range(0, waiting.length).filter(i -> waiting[i] > 0);
    }

    /// By breadth-first search; empty if there is none.
    private List<Edge> shortestCycleThrough(int start) {
        Edge[] reachedBy = new Edge[history.size()];
        Queue<Integer> next = new ArrayDeque<>(List.of(start));
        while (!next.isEmpty() && reachedBy[start] == null) {
            for (Edge edge : outgoing.get(next.remove())) {
                if (reachedBy[edge.to] == null) {
                    reachedBy[edge.to] = edge;
                    next.add(edge.to);
                }
            }
        }
        List<Edge> cycle = new ArrayList<>();
        for (Edge edge = reachedBy[start]; edge != null; ) {
            cycle.addFirst(edge);
            edge = edge.from == start ? null : reachedBy[edge.from];
        }
        return cycle;
    }

    /// Real-time order is transitive, so the operations inside a chain of such edges explain nothing.
    private static List<Edge> mergeRealTime(List<Edge> cycle) {
        int first = 0;
        while (cycle.get(first).reason == null) {
            first++;
        }
        List<Edge> merged = new ArrayList<>();
        for (int i = 0; i < cycle.size(); i++) {
            Edge edge = cycle.get((first + i) % cycle.size());
            boolean continuesChain = edge.reason == null && merged.getLast().reason == null;
            merged.add(continuesChain ? new Edge(merged.removeLast().from, edge.to, null) : edge);
        }
        return merged;
    }

    private Anomaly explain(List<Edge> cycle) {
        StringBuilder text = new StringBuilder("no serial order exists, because");
        for (Edge edge : cycle) {
            String from = history.get(edge.from).name();
            String to = history.get(edge.to).name();
            String reason =
                    edge.reason == null
                            ? "%s ended before %s began (real-time)".formatted(from, to)
                            : edge.reason.get();
            text.append("\n  %s precedes %s: %s".formatted(from, to, reason));
        }
        return new Anomaly(
                Anomaly.Kind.CYCLE,
                text.toString(),
                cycle.stream().map(edge -> history.get(edge.from)).toList());
    }
}
