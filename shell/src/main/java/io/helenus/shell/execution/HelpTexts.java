package io.helenus.shell.execution;

import io.helenus.cql.CqlWords;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The HELP texts for shell commands and for CQL statements and values: the topics of `cqlsh`, with the texts of
/// `help.txt`.
public final class HelpTexts {
    private static final String FILE = "/io/helenus/shell/help.txt";
    private static final String TOPIC = "== ";
    private static final String PART = "# ";
    private static final String KEYWORDS = "$KEYWORDS";

    private static final List<String> COMMANDS = new ArrayList<>();
    private static final List<String> STATEMENTS = new ArrayList<>();
    private static final Map<String, String> TEXTS = new HashMap<>();

    static {
        int part = 0; // the first says what the file is
        List<String> names = List.of();
        for (String line : file().lines().toList()) {
            if (line.startsWith(PART)) {
                part++;
                names = List.of();
            } else if (line.startsWith(TOPIC)) {
                names = List.of(line.substring(TOPIC.length()).split(" "));
                (part == 2 ? COMMANDS : STATEMENTS).add(names.getFirst());
            } else {
                names.forEach(name -> TEXTS.merge(name, line, (text, more) -> text + "\n" + more));
            }
        }
    }

    private HelpTexts() {}

    private static String file() {
        try (InputStream in = HelpTexts.class.getResourceAsStream(FILE)) {
            if (in == null) {
                throw new IOException(FILE + " is missing");
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static List<String> commands() {
        return List.copyOf(COMMANDS);
    }

    public static List<String> statements() {
        return List.copyOf(STATEMENTS);
    }

    /// Null if there is no such topic.
    static @Nullable String of(String topic) {
        String text = TEXTS.get(topic.toUpperCase(Locale.ROOT));
        return text == null
                ? null
                : text.strip()
                        .replace(
                                KEYWORDS,
                                String.join(
                                        " ",
                                        CqlWords.all().stream()
                                                .filter(CqlWords::isReserved)
                                                .toList()));
    }
}
