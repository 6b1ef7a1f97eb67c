package io.helenus.kafka;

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
import java.util.function.IntFunction;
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

    /// @param path names the structs in the type
    static Schema schema(DataType type, String path) {
        if (type instanceof ContainerType container) {
            return array(schema(container.getElementType(), path));
        }
        if (type instanceof MapType map) {
            return SchemaBuilder.map(
                            schema(map.getKeyType(), path + ".key"),
                            schema(map.getValueType(), path + ".value"))
                    .optional()
                    .build();
        }
        if (type instanceof TupleType tuple) {
            return composite(path, tuple.getComponentTypes(), i -> "_" + (i + 1));
        }
        if (type instanceof UserDefinedType user) {
            return composite(
                    path, user.getFieldTypes(), i -> user.getFieldNames().get(i).asInternal());
        }
        return SCALARS.getOrDefault(type, Schema.OPTIONAL_BYTES_SCHEMA);
    }

    private static Schema composite(String path, List<DataType> types, IntFunction<String> names) {
        SchemaBuilder struct = struct(path);
        for (int i = 0; i < types.size(); i++) {
            struct.field(names.apply(i), schema(types.get(i), path + "." + names.apply(i)));
        }
        return struct.build();
    }

    static Schema array(Schema element) {
        return SchemaBuilder.array(element).optional().build();
    }

    static SchemaBuilder struct(String name) {
        return SchemaBuilder.struct().name(avroName(name)).optional();
    }

    /// Avro allows letters, digits and underscores between the dots, and no leading digit.
    static String avroName(String name) {
        return name.replaceAll("[^\\w.]|(?<![^.])(?=\\d)", "_");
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
