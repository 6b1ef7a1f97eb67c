package io.helenus.tools.lib.records;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;

/// Marks an export as standard CSV, if its values resemble another dialect. The mark is a header whose first name alone has needless
/// quotes, as in `"id",name`, which makes no difference to other readers. Stateless.
public final class StandardCsvMark {
    private static final int BUFFER_BYTES = 64 << 10;
    private static final char ASCII_MAX = 0x7f;

    private StandardCsvMark() {}

    /// Returns the header, marked if the records need it.
    ///
    /// @param parts files of whole records in UTF-8
    public static String header(String plain, char delimiter, List<Path> parts) throws IOException {
        int end = plain.indexOf(delimiter);
        if (end > 0 && !plain.startsWith("\"")) {
            for (Path part : parts) {
                if (isAmbiguous(part, delimiter)) {
                    return '"' + plain.substring(0, end) + '"' + plain.substring(end);
                }
            }
        }
        return plain;
    }

    /// Looks for a backslash that could be an escape, and among tabs for quotes that join lines.
    private static boolean isAmbiguous(Path part, char delimiter) throws IOException {
        byte[] buffer = new byte[BUFFER_BYTES];
        boolean isQuoted = false;
        byte previous = 0;
        try (InputStream in = Files.newInputStream(part)) {
            for (int length = in.read(buffer); length >= 0; length = in.read(buffer)) {
                for (int i = 0; i < length; i++) {
                    byte c = buffer[i];
                    boolean isLineBreak = c == '\n' || c == '\r';
                    boolean maySeparate = isLineBreak || c == delimiter || delimiter > ASCII_MAX;
                    if (previous == '\\' && (c == '\\' || c == '"' || maySeparate)
                            || isLineBreak && isQuoted && delimiter == '\t') {
                        return true;
                    }
                    isQuoted ^= c == '"';
                    previous = c;
                }
            }
        }
        return false;
    }

    static boolean isIn(RawRow header, char delimiter) {
        return header.fieldCount() > 1
                && header.isQuoted(0)
                && !header.field(0).isEmpty()
                && !header.field(0).startsWith("#") // quoted so that it is no comment
                && header.field(0).chars().noneMatch(c -> c == delimiter || c == '"')
                && IntStream.range(1, header.fieldCount()).anyMatch(i -> !header.isQuoted(i));
    }
}
