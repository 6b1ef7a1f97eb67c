package io.helenus.tools.lib.values;

import io.helenus.engine.types.CqlType;
import io.helenus.engine.types.CustomType;
import io.helenus.engine.types.InvalidValueException;
import io.helenus.engine.types.LiteralKind;
import io.helenus.engine.types.NativeType;
import io.helenus.sstable.model.ByteWriter;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/// Parses values of native and custom types. One thread.
final class ScalarReader {
    private static final String EMPTY = "0x";
    private static final int MESSAGE_CHARS_MAX = 200;

    /// Four parts, or the address as one number. The JDK also reads `10.1` as 10.0.0.1.
    private static final Pattern WHOLE_IPV4 = Pattern.compile("\\d+(\\.\\d+){3}|\\d{8,10}");

    private final ValueDialect dialect;
    private final TimeReader times;
    private final BooleanWords booleans;

    ScalarReader(ValueDialect dialect, TimeFormats formats, BooleanWords booleans) {
        this.dialect = dialect;
        this.booleans = booleans;
        times = new TimeReader(dialect, formats);
    }

    static boolean isScalar(CqlType type) {
        return type instanceof NativeType || type instanceof CustomType;
    }

    static boolean isText(CqlType type) {
        return type == NativeType.TEXT || type == NativeType.ASCII;
    }

    static boolean isBlob(CqlType type) {
        return type == NativeType.BLOB || type == NativeType.EMPTY || type instanceof CustomType;
    }

    static boolean isInteger(CqlType type) {
        return type instanceof NativeType known
                && switch (known) {
                    case TINYINT, SMALLINT, INT, BIGINT, COUNTER, VARINT -> true;
                    default -> false;
                };
    }

    static boolean isNumber(CqlType type) {
        return isInteger(type)
                || type == NativeType.FLOAT
                || type == NativeType.DOUBLE
                || type == NativeType.DECIMAL;
    }

    /// Appends the serialized value.
    void read(CqlType type, String given, NumberSyntax numbers, BlobForm blobs, ByteWriter out)
            throws BadRowException {
        if (type == NativeType.TEXT) {
            out.writeBytes(given.getBytes(StandardCharsets.UTF_8));
            return;
        }
        try {
            if (type == NativeType.ASCII) {
                out.writeBytes(type.parseLiteral(LiteralKind.STRING, given));
                return;
            }
            String text = given.strip();
            if (text.isEmpty()) {
                throw new BadRowException("an empty text is not a valid " + type.cqlName());
            }
            if (isBlob(type)) {
                out.writeBytes(blobs.read(text));
            } else if (!text.equalsIgnoreCase(EMPTY) || !type.isEmptyAllowed()) {
                parse((NativeType) type, text, numbers, out);
            }
        } catch (InvalidValueException e) {
            throw new BadRowException(shortened(String.valueOf(e.getMessage())) + advice(type));
        }
    }

    private void parse(NativeType type, String text, NumberSyntax numbers, ByteWriter out)
            throws BadRowException {
        switch (type) {
            case TIMESTAMP -> out.writeLong(times.timestamp(text));
            case DATE -> times.date(text, out);
            case TIME -> times.time(text, out);
            case FLOAT, DOUBLE, DECIMAL -> out.writeBytes(real(type, numbers.real(text)));
            case BOOLEAN ->
                    out.writeBytes(type.parseLiteral(LiteralKind.BOOLEAN, booleans.literal(text)));
            case UUID, TIMEUUID -> out.writeBytes(type.parseLiteral(LiteralKind.UUID, text));
            case DURATION -> out.writeBytes(type.parseLiteral(LiteralKind.DURATION, text));
            case INET -> out.writeBytes(inet(text));
            default ->
                    out.writeBytes(type.parseLiteral(LiteralKind.INTEGER, numbers.integer(text)));
        }
    }

    private static byte[] real(NativeType type, String text) {
        byte[] value = type.parseLiteral(LiteralKind.FLOAT, text);
        char last = Character.toLowerCase(text.charAt(text.length() - 1));
        if (last == 'd' || last == 'f') { // suffixes of Java literals
            throw new InvalidValueException(
                    "Unable to make %s from '%s'".formatted(type.cqlName(), text));
        }
        boolean overflows =
                type == NativeType.FLOAT
                        && last != 'y'
                        && Float.isInfinite(Float.intBitsToFloat(ByteWriter.getInt(value, 0)));
        if (overflows) {
            throw new InvalidValueException(
                    "Unable to make float from '%s': it is beyond %s"
                            .formatted(text, Float.MAX_VALUE));
        }
        return value;
    }

    private static byte[] inet(String text) {
        if (text.indexOf(':') < 0 && !WHOLE_IPV4.matcher(text).matches()) {
            throw new InvalidValueException(
                    "Unable to make inet address from '%s': an IPv4 address has four numbers"
                            .formatted(text));
        }
        return NativeType.INET.parseLiteral(LiteralKind.STRING, text);
    }

    private String advice(CqlType type) {
        if (type == NativeType.DATE) {
            return " (%s)".formatted(dialect.dateAdvice);
        }
        return type == NativeType.BOOLEAN
                ? " (set the words with %s)".formatted(dialect.booleanOption)
                : "";
    }

    private static String shortened(String message) {
        return message.length() <= MESSAGE_CHARS_MAX
                ? message
                : message.substring(0, MESSAGE_CHARS_MAX) + "…";
    }
}
