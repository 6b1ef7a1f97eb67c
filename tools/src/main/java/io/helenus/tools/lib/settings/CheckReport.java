package io.helenus.tools.lib.settings;

import io.helenus.engine.config.SettingNote;
import io.helenus.engine.config.Settings;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Prints the sections of `helenus config check`. A section without entries is left out.
public final class CheckReport {
    private static final int LINE_CHARS = 100;

    private final PrintWriter out;

    public CheckReport(PrintWriter out) {
        this.out = out;
    }

    public void notes(List<SettingNote> notes) {
        List<String> translated = new ArrayList<>();
        Map<String, List<String>> ignoredByReason = new LinkedHashMap<>();
        for (SettingNote note : notes) {
            switch (note.outcome()) {
                case TRANSLATED -> translated.add(note.name() + " -> " + note.detail());
                case IGNORED ->
                        ignoredByReason
                                .computeIfAbsent(note.detail(), _ -> new ArrayList<>())
                                .add(note.name());
            }
        }
        List<String> ignored = new ArrayList<>();
        ignoredByReason.forEach((reason, names) -> {
            ignored.add(reason + ":");
            ignored.addAll(wrapped(names));
        });
        section("Translated", translated);
        section("Ignored", ignored);
    }

    /// Prints the values that the node would use in place of the defaults, and always its data directory.
    public void effective(Settings settings, Settings defaults) {
        Map<String, String> byDefault = defaults.texts();
        List<String> lines = new ArrayList<>();
        settings.texts()
                .forEach((name, text) -> {
                    if (!text.equals(byDefault.get(name)) || name.equals("data_file_directories")) {
                        lines.add(name + ": " + text);
                    }
                });
        section("In effect (all other settings have their defaults)", lines);
    }

    public void differingDefaults(Settings settings) {
        Map<String, String> texts = settings.texts();
        List<String> lines = new ArrayList<>();
        settings.differingCassandraDefaults()
                .forEach((name, cassandra) -> {
                    String text = texts.getOrDefault(name, "");
                    lines.add(
                            "%s: %s (Cassandra: %s)"
                                    .formatted(name, text.isEmpty() ? "none" : text, cassandra));
                });
        section("Not set, with a default that differs from Cassandra's", lines);
    }

    public void warnings(List<String> warnings) {
        section("Warnings", warnings);
    }

    public void errors(List<String> problems) {
        section("Errors", problems);
    }

    private static List<String> wrapped(List<String> names) {
        List<String> lines = new ArrayList<>();
        for (String name : names) {
            if (!lines.isEmpty() && lines.getLast().length() + name.length() < LINE_CHARS) {
                lines.add(lines.removeLast() + " " + name);
            } else {
                lines.add("  " + name);
            }
        }
        return lines;
    }

    private void section(String title, List<String> lines) {
        if (!lines.isEmpty()) {
            out.println(title + ":");
            lines.forEach(line -> out.println("  " + line));
            out.println();
        }
    }
}
