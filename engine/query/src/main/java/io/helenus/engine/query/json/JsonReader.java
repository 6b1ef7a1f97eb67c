package io.helenus.engine.query.json;

import io.helenus.engine.error.CqlException;
import io.helenus.engine.query.value.Values;
import io.helenus.engine.types.CqlType;
import io.helenus.engine.types.InvalidValueException;
import io.helenus.engine.types.ListType;
import io.helenus.engine.types.LiteralKind;
import io.helenus.engine.types.MapType;
import io.helenus.engine.types.NativeType;
import io.helenus.engine.types.SetType;
import io.helenus.engine.types.TupleType;
import io.helenus.engine.types.UserType;
import io.helenus.engine.types.VectorType;
import io.helenus.engine.types.value.Wire;
import io.helenus.engine.util.json.Json;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Converts JSON to CQL values, with the same leniency and error texts as Apache Cassandra.
public final class JsonReader {
    /// Statements take these in any case, JSON does not.
    private static final Pattern OTHER_CASE =
            Pattern.compile("(?!NaN|-?Infinity)(?i:nan|-nan|-?infinity)");

    private static final LiteralKind[] LITERAL_KINDS = LiteralKind.values();

    private final LongSupplier clockMillis;

    /// @param clockMillis what the timestamp `"now"` means
    public JsonReader(LongSupplier clockMillis) {
        this.clockMillis = clockMillis;
    }

    /// The name of a member as a name in CQL: without quotes of its own it is in lower case.
    public static String cqlName(String name) {
        boolean quoted = name.length() > 1 && name.startsWith("\"") && name.endsWith("\"");
        return quoted ? name.substring(1, name.length() - 1) : name.toLowerCase(Locale.ROOT);
    }

    /// The bytes of a value, or null.
    ///
    /// @throws InvalidValueException if the type has no such value
    public byte @Nullable [] read(CqlType type, Json json) {
        byte[] value = readAsGiven(type, json);
        return value == null || type instanceof NativeType ? value : Values.normal(type, value);
    }

    /// With sets and maps in the order of the JSON text.
    private byte @Nullable [] readAsGiven(CqlType type, Json json) {
        if (json instanceof Json.Nothing) {
            return null;
        }
        return switch (type) {
            case NativeType nativeType -> read(nativeType, json);
            case ListType list -> readElements(list, list.element(), json, "list");
            case SetType set -> readElements(set, set.element(), json, "set");
            case VectorType vector -> readVector(vector, json);
            case TupleType tuple -> readTuple(tuple, json);
            case MapType map -> readMap(map, json);
            case UserType user -> readFields(user, json);
            default -> throw new InvalidValueException("JSON is no " + type.cqlName());
        };
    }

    private static InvalidValueException unexpected(String expected, Json json) {
        return new InvalidValueException(
                "Expected %s, but got a %s: %s".formatted(expected, kind(json), text(json)));
    }

    /// Names of Java, which applications know from Cassandra's errors.
    private static String kind(Json json) {
        return switch (json) {
            case Json.Text _ -> "String";
            case Json.Whole(long value) -> value == (int) value ? "Integer" : "Long";
            case Json.Large(String digits) -> digits.matches("-?\\d+") ? "BigInteger" : "Double";
            case Json.Real _ -> "Double";
            case Json.Bool _ -> "Boolean";
            case Json.Nothing _ -> "null";
            case Json.Items _ -> "ArrayList";
            case Json.Members _ -> "LinkedHashMap";
        };
    }

    private static String text(Json json) {
        return switch (json) {
            case Json.Text(String value) -> value;
            case Json.Whole(long value) -> Long.toString(value);
            case Json.Real(double value) -> Double.toString(value);
            case Json.Large(String digits) -> digits;
            case Json.Items(List<Json> values) ->
                    values.stream().map(JsonReader::text).toList().toString();
            case Json.Members members -> {
                Map<String, String> texts = new LinkedHashMap<>();
                members.values().forEach((name, value) -> texts.put(name, text(value)));
                yield texts.toString();
            }
            default -> json.text();
        };
    }

    private byte[] read(NativeType type, Json json) {
        return switch (type) {
            case ASCII -> fromText(type, json, "an ascii string");
            case TEXT ->
                    json instanceof Json.Text(String value)
                            ? Wire.text(value)
                            : fromText(type, json, "a UTF-8 string");
            case UUID -> fromText(type, json, "a string representation of a uuid");
            case TIMEUUID -> fromText(type, json, "a string representation of a timeuuid");
            case INET -> fromText(type, json, "a string representation of an inet value");
            case DATE -> fromText(type, json, "a string representation of a date value");
            case TIME -> fromText(type, json, "a string representation of a time value");
            case DURATION -> {
                if (json instanceof Json.Text(String text) && text.isEmpty()) {
                    yield new byte[0];
                }
                try {
                    yield fromText(type, json, "a string representation of a duration");
                } catch (InvalidValueException e) {
                    if (json instanceof Json.Text) {
                        throw CqlException.invalid(String.valueOf(e.getMessage()));
                    }
                    throw e;
                }
            }
            case BLOB -> blob(json);
            case BOOLEAN ->
                    json instanceof Json.Bool(boolean value)
                            ? new byte[] {(byte) (value ? 1 : 0)}
                            : fromText(type, json, "a boolean value");
            case TINYINT -> fromNumber(type, json, "a byte value");
            case SMALLINT -> fromNumber(type, json, "a short value");
            case INT ->
                    json instanceof Json.Whole(long value) && value == (int) value
                            ? integer((int) value)
                            : fromText(type, json, "an int value");
            case BIGINT ->
                    json instanceof Json.Whole(long value)
                            ? bigint(value)
                            : fromText(type, json, "a bigint value");
            case FLOAT, DOUBLE -> {
                if (type == NativeType.DOUBLE && json instanceof Json.Real(double value)) {
                    yield bigint(Double.doubleToRawLongBits(value));
                }
                if (json instanceof Json.Real(double value) && narrowsLikeItsDigits(value)) {
                    yield integer(Float.floatToRawIntBits((float) value));
                }
                boolean isText = json instanceof Json.Text;
                if (isText && OTHER_CASE.matcher(text(json)).matches()) {
                    throw new InvalidValueException(
                            "Unable to make %s from '%s'".formatted(type.cqlName(), text(json)));
                }
                yield isNumber(json)
                        ? parse(type, json)
                        : fromText(type, json, "a %s value".formatted(type.cqlName()));
            }
            case VARINT, DECIMAL -> {
                try {
                    if (type == NativeType.VARINT && text(json).isEmpty()) {
                        throw new InvalidValueException("no digits");
                    }
                    yield parse(type, json);
                } catch (InvalidValueException e) {
                    throw new InvalidValueException(
                            "Value '%s' is not a valid representation of a %s value"
                                    .formatted(text(json), type.cqlName()),
                            e);
                }
            }
            case TIMESTAMP ->
                    json instanceof Json.Whole(long value) && value != (int) value
                            ? bigint(value)
                            : fromText(
                                    type,
                                    json,
                                    "a long or a datestring representation of a timestamp value");
            case COUNTER, EMPTY -> throw new InvalidValueException("JSON is no " + type.cqlName());
        };
    }

    /// Whether the float nearest to a parsed double is also the one nearest to the digits. Rounding twice errs only where the
    /// double lies halfway between two floats.
    private static boolean narrowsLikeItsDigits(double value) {
        float narrowed = (float) value;
        return Float.isFinite(narrowed)
                && (float) Math.nextUp(value) == (float) Math.nextDown(value);
    }

    private static byte[] integer(int value) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(value).array();
    }

    private static byte[] bigint(long value) {
        return ByteBuffer.allocate(Long.BYTES).putLong(value).array();
    }

    private static boolean isNumber(Json json) {
        return json instanceof Json.Whole
                || json instanceof Json.Large
                || json instanceof Json.Real;
    }

    private byte[] fromText(NativeType type, Json json, String expected) {
        if (!(json instanceof Json.Text)) {
            throw unexpected(expected, json);
        }
        return parse(type, json);
    }

    private byte[] fromNumber(NativeType type, Json json, String expected) {
        return isNumber(json) ? parse(type, json) : fromText(type, json, expected);
    }

    /// The text as a literal of the type would be read.
    private byte[] parse(NativeType type, Json json) {
        for (LiteralKind kind : LITERAL_KINDS) {
            if (kind != LiteralKind.HEX && type.accepts(kind)) {
                return type.parseLiteral(kind, text(json), clockMillis);
            }
        }
        throw new IllegalStateException(type.cqlName() + " has no literals");
    }

    private static byte[] blob(Json json) {
        String problem;
        if (!(json instanceof Json.Text(String text))) {
            problem = "it is not a string";
        } else if (!text.startsWith("0x")) {
            problem = "String representation of blob is missing 0x prefix: " + text;
        } else {
            try {
                return NativeType.BLOB.parseLiteral(LiteralKind.HEX, text);
            } catch (InvalidValueException e) {
                problem = String.valueOf(e.getMessage());
            }
        }
        throw new InvalidValueException(
                "Value '%s' is not a valid blob representation: %s".formatted(text(json), problem));
    }

    /// A text may hold what is expected.
    private static Json opened(Json json) {
        if (!(json instanceof Json.Text(String text))) {
            return json;
        }
        try {
            return Json.parseLenient(text);
        } catch (IllegalArgumentException e) {
            throw new InvalidValueException("Error decoding JSON string: " + e.getMessage(), e);
        }
    }

    private static List<Json> items(Json json, String expected) {
        Json opened = opened(json);
        if (!(opened instanceof Json.Items(List<Json> values))) {
            throw unexpected(expected, opened);
        }
        return values;
    }

    private byte[] readElements(CqlType type, CqlType elementType, Json json, String what) {
        List<Json> items =
                items(json, what.equals("set") ? "a list (representing a set)" : "a list");
        return Values.packAsGiven(type, elements(items, elementType, what));
    }

    private byte[][] elements(List<Json> items, CqlType type, String what) {
        byte[][] elements = new byte[items.size()][];
        for (int i = 0; i < elements.length; i++) {
            byte[] element = readAsGiven(type, items.get(i));
            if (element == null) {
                throw new InvalidValueException("Invalid null element in " + what);
            }
            elements[i] = element;
        }
        return elements;
    }

    private byte[] readVector(VectorType type, Json json) {
        List<Json> items = items(json, "a list");
        if (items.size() != type.dimension()) {
            throw new InvalidValueException(
                    "List had incorrect size: expected %s but given %s; %s"
                            .formatted(
                                    type.dimension(), items.size(), text(new Json.Items(items))));
        }
        return Values.packAsGiven(type, elements(items, type.element(), "list"));
    }

    private byte[] readTuple(TupleType type, Json json) {
        List<Json> items = items(json, "a list representation of a tuple");
        int expected = type.subTypes().size();
        if (items.size() != expected) {
            throw new InvalidValueException(
                    "Tuple %s items (expected %s): %s"
                            .formatted(
                                    items.size() > expected ? "contains extra" : "is missing",
                                    expected,
                                    text(new Json.Items(items))));
        }
        byte[] @Nullable [] parts = new byte[expected][];
        for (int i = 0; i < expected; i++) {
            parts[i] = readAsGiven(type.subTypes().get(i), items.get(i));
        }
        return Values.packAsGiven(type, parts);
    }

    private static Json.Members members(Json json) {
        Json opened = opened(json);
        if (!(opened instanceof Json.Members members)) {
            throw unexpected("a map", opened);
        }
        return members;
    }

    private byte[] readMap(MapType type, Json json) {
        Map<String, Json> members = members(json).values();
        byte[][] parts = new byte[2 * members.size()][];
        int count = 0;
        for (Map.Entry<String, Json> member : members.entrySet()) {
            byte[] value = readAsGiven(type.value(), member.getValue());
            if (value == null) {
                throw new InvalidValueException("Invalid null value in map");
            }
            byte[] key = readAsGiven(type.key(), new Json.Text(member.getKey()));
            if (key == null) {
                throw new InvalidValueException("Invalid null key in map");
            }
            parts[count++] = key;
            parts[count++] = value;
        }
        return Values.packAsGiven(type, parts);
    }

    private byte[] readFields(UserType type, Json json) {
        @Nullable Json[] members = new Json[type.fieldNames().size()];
        String unknownName = null;
        for (Map.Entry<String, Json> member : members(json).values().entrySet()) {
            String name = cqlName(member.getKey());
            int index = type.fieldIndex(name);
            if (index >= 0) {
                members[index] = member.getValue();
            } else if (unknownName == null) {
                unknownName = name;
            }
        }
        byte[] @Nullable [] fields = new byte[members.length][];
        for (int i = 0; i < fields.length; i++) {
            Json member = members[i];
            fields[i] = member == null ? null : readAsGiven(type.fieldTypes().get(i), member);
        }
        if (unknownName != null) {
            throw new InvalidValueException(
                    "Unknown field '%s' in value of user defined type %s"
                            .formatted(unknownName, type.name()));
        }
        return Values.packAsGiven(type, fields);
    }
}
