package io.helenus.test.simulation.cluster.operator;

import io.helenus.test.simulation.cluster.Part;
import io.helenus.test.simulation.cluster.Plan;
import io.helenus.test.simulation.cluster.Scenario;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.machine.Chance;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/// Draws the settings of the nodes and the options of the tables.
public final class Configuration implements Part {
    static final List<String> STRATEGIES =
            List.of("SizeTiered", "Leveled", "TimeWindow", "Unified");

    private static final String DICTIONARY =
            "{'class': 'ZstdDictionaryCompressor', 'chunk_length_in_kb': 1, 'training_max_total_sample_size': '16KiB'}";

    private final Map<String, String> settings = new TreeMap<>();

    public Configuration(Scenario scenario) {
        Plan plan = scenario.plan;
        Chance chance = plan.chance("settings");
        settings.put("num_tokens", chance.oneOf("1", "1", "2", "4"));
        settings.put("native_transport_event_loops", chance.oneOf("1", "1", "2"));
        settings.put("block_cache_size", chance.oneOf("0MiB", "3KiB", "32KiB", "8MiB"));
        settings.put("auto_snapshot", chance.oneOf("true", "false"));
        settings.put(
                "commitlog_sync",
                plan.feature("synced-commit-log", 0.7)
                        ? chance.happens(0.15) ? "group" : "batch"
                        : "periodic");
        settings.put("hinted_handoff_enabled", String.valueOf(!plan.feature("no-hints", 0.25)));
        settings.put("max_hint_window", plan.feature("short-hint-window", 0.15) ? "5s" : "3h");
        settings.put("auto_repair_enabled", String.valueOf(plan.feature("auto-repair", 0.5)));
        boolean hasShortGrace = plan.feature("short-grace", 0.3);
        String drawn = plan.chance("compaction").pick(STRATEGIES);
        for (String strategy : STRATEGIES) {
            if (plan.feature(strategy.toLowerCase(Locale.ROOT), strategy.equals(drawn) ? 1 : 0)) {
                scenario.workloads.forEach(
                        each -> each.options.put("compaction", compaction(strategy)));
            }
        }
        if (plan.trait("dictionary", plan.chance("compression").happens(0.25))) {
            scenario.workloads.forEach(each -> each.options.putIfAbsent("compression", DICTIONARY));
        }
        if (hasShortGrace) {
            scenario.workloads.forEach(each -> each.options.put("gc_grace_seconds", "30"));
        }
    }

    public static String compaction(String strategy) {
        return "{'class': '%sCompactionStrategy'%s}"
                .formatted(
                        strategy,
                        switch (strategy) {
                            case "SizeTiered" -> ", 'min_threshold': 2";
                            case "TimeWindow" ->
                                    ", 'compaction_window_unit': 'MINUTES', 'compaction_window_size': 1";
                            default -> "";
                        });
    }

    @Override
    public void configure(SimulatedNode node, Map<String, String> values) {
        values.putAll(settings);
    }
}
