package io.helenus.engine.query.json;

import io.helenus.engine.types.CqlType;
import io.helenus.engine.types.CustomType;
import io.helenus.engine.types.Elements;
import io.helenus.engine.types.MapType;
import io.helenus.engine.types.NativeType;
import io.helenus.engine.types.TupleType;
import io.helenus.engine.types.UserType;
import io.helenus.sstable.model.ByteWriter;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// Writes the values of one type as JSON in UTF-8. Keep it for many values. Any thread.
public final class JsonWriter {
    private static final byte[] NULL = ascii("null");
    private static final byte[] EMPTY = ascii("\"\"");
    private static final byte[] AFTER_NAME = ascii(": ");
    private static final byte[] HEX = ascii("0123456789ABCDEF");
    private static final byte[] LOWER_HEX = ascii("0123456789abcdef");
    private static final int FIRST_PRINTABLE = 0x20;
    private static final long EACH_BYTE = 0x0101010101010101L;

    /// The end of a timestamp's literal.
    private static final String TIME_OF_DAY = "THH:mm:ss.SSSZ'";

    /// Holds a UUID in its quotes.
    private static final int LITERAL_CHARS = 40;

    private final CqlType type;

    /// Of the type's subtypes, made on first use. Threads may race to set them.
    private final @Nullable JsonWriter[] parts;

    /// What precedes the value in its object: a comma unless it is the first member, the name and a colon. Empty for no member.
    private final byte[] prefix;

    private JsonWriter(CqlType type, byte[] prefix) {
        this.type = type;
        this.prefix = prefix;
        parts = new JsonWriter[type.subTypes().size()];
    }

    public static JsonWriter of(CqlType type) {
        return new JsonWriter(type, new byte[0]);
    }

    /// Writes the member of an object that has an index, with its name. A name with upper case letters gets quotes of its own.
    public static JsonWriter ofMember(int index, String name, CqlType type) {
        String shown = name.equals(name.toLowerCase(Locale.ROOT)) ? name : "\"" + name + "\"";
        ByteWriter out = new ByteWriter();
        separate(index, out);
        byte[] bytes = shown.getBytes(StandardCharsets.UTF_8);
        quote(bytes, 0, bytes.length, out);
        return new JsonWriter(type, out.writeBytes(AFTER_NAME).toArray());
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    private static void separate(int index, ByteWriter out) {
        if (index > 0) {
            out.writeByte(',').writeByte(' ');
        }
    }

    private JsonWriter part(int index) {
        JsonWriter part = parts[index];
        if (part == null) {
            CqlType subType = type.subTypes().get(index);
            part =
                    type instanceof UserType user
                            ? ofMember(index, user.fieldNames().get(index), subType)
                            : of(subType);
            parts[index] = part;
        }
        return part;
    }

    /// @param length negative for null
    public void write(byte[] value, int offset, int length, ByteWriter out) {
        if (prefix.length > 0) {
            out.writeFew(prefix, 0, prefix.length);
        }
        if (length < 0) {
            out.writeBytes(NULL);
        } else if (type instanceof NativeType nativeType) {
            writeScalar(nativeType, value, offset, length, out);
        } else if (type instanceof CustomType) {
            blob(value, offset, length, out);
        } else {
            writeParts(new Elements().wrap(type, value, offset, length), out);
        }
    }

    private static void writeScalar(
            NativeType type, byte[] value, int offset, int length, ByteWriter out) {
        if (type == NativeType.TEXT || type == NativeType.ASCII) {
            quote(value, offset, length, out);
        } else if (type == NativeType.BLOB) {
            blob(value, offset, length, out);
        } else if (length == 0) {
            out.writeBytes(type == NativeType.BOOLEAN ? NULL : EMPTY);
        } else {
            StringBuilder literal = new StringBuilder(LITERAL_CHARS);
            type.format(literal, value, offset, length);
            respell(type, literal, out);
        }
    }

    /// Writes a CQL literal as JSON spells it.
    private static void respell(NativeType type, StringBuilder literal, ByteWriter out) {
        int end = literal.length();
        switch (type) {
            case FLOAT, DOUBLE -> {
                if (literal.charAt(end - 1) > '9') { // NaN or Infinity
                    out.writeBytes(NULL);
                } else {
                    copy(literal, 0, end, out);
                }
            }
            case TIMESTAMP -> {
                literal.setCharAt(end - TIME_OF_DAY.length(), ' ');
                copyQuoted(literal, 1, end - 1, out);
            }
            case DATE, TIME, INET -> copyQuoted(literal, 1, end - 1, out);
            case UUID, TIMEUUID -> copyQuoted(literal, 0, end, out);
            // A duration of no length has no parts.
            case DURATION -> copyQuoted(literal, 0, "0s".contentEquals(literal) ? 0 : end, out);
            default -> copy(literal, 0, end, out);
        }
    }

    private static void copyQuoted(StringBuilder ascii, int from, int to, ByteWriter out) {
        copy(ascii, from, to, out.writeByte('"'));
        out.writeByte('"');
    }

    private static void copy(StringBuilder ascii, int from, int to, ByteWriter out) {
        int at = out.length();
        byte[] bytes = out.setLength(at + to - from).array();
        for (int i = from; i < to; i++) {
            bytes[at + i - from] = (byte) ascii.charAt(i);
        }
    }

    private static void blob(byte[] value, int offset, int length, ByteWriter out) {
        int at = out.writeByte('"').writeByte('0').writeByte('x').length();
        byte[] bytes = out.setLength(Math.addExact(at, Math.multiplyExact(2, length))).array();
        for (int i = 0; i < length; i++) {
            bytes[at + 2 * i] = LOWER_HEX[value[offset + i] >> 4 & 0xF];
            bytes[at + 2 * i + 1] = LOWER_HEX[value[offset + i] & 0xF];
        }
        out.writeByte('"');
    }

    /// UTF-8 needs escapes only where ASCII does.
    private static void quote(byte[] value, int offset, int length, ByteWriter out) {
        out.writeByte('"');
        int end = offset + length;
        int from = offset;
        for (int i = nextEscape(value, from, end); i < end; i = nextEscape(value, from, end)) {
            out.writeBytes(value, from, i - from);
            escape(value[i], out);
            from = i + 1;
        }
        out.writeFew(value, from, end - from).writeByte('"');
    }

    /// The position of the next byte that needs an escape, or `end`.
    private static int nextEscape(byte[] value, int from, int end) {
        int i = from;
        while (i <= end - Long.BYTES && !needsEscape(ByteWriter.getLong(value, i))) {
            i += Long.BYTES;
        }
        while (i < end && !needsEscape((value[i] & 0xFF) * EACH_BYTE)) {
            i++;
        }
        return i;
    }

    /// Whether any of eight bytes does. A subtraction sets the high bit of an ASCII byte that is smaller than its operand.
    private static boolean needsEscape(long bytes) {
        long control = bytes - FIRST_PRINTABLE * EACH_BYTE;
        long quote = (bytes ^ '"' * EACH_BYTE) - EACH_BYTE;
        long backslash = (bytes ^ '\\' * EACH_BYTE) - EACH_BYTE;
        return ((control | quote | backslash) & ~bytes & EACH_BYTE << 7) != 0;
    }

    private static void escape(byte c, ByteWriter out) {
        out.writeByte('\\');
        switch (c) {
            case '"', '\\' -> out.writeByte(c);
            case '\b' -> out.writeByte('b');
            case '\t' -> out.writeByte('t');
            case '\n' -> out.writeByte('n');
            case '\f' -> out.writeByte('f');
            case '\r' -> out.writeByte('r');
            default ->
                    out.writeByte('u')
                            .writeByte('0')
                            .writeByte('0')
                            .writeByte(HEX[c >> 4])
                            .writeByte(HEX[c & 0xF]);
        }
    }

    private void writeParts(Elements elements, ByteWriter out) {
        byte[] value = elements.array();
        boolean isObject = type instanceof MapType || type instanceof UserType;
        out.writeByte(isObject ? '{' : '[');
        if (type instanceof UserType || type instanceof TupleType) {
            for (int i = 0; i < parts.length; i++) {
                separate(isObject ? 0 : i, out); // a member has its comma in its prefix
                int length = elements.next() ? elements.length() : -1;
                part(i).write(value, elements.offset(), length, out);
            }
        } else {
            JsonWriter element = part(parts.length - 1);
            for (int i = 0; elements.next(); i++) {
                separate(i, out);
                if (isObject) {
                    part(0).writeName(value, elements.offset(), elements.length(), out);
                    elements.next();
                }
                element.write(value, elements.offset(), elements.length(), out);
            }
        }
        out.writeByte(isObject ? '}' : ']');
    }

    /// The name of a member has to be a text: of other keys it is their JSON.
    private void writeName(byte[] value, int offset, int length, ByteWriter out) {
        int at = out.length();
        write(value, offset, length, out);
        if (out.array()[at] != '"') {
            byte[] key = Arrays.copyOfRange(out.array(), at, out.length());
            out.setLength(at);
            quote(key, 0, key.length, out);
        }
        out.writeByte(':').writeByte(' ');
    }
}
