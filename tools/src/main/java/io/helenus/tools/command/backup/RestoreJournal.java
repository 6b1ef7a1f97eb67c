package io.helenus.tools.command.backup;

import io.helenus.engine.schema.TableSchema;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The finished steps of a restore, in a text file. A line is a table's id, a space and a step; the step `begin`
/// cancels the table's earlier lines. A line that is lost only makes `--resume` repeat its step.
final class RestoreJournal {
    private static final String BEGIN = "begin";

    private final Path file;
    private final Map<String, Set<String>> steps = new HashMap<>();

    /// Reads the file, if it exists.
    RestoreJournal(Path file) throws IOException {
        this.file = file;
        for (String line : Files.exists(file) ? Files.readAllLines(file) : List.<String>of()) {
            String[] fields = line.split(" ", 2);
            if (fields.length == 2) {
                remember(fields[0], fields[1]);
            }
        }
    }

    private void remember(String table, String step) {
        if (step.equals(BEGIN)) {
            steps.remove(table);
        }
        steps.computeIfAbsent(table, _ -> new HashSet<>()).add(step);
    }

    /// Starts a table from scratch.
    void begin(TableSchema table) throws IOException {
        add(table, BEGIN);
    }

    boolean hasBegun(TableSchema table) {
        return has(table, BEGIN);
    }

    void add(TableSchema table, String step) throws IOException {
        Files.writeString(
                file,
                table.id() + " " + step + "\n",
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
        remember(table.id().toString(), step);
    }

    boolean has(TableSchema table, String step) {
        return steps.getOrDefault(table.id().toString(), Set.of()).contains(step);
    }
}
