package io.helenus.kafka;

import com.datastax.oss.driver.api.core.type.DataType;
import com.datastax.oss.driver.api.core.type.ListType;
import com.datastax.oss.driver.api.core.type.MapType;
import com.datastax.oss.driver.api.core.type.SetType;
import com.datastax.oss.driver.api.core.type.UserDefinedType;
import io.helenus.tools.lib.feed.ChangeEvent;
import io.helenus.tools.lib.feed.ColumnValues;
import io.helenus.tools.lib.feed.FeedRow;
import io.helenus.tools.lib.feed.FeedTable;
import io.helenus.tools.lib.feed.ResultLayout;
import io.helenus.tools.lib.feed.TableName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.data.Field;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Builds record keys and Debezium envelopes for one version of a table's columns.
final class Envelopes {
    private static final Logger LOG = LoggerFactory.getLogger(Envelopes.class);
    private static final Schema SOURCE =
            SchemaBuilder.struct()
                    .name("io.helenus.kafka.Source")
                    .field("version", Schema.STRING_SCHEMA)
                    .field("connector", Schema.STRING_SCHEMA)
                    .field("name", Schema.STRING_SCHEMA)
                    .field("db", Schema.STRING_SCHEMA)
                    .field("table", Schema.STRING_SCHEMA)
                    .field("ts_ms", Schema.INT64_SCHEMA)
                    .field("ts_us", Schema.INT64_SCHEMA)
                    .field("snapshot", Schema.STRING_SCHEMA)
                    .field("operation", Schema.STRING_SCHEMA)
                    .field("position", Schema.STRING_SCHEMA)
                    .field("write_timestamp", Schema.OPTIONAL_INT64_SCHEMA)
                    .field("ttl", Schema.OPTIONAL_INT32_SCHEMA)
                    .field("expires_at", ConnectTypes.TIMESTAMP)
                    .field("correction", Schema.OPTIONAL_BOOLEAN_SCHEMA)
                    .build();
    private static final Schema TRANSACTION =
            ConnectTypes.struct("io.helenus.kafka.Transaction")
                    .field("id", Schema.STRING_SCHEMA)
                    .field("last", Schema.BOOLEAN_SCHEMA)
                    .build();
    private static final Schema STRINGS = ConnectTypes.array(Schema.OPTIONAL_STRING_SCHEMA);
    private static final List<String> BOUNDS = List.of("lower", "upper");

    private final String prefix;
    private final TableName table;
    private final String topic;
    private final ResultLayout layout;
    private final Schema key;
    private final Schema envelope;
    private final FieldNames names;
    private final List<String> fields;
    private final Map<String, String> columnsByField = new HashMap<>();
    private final List<String> userTypeFields = new ArrayList<>();
    private final @Nullable RecordTrimmer trimmer;

    Envelopes(
            SourceConfig config,
            TableRange range,
            FeedTable definition,
            ResultLayout layout,
            FieldNames names) {
        prefix = config.getString(SourceConfig.TOPIC_PREFIX);
        int keyLength = config.recordKeyLength(definition);
        this.names = names;
        fields = names.adjust(layout.columns(), range.tableName());
        if (!fields.equals(layout.columns())
                && config.getString(SourceConfig.FIELD_NAMES).equals("auto")) {
            LOG.warn(
                    "The columns {} of {} become the fields {}, for Avro. To keep their names, set {} to none",
                    layout.columns(),
                    range,
                    fields,
                    SourceConfig.FIELD_NAMES);
        }
        this.layout = layout;
        table = range.table();
        topic = prefix + "." + range.tableName();
        SchemaBuilder keys = SchemaBuilder.struct().name(ConnectTypes.avroName(topic + ".Key"));
        SchemaBuilder columns = ConnectTypes.struct(topic + ".Value");
        SchemaBuilder removed = ConnectTypes.struct(topic + ".Removed");
        for (int i = 0; i < layout.columns().size(); i++) {
            String name = fields.get(i);
            columnsByField.put(name, layout.columns().get(i));
            DataType type = layout.types().get(i);
            Schema schema = ConnectTypes.schema(type, topic + ".columns." + name, names);
            columns.field(name, schema);
            if (i < keyLength) {
                keys.field(name, schema);
            } else if (type instanceof SetType) {
                removed.field(name, schema);
            } else if (type instanceof MapType) {
                removed.field(name, ConnectTypes.array(schema.keySchema()));
            } else if (type instanceof ListType) {
                removed.field(name, STRINGS);
            } else if (type instanceof UserDefinedType) {
                userTypeFields.add(name);
                removed.field(name, STRINGS);
            }
        }
        key = keys.build();
        Schema row = columns.build();
        SchemaBuilder bounds = ConnectTypes.struct(topic + ".Range");
        for (String end : BOUNDS) {
            bounds.field(end, row).field(end + "_inclusive", Schema.OPTIONAL_BOOLEAN_SCHEMA);
        }
        SchemaBuilder members =
                SchemaBuilder.struct()
                        .name(ConnectTypes.avroName(topic + ".Envelope"))
                        .field("before", row)
                        .field("after", row)
                        .field("source", SOURCE)
                        .field("transaction", TRANSACTION)
                        .field("op", Schema.STRING_SCHEMA)
                        .field("ts_ms", Schema.OPTIONAL_INT64_SCHEMA)
                        .field("unchanged", STRINGS)
                        .field("range", bounds.build());
        if (!removed.fields().isEmpty()) { // Parquet sinks refuse an empty struct
            members.field("added", row)
                    .field("removed", removed.build())
                    .field(
                            "element_ids",
                            SchemaBuilder.map(Schema.STRING_SCHEMA, STRINGS).optional().build());
        }
        envelope = members.field("omitted", STRINGS).build();
        int limit = config.getInt(SourceConfig.RECORD_BYTES);
        trimmer =
                limit == 0 ? null : new RecordTrimmer(limit, key, envelope, definition.keyLength());
    }

    String topic() {
        return topic;
    }

    boolean fits(ResultLayout other) {
        return layout.columns().equals(other.columns())
                && layout.types()
                        .subList(0, fields.size())
                        .equals(other.types().subList(0, fields.size()));
    }

    /// Never null, which a compacted topic would refuse.
    Struct key(ChangeEvent event) {
        ColumnValues values = event.key();
        return values == null ? new Struct(key) : struct(key, values);
    }

    Struct value(ChangeEvent event, String position) {
        Struct value =
                new Struct(envelope)
                        .put("op", event.op())
                        .put("ts_ms", System.currentTimeMillis())
                        .put("source", source(event, position));
        ColumnValues after = event.after();
        put(value, "before", event.before());
        put(value, "after", after);
        if (after != null) {
            value.put(
                    "unchanged",
                    fields.stream()
                            .filter(field ->
                                    !after.indexes().containsKey(columnsByField.get(field)))
                            .toList());
        }
        if (envelope.field("added") != null) {
            putElements(value, event);
        }
        if (event.isRangeDeletion()) {
            Struct range = new Struct(envelope.field("range").schema());
            for (String end : BOUNDS) {
                put(range, end, event.bound(end));
                putFunction(range, end + "_inclusive", event.row(), end + "_inclusive");
            }
            value.put("range", range);
        }
        if (event.isInTransaction()) {
            Struct transaction = new Struct(TRANSACTION);
            putFunction(transaction, "id", event.row(), "transaction_id");
            putFunction(transaction, "last", event.last(), "last_in_transaction");
            value.put("transaction", transaction);
        }
        List<String> omitted = trimmer == null ? List.of() : trimmer.trim(key(event), value);
        if (!omitted.isEmpty()) {
            value.put("omitted", omitted);
            LOG.warn(
                    "Omitting {} from a record of {} at position {}: it exceeds {}",
                    omitted,
                    topic,
                    position,
                    SourceConfig.RECORD_BYTES);
        }
        return value;
    }

    private void putElements(Struct value, ChangeEvent event) {
        put(value, "added", event.added());
        put(value, "removed", event.removed());
        Struct removed = value.getStruct("removed");
        for (String field : userTypeFields) {
            if (removed != null && removed.get(field) != null) {
                removed.put(
                        field,
                        removed.<String>getArray(field).stream().map(names::adjust).toList());
            }
        }
        ColumnValues ids = event.elementIds();
        if (ids != null) {
            Map<String, @Nullable Object> byColumn = new LinkedHashMap<>();
            ids.indexes()
                    .forEach((column, index) ->
                            byColumn.put(
                                    names.adjust(column),
                                    ConnectTypes.value(STRINGS, ids.row().row(), index)));
            value.put("element_ids", byColumn);
        }
    }

    private Struct source(ChangeEvent event, String position) {
        Struct source =
                new Struct(SOURCE)
                        .put("version", HelenusSourceConnector.VERSION)
                        .put("connector", "helenus")
                        .put("name", prefix)
                        .put("db", table.keyspace())
                        .put("table", table.name())
                        .put("ts_ms", Math.floorDiv(event.micros(), 1000))
                        .put("ts_us", event.micros())
                        .put("snapshot", String.valueOf(event.isSnapshot()))
                        .put("operation", event.operation())
                        .put("position", position);
        if (event.isCorrection()) {
            source.put("correction", true);
        } else if (event.isFromFeed()) {
            putFunction(source, "write_timestamp", event.row(), "write_timestamp");
            putFunction(source, "ttl", event.row(), "write_ttl");
            putFunction(source, "expires_at", event.row(), "expires_at");
        }
        return source;
    }

    private void put(Struct target, String member, @Nullable ColumnValues values) {
        if (values != null) {
            target.put(member, struct(target.schema().field(member).schema(), values));
        }
    }

    private static void putFunction(Struct target, String member, FeedRow row, String function) {
        Field field = target.schema().field(member);
        target.put(
                field,
                ConnectTypes.value(field.schema(), row.row(), row.layout().function(function)));
    }

    /// By name, because the rows of a change can be of pages before and after an `ALTER TABLE`.
    private Struct struct(Schema schema, ColumnValues values) {
        Struct struct = new Struct(schema);
        for (Field field : schema.fields()) {
            Integer index = values.indexes().get(columnsByField.get(field.name()));
            if (index != null) {
                struct.put(field, ConnectTypes.value(field.schema(), values.row().row(), index));
            }
        }
        return struct;
    }
}
