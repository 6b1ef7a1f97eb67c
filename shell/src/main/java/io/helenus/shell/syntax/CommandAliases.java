package io.helenus.shell.syntax;

import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/// Translates the spellings of psql and MySQL into the shell's own commands.
final class CommandAliases {
    private static final Map<String, String> BACKSLASH =
            new TreeMap<>(
                    Map.of(
                            "\\?", "HELP",
                            "\\c", "USE",
                            "\\d", "DESCRIBE",
                            "\\dt", "SHOW TABLES",
                            "\\e", "EDIT",
                            "\\l", "DESCRIBE KEYSPACES",
                            "\\q", "EXIT",
                            "\\timing", "TIMING",
                            "\\watch", "WATCH",
                            "\\x", "EXPAND"));
    private static final Pattern KEYSPACES =
            Pattern.compile("(?i)^SHOW\\s+(KEYSPACES|DATABASES|SCHEMAS)\\b");
    private static final Pattern TABLE =
            Pattern.compile("(?i)^SHOW\\s+(CREATE\\s+TABLE|COLUMNS\\s+(FROM|IN))\\b");

    private CommandAliases() {}

    /// Returns any other text unchanged.
    static String expand(String text) throws CommandException {
        String first = CommandParser.firstWord(text).toLowerCase(Locale.ROOT);
        if (first.equals("show")) {
            String described = KEYSPACES.matcher(text).replaceFirst("DESCRIBE KEYSPACES");
            return TABLE.matcher(described).replaceFirst("DESCRIBE TABLE");
        }
        if (!text.startsWith("\\")) {
            return text;
        }
        String command = BACKSLASH.get(first);
        if (command == null) {
            throw new CommandException(
                    "Unknown command %s; expected one of %s."
                            .formatted(first, String.join(" ", BACKSLASH.keySet())));
        }
        String rest = text.substring(first.length());
        if (!CommandParser.firstWord(rest).isEmpty()) {
            return command + rest;
        }
        return switch (command) {
            case "DESCRIBE" -> "SHOW TABLES";
            case "TIMING", "EXPAND" -> command + " TOGGLE";
            default -> command;
        };
    }
}
