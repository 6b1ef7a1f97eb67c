package io.helenus.kafka;

import com.datastax.oss.driver.api.core.CqlIdentifier;
import com.datastax.oss.driver.api.core.data.ByteUtils;
import com.datastax.oss.driver.api.core.data.GettableByIndex;
import com.datastax.oss.driver.api.core.type.ContainerType;
import com.datastax.oss.driver.api.core.type.DataType;
import com.datastax.oss.driver.api.core.type.DataTypes;
import com.datastax.oss.driver.api.core.type.MapType;
import com.datastax.oss.driver.api.core.type.TupleType;
import com.datastax.oss.driver.api.core.type.UserDefinedType;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.connect.data.Date;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.data.Timestamp;
import org.jspecify.annotations.Nullable;

/// Converts the driver's types and values to Connect's. Every schema is optional, because even a key or an element can be an empty
/// value, which becomes null.
final class ConnectTypes {
    static final Schema TIMESTAMP = Timestamp.builder().optional().build();

    private static final Schema UUID_STRING =
            SchemaBuilder.string().name("io.debezium.data.Uuid").version(1).optional().build();
    private static final Map<DataType, Schema> SCALARS =
            Map.ofEntries(
                    Map.entry(DataTypes.BOOLEAN, Schema.OPTIONAL_BOOLEAN_SCHEMA),
                    Map.entry(DataTypes.TINYINT, Schema.OPTIONAL_INT8_SCHEMA),
                    Map.entry(DataTypes.SMALLINT, Schema.OPTIONAL_INT16_SCHEMA),
                    Map.entry(DataTypes.INT, Schema.OPTIONAL_INT32_SCHEMA),
                    Map.entry(DataTypes.BIGINT, Schema.OPTIONAL_INT64_SCHEMA),
                    Map.entry(DataTypes.FLOAT, Schema.OPTIONAL_FLOAT32_SCHEMA),
                    Map.entry(DataTypes.DOUBLE, Schema.OPTIONAL_FLOAT64_SCHEMA),
                    Map.entry(DataTypes.ASCII, Schema.OPTIONAL_STRING_SCHEMA),
                    Map.entry(DataTypes.TEXT, Schema.OPTIONAL_STRING_SCHEMA),
                    Map.entry(DataTypes.INET, Schema.OPTIONAL_STRING_SCHEMA),
                    Map.entry(DataTypes.VARINT, Schema.OPTIONAL_STRING_SCHEMA),
                    Map.entry(DataTypes.DECIMAL, Schema.OPTIONAL_STRING_SCHEMA),
                    Map.entry(DataTypes.DURATION, Schema.OPTIONAL_STRING_SCHEMA),
                    Map.entry(DataTypes.UUID, UUID_STRING),
                    Map.entry(DataTypes.TIMEUUID, UUID_STRING),
                    Map.entry(DataTypes.TIMESTAMP, TIMESTAMP),
                    Map.entry(DataTypes.DATE, Date.builder().optional().build()),
                    Map.entry(
                            DataTypes.TIME,
                            SchemaBuilder.int64()
                                    .name("io.debezium.time.NanoTime")
                                    .version(1)
                                    .optional()
                                    .build()));

    private ConnectTypes() {}

    /// @param path names the structs and maps in the type
    static Schema schema(DataType type, String path, FieldNames names) {
        if (type instanceof ContainerType container) {
            return array(schema(container.getElementType(), path, names));
        }
        if (type instanceof MapType map) {
            // Avro converters make a record type of the entries, `MapEntry` for every unnamed map.
            // Avro resolves records by their unqualified name, so it can still read those.
            return SchemaBuilder.map(
                            schema(map.getKeyType(), path + ".key", names),
                            schema(map.getValueType(), path + ".value", names))
                    .name(avroName(path + ".MapEntry"))
                    .optional()
                    .build();
        }
        if (type instanceof TupleType tuple) {
            List<DataType> types = tuple.getComponentTypes();
            List<String> fields =
                    IntStream.rangeClosed(1, types.size()).mapToObj(i -> "_" + i).toList();
            return composite(path, fields, types, names);
        }
        if (type instanceof UserDefinedType user) {
            List<String> fields =
                    user.getFieldNames().stream().map(CqlIdentifier::asInternal).toList();
            return composite(path, names.adjust(fields, path), user.getFieldTypes(), names);
        }
        return SCALARS.getOrDefault(type, Schema.OPTIONAL_BYTES_SCHEMA);
    }

    private static Schema composite(
            String path, List<String> fields, List<DataType> types, FieldNames names) {
        SchemaBuilder struct = struct(path);
        for (int i = 0; i < types.size(); i++) {
            struct.field(fields.get(i), schema(types.get(i), path + "." + fields.get(i), names));
        }
        return struct.build();
    }

    static Schema array(Schema element) {
        return SchemaBuilder.array(element).optional().build();
    }

    static SchemaBuilder struct(String name) {
        return SchemaBuilder.struct().name(avroName(name)).optional();
    }

    /// Avro allows letters, digits and underscores between the dots, and no leading digit or empty part.
    static String avroName(String name) {
        return name.replaceAll("[^\\w.]|(?<![^.])(?=[\\d.])", "_");
    }

    static @Nullable Object value(Schema schema, GettableByIndex values, int index) {
        // The driver decodes a null collection as an empty one.
        return index >= values.size() || values.isNull(index)
                ? null
                : convert(schema, values.getObject(index));
    }

    private static @Nullable Object convert(Schema schema, @Nullable Object value) {
        if (value == null) {
            return null;
        }
        return switch (schema.type()) {
            case ARRAY -> {
                List<@Nullable Object> elements = new ArrayList<>();
                ((Iterable<?>) value)
                        .forEach(element -> elements.add(convert(schema.valueSchema(), element)));
                yield elements;
            }
            case MAP -> {
                Map<@Nullable Object, @Nullable Object> entries = new LinkedHashMap<>();
                ((Map<?, ?>) value)
                        .forEach((key, mapped) ->
                                entries.put(
                                        convert(schema.keySchema(), key),
                                        convert(schema.valueSchema(), mapped)));
                yield entries;
            }
            case STRUCT -> {
                Struct struct = new Struct(schema);
                for (Field field : schema.fields()) {
                    struct.put(
                            field, value(field.schema(), (GettableByIndex) value, field.index()));
                }
                yield struct;
            }
            case STRING ->
                    value instanceof InetAddress address
                            ? address.getHostAddress()
                            : value.toString();
            case BYTES -> ByteUtils.getArray((ByteBuffer) value);
            default -> scalar(schema, value);
        };
    }

    private static Object scalar(Schema schema, Object value) {
        if (value instanceof Instant time) {
            return Timestamp.toLogical(schema, time.toEpochMilli());
        }
        if (value instanceof LocalDate date) {
            return Date.toLogical(schema, Math.toIntExact(date.toEpochDay()));
        }
        return value instanceof LocalTime time ? Long.valueOf(time.toNanoOfDay()) : value;
    }
}
