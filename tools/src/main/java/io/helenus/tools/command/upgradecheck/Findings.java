package io.helenus.tools.command.upgradecheck;

import io.helenus.engine.util.json.Json;
import io.helenus.shell.format.ControlCharacters;
import java.io.PrintWriter;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/// The breaks that were found, each with the nodes, tables, roles or statements that it affects.
final class Findings {
    private static final int SUBJECTS_PRINTED = 10;

    private final Map<Break, SortedSet<String>> subjects = new EnumMap<>(Break.class);
    private final Set<Break> ignored;

    Findings(Set<Break> ignored) {
        this.ignored = ignored;
    }

    void add(Break found, String subject) {
        if (!ignored.contains(found)) {
            subjects.computeIfAbsent(found, _ -> new TreeSet<>()).add(subject);
        }
    }

    boolean requiresAction() {
        return !at(Break.Level.REQUIRED).isEmpty();
    }

    private List<Map.Entry<Break, SortedSet<String>>> at(Break.Level level) {
        return subjects.entrySet().stream().filter(each -> each.getKey().level == level).toList();
    }

    void print(PrintWriter out) {
        for (Break.Level level : Break.Level.values()) {
            if (!at(level).isEmpty()) {
                out.printf("%s:%n%n", level.heading);
                at(level).forEach(each -> print(each.getKey(), each.getValue(), out));
            }
        }
    }

    private static void print(Break found, Set<String> affected, PrintWriter out) {
        out.printf("  [%s] %s%n", found, found.change);
        affected.stream()
                .limit(SUBJECTS_PRINTED)
                .forEach(subject -> out.println("    - " + ControlCharacters.escape(subject)));
        if (affected.size() > SUBJECTS_PRINTED) {
            out.printf(
                    "    - and %s more, which --json lists%n", affected.size() - SUBJECTS_PRINTED);
        }
        out.printf("    %s%n%n", found.step);
    }

    Json.Members json() {
        List<Json> all =
                subjects.entrySet().stream()
                        .map(each -> json(each.getKey(), each.getValue()))
                        .toList();
        return Json.object().put("findings", new Json.Items(all));
    }

    private static Json json(Break found, Set<String> affected) {
        return Json.object()
                .put("name", found.toString())
                .put("level", found.level.name().toLowerCase(Locale.ROOT))
                .put("change", found.change)
                .put("step", found.step)
                .putTexts("affects", affected);
    }
}
