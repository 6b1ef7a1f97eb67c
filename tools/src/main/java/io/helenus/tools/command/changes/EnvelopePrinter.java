package io.helenus.tools.command.changes;

import com.datastax.oss.driver.api.core.type.DataType;
import com.datastax.oss.protocol.internal.util.Bytes;
import io.helenus.engine.types.CqlType;
import io.helenus.tools.lib.client.DriverTypes;
import io.helenus.tools.lib.feed.ChangeEvent;
import io.helenus.tools.lib.feed.ColumnValues;
import io.helenus.tools.lib.feed.FeedRow;
import io.helenus.tools.lib.feed.TableName;
import io.helenus.tools.lib.output.JsonLine;
import io.helenus.tools.lib.values.LiteralStyle;
import io.helenus.tools.lib.values.ValueWriter;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Prints changes, snapshot rows and heartbeats in Debezium's envelope. `tools/manual/cql/change-feed.md` describes the members.
final class EnvelopePrinter {
    private static final ValueWriter JSON = new ValueWriter(LiteralStyle.JSON);

    private final String version;
    private final String cluster;
    private final TableName table;
    private final LineOutput out;
    private final JsonLine line = new JsonLine();
    private final Map<DataType, CqlType> types = new HashMap<>();

    EnvelopePrinter(String version, String cluster, TableName table, LineOutput out) {
        this.version = version;
        this.cluster = cluster;
        this.table = table;
        this.out = out;
    }

    void event(ChangeEvent event) {
        FeedRow row = event.row();
        line.open().member("op", event.op());
        nullable("key", event.key());
        nullable("before", event.before());
        nullable("after", event.after());
        optional("added", event.added());
        optional("removed", event.removed());
        optional("element_ids", event.elementIds());
        if (event.isRangeDeletion()) {
            line.object("range");
            bound("lower", event);
            bound("upper", event);
            line.close();
        } else if (event.op().equals("m")) {
            message(event.operation());
        }
        if (event.isInTransaction()) {
            line.object("transaction");
            function("id", row, "transaction_id");
            function("last", event.last(), "last_in_transaction");
            line.close();
        } else {
            absent("transaction");
        }
        if (!event.isFromFeed()) {
            beginSource(event.operation(), event.micros(), null);
            if (event.isCorrection()) {
                line.value("correction").append("true");
            }
        } else {
            beginSource(event.operation(), event.micros(), event.last().position());
            function("write_timestamp", row, "write_timestamp");
            function("ttl", row, "write_ttl");
            function("expires_at", row, "expires_at");
        }
        end();
    }

    private void bound(String end, ChangeEvent event) {
        String inclusive = end + "_inclusive";
        if (event.row().has(inclusive)) {
            optional(end, event.bound(end));
            function(inclusive, event.row(), inclusive);
        }
    }

    void heartbeat(long micros, String position) {
        line.open().member("op", "m");
        absent("key");
        absent("before");
        absent("after");
        message("heartbeat");
        absent("transaction");
        beginSource("heartbeat", micros, position);
        end();
    }

    private void message(String prefix) {
        line.object("message").member("prefix", prefix).member("content", "").close();
    }

    /// @param position null for a snapshot row or a correction
    private void beginSource(String operation, long micros, @Nullable String position) {
        line.member("ts_ms", System.currentTimeMillis())
                .object("source")
                .member("version", version)
                .member("connector", "helenus")
                .member("name", cluster)
                .member("db", table.keyspace())
                .member("table", table.name())
                .member("ts_ms", Math.floorDiv(micros, 1000))
                .member("ts_us", micros)
                .member("snapshot", String.valueOf(operation.equals("snapshot")))
                .member("operation", operation);
        if (position != null) {
            line.member("position", position);
        }
    }

    private void end() {
        out.print(line.close().close().take());
    }

    private void nullable(String name, @Nullable ColumnValues values) {
        if (values == null) {
            absent(name);
        } else {
            optional(name, values);
        }
    }

    private void optional(String name, @Nullable ColumnValues values) {
        if (values != null) {
            line.object(name);
            values.indexes().forEach((column, index) -> value(column, values.row(), index));
            line.close();
        }
    }

    private void function(String name, FeedRow row, String function) {
        value(name, row, row.layout().function(function));
    }

    /// Prints a value as `bulk export` writes it in JSON.
    private void value(String name, FeedRow row, int index) {
        ByteBuffer value = row.row().getBytesUnsafe(index);
        if (value == null) {
            absent(name);
        } else {
            byte[] bytes = Bytes.getArray(value);
            CqlType type =
                    types.computeIfAbsent(row.layout().types().get(index), DriverTypes::convert);
            JSON.literal(type, bytes, 0, bytes.length, line.value(name));
        }
    }

    private void absent(String name) {
        line.value(name).append("null");
    }
}
