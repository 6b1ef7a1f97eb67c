package io.helenus.tools.command.nodetool.compat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/// One entry of the table `inapplicable.txt`, which describes its own format.
///
/// @param commands the names that it applies to; `*` for all commands
/// @param arguments options of the commands, or one of their arguments; empty if it is about the commands as a whole
record Inapplicable(List<String> commands, List<String> arguments, Outcome outcome, String reason) {
    enum Outcome {
        NOTHING_TO_DO,
        UNSUPPORTED
    }

    Inapplicable {
        commands = List.copyOf(commands);
        arguments = List.copyOf(arguments);
    }

    static List<Inapplicable> readAll() {
        InputStream table =
                Objects.requireNonNull(Inapplicable.class.getResourceAsStream("inapplicable.txt"));
        List<Inapplicable> all = new ArrayList<>();
        try (BufferedReader in =
                new BufferedReader(new InputStreamReader(table, StandardCharsets.UTF_8))) {
            Outcome outcome = Outcome.UNSUPPORTED;
            for (String line; (line = in.readLine()) != null; ) {
                if (line.startsWith("[")) {
                    outcome = Outcome.valueOf(line.substring(1, line.length() - 1));
                } else if (!line.isEmpty() && !line.startsWith("#")) {
                    List<String> words = List.of(line.split(" "));
                    List<String> commands = List.of(words.getFirst().split(","));
                    all.add(
                            new Inapplicable(
                                    commands,
                                    words.subList(1, words.size()),
                                    outcome,
                                    in.readLine().strip()));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return all;
    }

    boolean isAboutOptions() {
        return !arguments.isEmpty() && arguments.getFirst().startsWith("-");
    }

    /// The line for the operator.
    String message(String subject) {
        String verdict =
                switch (outcome) {
                    case NOTHING_TO_DO -> isAboutOptions() ? "has no effect" : "has nothing to do";
                    case UNSUPPORTED -> "is not supported";
                };
        return "%s %s: %s".formatted(subject, verdict, reason);
    }
}
