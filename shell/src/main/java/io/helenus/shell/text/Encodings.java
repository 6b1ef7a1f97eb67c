package io.helenus.shell.text;

import java.nio.charset.Charset;
import java.nio.charset.UnsupportedCharsetException;
import java.util.Locale;

/// Finds a character set by its name in Java, Python, PostgreSQL or MySQL. Case and punctuation do not matter.
public final class Encodings {
    private static final String MARKED_UTF_8 = "utf8sig";

    private Encodings() {}

    /// @throws IllegalArgumentException if the name is unknown
    public static Charset forName(String name) {
        String key = fold(name);
        String translated =
                switch (key) {
                    case "utf8", MARKED_UTF_8, "utf", "u8", "cp65001", "utf8mb3", "utf8mb4" ->
                            "UTF-8";
                    case "u16", "u32" -> "UTF-" + key.substring(1);
                    case "latin", "latin1", "8859" -> "ISO-8859-1";
                    case "latin7", "l7" -> "ISO-8859-13";
                    // Java has IBM's code pages under these names, and Python has Microsoft's.
                    case "cp874", "cp932", "cp936", "cp949", "cp950" -> "MS" + key.substring(2);
                    case "uhc" -> "MS949";
                    case "macintosh" -> "MacRoman";
                    case "maclatin2" -> "MacCentralEurope";
                    case "macromanian" -> "MacRomania";
                    case "shiftjis2004", "shiftjisx0213" -> "x-SJIS_0213";
                    default ->
                            key.matches("win\\d+")
                                    ? "windows-" + key.substring("win".length())
                                    : name;
                };
        try {
            return Charset.forName(translated);
        } catch (IllegalArgumentException _) {
            return Charset.availableCharsets().values().stream()
                    .filter(each ->
                            fold(each.name()).equals(key)
                                    || each.aliases().stream()
                                            .map(Encodings::fold)
                                            .anyMatch(key::equals))
                    .findFirst()
                    .orElseThrow(() -> new UnsupportedCharsetException(name));
        }
    }

    /// Whether the name asks for a byte order mark that the character set does not write itself.
    public static boolean needsMark(String name) {
        return fold(name).equals(MARKED_UTF_8);
    }

    private static String fold(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("[-_ .:]", "");
    }
}
