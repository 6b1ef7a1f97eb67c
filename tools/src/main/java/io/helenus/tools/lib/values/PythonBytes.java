package io.helenus.tools.lib.values;

import io.helenus.sstable.model.ByteWriter;
import java.util.HexFormat;

/// Bytes as Python prints them, and so pandas writes them: `b'\x00\xff'`.
final class PythonBytes {
    private static final int ASCII_MAX = 0x7f;

    private PythonBytes() {}

    static boolean isOne(String text) {
        boolean isPrefixed = text.startsWith("b'") || text.startsWith("b\"");
        return isPrefixed && text.length() > 2 && text.charAt(text.length() - 1) == text.charAt(1);
    }

    /// @throws BadRowException if it is none
    static byte[] read(String text) throws BadRowException {
        ByteWriter out = new ByteWriter(text.length());
        int at = 2;
        int end = text.length() - 1;
        while (at < end) {
            char c = text.charAt(at++);
            if (c > ASCII_MAX) {
                throw wrong(at);
            }
            if (c != '\\') {
                out.writeByte(c);
                continue;
            }
            char escaped = at < end ? text.charAt(at++) : 0;
            switch (escaped) {
                case '\\', '\'', '"' -> out.writeByte(escaped);
                case 'n' -> out.writeByte('\n');
                case 'r' -> out.writeByte('\r');
                case 't' -> out.writeByte('\t');
                case 'x' -> {
                    boolean isHex =
                            at + 2 <= end
                                    && HexFormat.isHexDigit(text.charAt(at))
                                    && HexFormat.isHexDigit(text.charAt(at + 1));
                    if (!isHex) {
                        throw wrong(at);
                    }
                    out.writeByte(HexFormat.fromHexDigits(text, at, at + 2));
                    at += 2;
                }
                default -> throw wrong(at);
            }
        }
        return out.toArray();
    }

    private static BadRowException wrong(int at) {
        return new BadRowException("invalid Python bytes literal at character %s".formatted(at));
    }
}
