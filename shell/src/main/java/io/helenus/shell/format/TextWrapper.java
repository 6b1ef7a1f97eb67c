package io.helenus.shell.format;

import java.util.ArrayList;
import java.util.List;
import org.jline.utils.AttributedString;

/// Breaks a value into lines, at spaces where possible. Each line has its own colour codes.
final class TextWrapper {
    private TextWrapper() {}

    static List<FormattedText> wrap(FormattedText value, int width) {
        if (value.width() <= width) {
            return List.of(value);
        }
        AttributedString styled = AttributedString.fromAnsi(value.colored());
        String text = styled.toString();
        List<FormattedText> lines = new ArrayList<>();
        int start = 0;
        while (start < text.length()) {
            int end = lineEnd(text, start, width);
            String plain = text.substring(start, end);
            String colored = styled.subSequence(start, end).toAnsi();
            lines.add(new FormattedText(plain, colored, DisplayWidth.of(plain)));
            start = text.startsWith(" ", end) ? end + 1 : end;
        }
        return lines;
    }

    private static int lineEnd(String text, int start, int width) {
        int space = -1;
        int columns = 0;
        for (int i = start; i < text.length(); ) {
            int codePoint = text.codePointAt(i);
            if (codePoint == ' ' && columns > width / 3) {
                space = i;
            }
            columns += DisplayWidth.of(codePoint);
            if (columns > width && i > start) {
                return space < 0 ? i : space;
            }
            i += Character.charCount(codePoint);
        }
        return text.length();
    }
}
