package io.helenus.shell.format;

import org.jline.utils.WCWidth;

/// Computes the width of a text in terminal columns: two for a wide character, none for a combining one.
final class DisplayWidth {
    private DisplayWidth() {}

    static int of(int codePoint) {
        return codePoint < 0x7f ? 1 : Math.max(0, WCWidth.wcwidth(codePoint));
    }

    static int of(String text) {
        int columns = 0;
        for (int i = 0; i < text.length(); ) {
            int codePoint = text.codePointAt(i);
            columns += of(codePoint);
            i += Character.charCount(codePoint);
        }
        return columns;
    }
}
