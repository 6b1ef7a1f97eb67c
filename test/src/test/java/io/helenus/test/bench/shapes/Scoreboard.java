package io.helenus.test.bench.shapes;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;

/// Keeps each server's best round of each shape, and compares the other servers with the first.
final class Scoreboard {
    /// A round in which the JIT compiler took more of the CPU time is marked.
    private static final double WARM_JIT_PERCENT = 10;

    /// A ratio is another server's CPU time divided by that of the first.
    record Ratios(int shapes, double median, double worst, String worstShape) {}

    private final List<String> servers;
    private final Map<String, Map<String, Measurement>> best = new LinkedHashMap<>();

    Scoreboard(List<String> servers) {
        this.servers = servers;
    }

    void add(String shape, String server, Measurement round) {
        best.computeIfAbsent(shape, _ -> new HashMap<>())
                .merge(
                        server,
                        round,
                        BinaryOperator.minBy(Comparator.comparingDouble(Measurement::micros)));
    }

    /// Empty if no shape was measured on both servers.
    Optional<Ratios> ratios(String other) {
        List<Map.Entry<String, Double>> sorted = new ArrayList<>();
        best.forEach((shape, rounds) ->
                ratio(rounds, other).ifPresent(ratio -> sorted.add(Map.entry(shape, ratio))));
        if (sorted.isEmpty()) {
            return Optional.empty();
        }
        sorted.sort(Map.Entry.comparingByValue());
        int count = sorted.size();
        double median =
                (sorted.get((count - 1) / 2).getValue() + sorted.get(count / 2).getValue()) / 2;
        return Optional.of(
                new Ratios(
                        count, median, sorted.getFirst().getValue(), sorted.getFirst().getKey()));
    }

    private Optional<Double> ratio(Map<String, Measurement> rounds, String other) {
        Measurement first = rounds.get(servers.getFirst());
        Measurement second = rounds.get(other);
        return first == null || second == null
                ? Optional.empty()
                : Optional.of(second.micros() / first.micros());
    }

    /// A Markdown table, and a summary for each other server.
    @Override
    public String toString() {
        List<String> others = servers.subList(1, servers.size());
        StringBuilder text =
                new StringBuilder("| CPU per request, us | " + servers.getFirst() + " |");
        others.forEach(other -> text.append(" ").append(other).append(" | ratio |"));
        text.append("\n|---|---:|").append("---:|---:|".repeat(others.size()));
        best.forEach((shape, rounds) -> {
            text.append(
                    "\n| %-31s | %10s |".formatted(shape, cost(rounds.get(servers.getFirst()))));
            for (String other : others) {
                text.append(
                        " %10s | %7s |"
                                .formatted(
                                        cost(rounds.get(other)),
                                        ratio(rounds, other).map(Scoreboard::rounded).orElse("")));
            }
        });
        text.append("\n\n* not warm: the JIT compiler took over a tenth of the CPU time\n");
        others.forEach(
                other -> ratios(other).ifPresent(ratios -> text.append(summary(other, ratios))));
        return text.toString();
    }

    private String summary(String other, Ratios ratios) {
        return "%s / %s over %s shapes: median %s, worst %s (%s)\n"
                .formatted(
                        other,
                        servers.getFirst(),
                        ratios.shapes(),
                        rounded(ratios.median()),
                        rounded(ratios.worst()),
                        ratios.worstShape());
    }

    private static String cost(@Nullable Measurement round) {
        return round == null
                ? ""
                : String.format(
                        Locale.ROOT,
                        "%.1f%s",
                        round.micros(),
                        round.cpu().jitPercent() > WARM_JIT_PERCENT ? "*" : " ");
    }

    private static String rounded(double ratio) {
        return String.format(Locale.ROOT, "%.2f", ratio);
    }
}
