package io.helenus.shell.help;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import org.jspecify.annotations.Nullable;

/// Lists the topics of HELP, and finds their texts.
public final class HelpTexts {
    private static final URI INDEX = URI.create("manual/cql/index.md");
    private static final String COMMAND = "== ";
    private static final String CQL_ALIASES = "=> ";

    private static final List<String> COMMANDS = new ArrayList<>();
    private static final Map<String, String> COMMAND_TEXTS = new HashMap<>();
    private static final Map<String, String> TOPIC_BY_ALIAS = new HashMap<>();

    static {
        for (String line : resource("help.txt").lines().toList()) {
            if (line.startsWith(COMMAND) || line.startsWith(CQL_ALIASES)) {
                List<String> names = List.of(line.substring(COMMAND.length()).split(" "));
                names.forEach(name -> TOPIC_BY_ALIAS.put(name, names.getFirst()));
                if (line.startsWith(COMMAND)) {
                    COMMANDS.add(names.getFirst());
                }
            } else if (!line.startsWith("#") && !COMMANDS.isEmpty()) {
                COMMAND_TEXTS.merge(COMMANDS.getLast(), line + "\n", String::concat);
            }
        }
    }

    private HelpTexts() {}

    public static List<String> commands() {
        return List.copyOf(COMMANDS);
    }

    public static List<String> cqlTopics() {
        return sections().keySet().stream().filter(topic -> !COMMANDS.contains(topic)).toList();
    }

    /// Null if there is no such topic. Its words are separated by spaces or underscores.
    public static @Nullable String of(String name) {
        String topic = TOPIC_BY_ALIAS.getOrDefault(topic(name), topic(name));
        String text = COMMAND_TEXTS.getOrDefault(topic, "").strip();
        if (!text.isEmpty()) {
            return text;
        }
        URI section = sections().get(topic);
        return section == null
                ? null
                : Markdown.plainText(markdown(section)) + "\n\nFrom " + section;
    }

    /// The targets of the index's links, by topic.
    static Map<String, URI> sections() {
        Map<String, URI> sections = new TreeMap<>();
        Matcher link = Markdown.LINK.matcher(markdown(INDEX));
        while (link.find()) {
            sections.put(topic(link.group(1)), INDEX.resolve(link.group(2)));
        }
        return sections;
    }

    static String markdown(URI section) {
        String page = resource(section.getPath());
        return section.getFragment() == null ? page : Markdown.section(page, section.getFragment());
    }

    private static String topic(String name) {
        return name.replace("`", "").replace(' ', '_').replace('-', '_').toUpperCase(Locale.ROOT);
    }

    private static String resource(String name) {
        try (InputStream in = HelpTexts.class.getResourceAsStream("/io/helenus/shell/" + name)) {
            if (in == null) {
                throw new IOException(name + " is missing from the shell's jar");
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
