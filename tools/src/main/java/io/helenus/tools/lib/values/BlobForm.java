package io.helenus.tools.lib.values;

import java.util.Base64;
import java.util.HexFormat;
import java.util.regex.Pattern;

/// The encoding of a column's blobs: hexadecimal as in CQL (`0xcafe`), or Base64, in which `0xca` is valid too.
/// Immutable.
public enum BlobForm {
    /// An option says so; `0x` may be missing.
    HEX_CHOSEN,
    HEX,
    /// As [#HEX], for a command that reads no other form.
    CQL,
    BASE64,
    /// Nothing was seen yet, or nothing that has one meaning only.
    UNKNOWN;

    private static final String PREFIX = "0x";
    private static final int BASE64_GROUP = 4;
    private static final String POSTGRESQL_PREFIX = "\\x";

    /// A byte array as Java and Go print it.
    private static final Pattern NUMBERS =
            Pattern.compile("\\[(?:-?\\d{1,3}(?:(?:, ?| )-?\\d{1,3})*+)?]");

    /// @throws BadRowException if it is none
    byte[] read(String given, ValueDialect dialect) throws BadRowException {
        if (given.isEmpty() || given.equals("[]")) {
            return new byte[0];
        }
        if (given.startsWith("[") && NUMBERS.matcher(given).matches()) {
            return numbers(given);
        }
        if (given.startsWith(POSTGRESQL_PREFIX) && isHexFrom(given, 2)) {
            return HexFormat.of().parseHex(given, 2, given.length());
        }
        String text = given.startsWith(PREFIX) ? given.replace(" ", "") : given;
        if (PythonBytes.isOne(text)) {
            return PythonBytes.read(text);
        }
        boolean isHex = isHex(text);
        return switch (this) {
            case HEX_CHOSEN -> {
                if (!isHex && !isBareHex(text)) {
                    throw none(text, "hexadecimal", dialect);
                }
                yield hex(text);
            }
            case HEX, CQL -> {
                if (!isHex) {
                    throw none(text, "0x", dialect);
                }
                yield hex(text);
            }
            case BASE64 -> {
                if (!isBase64(text)) {
                    throw none(text, "Base64", dialect);
                }
                yield Base64.getDecoder().decode(text);
            }
            case UNKNOWN -> {
                if (isHex) {
                    yield hex(text);
                }
                if (isBareHex(text) && isBase64(text)) {
                    throw new BadRowException(
                            "'%s' may be Base64 or hexadecimal without 0x: specify %s"
                                    .formatted(shortened(text), choices(dialect)));
                }
                if (isBase64(text)) {
                    throw BadRowException.endingAll(
                            "'%s' looks like Base64, but the first records do not: specify %s"
                                    .formatted(shortened(text), choices(dialect)));
                }
                throw none(text, "0x", dialect);
            }
        };
    }

    private static String choices(ValueDialect dialect) {
        return dialect.setting(dialect.blobOption, "base64")
                + " or "
                + dialect.setting(dialect.blobOption, "hex");
    }

    private static byte[] numbers(String text) throws BadRowException {
        String[] numbers = text.substring(1, text.length() - 1).split("[, ]+", -1);
        byte[] bytes = new byte[numbers.length];
        for (int i = 0; i < bytes.length; i++) {
            int number = Integer.parseInt(numbers[i]);
            if (number < Byte.MIN_VALUE || number > 0xff) {
                throw new BadRowException(
                        "%s in a blob is not a byte, from -128 to 255".formatted(number));
            }
            bytes[i] = (byte) number;
        }
        return bytes;
    }

    private static byte[] hex(String text) {
        int start = text.regionMatches(true, 0, PREFIX, 0, 2) ? 2 : 0;
        return HexFormat.of().parseHex(text, start, text.length());
    }

    private BadRowException none(String text, String expected, ValueDialect dialect) {
        String form =
                expected.equals(PREFIX)
                        ? "it must begin with 0x and have two hexadecimal digits a byte"
                                + (this == CQL
                                        ? ""
                                        : " (%s reads Base64)"
                                                .formatted(
                                                        dialect.setting(
                                                                dialect.blobOption, "base64")))
                        : "it must be in "
                                + expected
                                + ", the encoding that was detected or set with "
                                + dialect.blobOption;
        return new BadRowException("'%s' is not a valid blob: %s".formatted(shortened(text), form));
    }

    private static String shortened(String text) {
        return text.length() <= 100 ? text : text.substring(0, 100) + "…";
    }

    static boolean isHex(String text) {
        return text.regionMatches(true, 0, PREFIX, 0, 2) && isHexFrom(text, 2);
    }

    static boolean isBareHex(String text) {
        return isHexFrom(text, 0);
    }

    private static boolean isHexFrom(String text, int start) {
        for (int i = start; i < text.length(); i++) {
            if (!HexFormat.isHexDigit(text.charAt(i))) {
                return false;
            }
        }
        return text.length() % 2 == 0;
    }

    /// With its padding: Base64 without it cannot be told from text.
    static boolean isBase64(String text) {
        int end = text.length();
        while (end > 0 && text.length() - end < 2 && text.charAt(end - 1) == '=') {
            end--;
        }
        for (int i = 0; i < end; i++) {
            char c = text.charAt(i);
            boolean isDigit =
                    c >= 'A' && c <= 'Z'
                            || c >= 'a' && c <= 'z'
                            || c >= '0' && c <= '9'
                            || c == '+'
                            || c == '/';
            if (!isDigit) {
                return false;
            }
        }
        return text.length() % BASE64_GROUP == 0;
    }
}
