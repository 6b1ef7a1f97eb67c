package io.helenus.shell.text;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;

/// The encoding of a text, as detected from its first bytes.
///
/// @param markBytes length of the byte order mark, which is not part of the text
public record MarkedText(Charset charset, int markBytes) {
    /// How many of the first bytes are asked for.
    public static final int HEAD_BYTES = 3;

    /// A mark of UTF-8 or UTF-16, or the zeros that UTF-16 has beside letters of ASCII.
    ///
    /// @param head the first bytes, fewer if there are no more
    /// @param otherwise what it is in if nothing is to be seen
    public static MarkedText of(byte[] head, Charset otherwise) {
        int first = at(head, 0);
        int second = at(head, 1);
        int third = at(head, 2);
        if (first == 0xef && second == 0xbb && third == 0xbf) {
            return new MarkedText(StandardCharsets.UTF_8, 3);
        }
        if (first == 0xff && second == 0xfe) {
            return new MarkedText(StandardCharsets.UTF_16LE, 2);
        }
        if (first == 0xfe && second == 0xff) {
            return new MarkedText(StandardCharsets.UTF_16BE, 2);
        }
        if (first > 0 && second == 0 && third > 0) {
            return new MarkedText(StandardCharsets.UTF_16LE, 0);
        }
        if (first == 0 && second > 0 && third == 0) {
            return new MarkedText(StandardCharsets.UTF_16BE, 0);
        }
        return new MarkedText(otherwise, 0);
    }

    private static int at(byte[] head, int index) {
        return index < head.length ? head[index] & 0xff : -1;
    }
}
