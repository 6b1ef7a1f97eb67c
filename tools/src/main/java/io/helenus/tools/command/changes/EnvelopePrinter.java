package io.helenus.tools.command.changes;

import io.helenus.tools.command.changes.FeedTable.Kind;
import io.helenus.tools.lib.output.JsonLine;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.IntUnaryOperator;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Prints changes, snapshot rows and heartbeats in Debezium's envelope. `tools/CHANGES.md` describes the members.
final class EnvelopePrinter {
    private final String version;
    private final String cluster;
    private final Supplier<FeedTable> table;
    private final int keyLength;
    private final LineOutput out;
    private final JsonLine line = new JsonLine();

    /// A row of the feed, with the images of the table row that it changes.
    private record Delta(FeedRow row, @Nullable FeedRow preimage, @Nullable FeedRow postimage) {}

    EnvelopePrinter(String version, String cluster, Supplier<FeedTable> table, LineOutput out) {
        this.version = version;
        this.cluster = cluster;
        this.table = table;
        this.keyLength = table.get().keyLength();
        this.out = out;
    }

    /// Prints one line for each row of a change that is not an image.
    void change(List<FeedRow> rows) {
        Map<List<ByteBuffer>, FeedRow> preimages = new HashMap<>();
        Map<List<ByteBuffer>, FeedRow> postimages = new HashMap<>();
        List<FeedRow> deltas = new ArrayList<>();
        for (FeedRow row : rows) {
            switch (row.operation()) {
                case "preimage" -> preimages.put(row.key(keyLength), row);
                case "postimage" -> postimages.put(row.key(keyLength), row);
                default -> deltas.add(row);
            }
        }
        for (int i = 0; i < deltas.size(); i++) {
            FeedRow row = deltas.get(i);
            List<ByteBuffer> key = row.key(keyLength);
            // The last line resumes after the images that follow its row.
            FeedRow last = i == deltas.size() - 1 ? rows.getLast() : row;
            delta(new Delta(row, preimages.get(key), postimages.get(key)), last);
        }
    }

    private void delta(Delta delta, FeedRow last) {
        FeedRow row = delta.row;
        String operation = row.operation();
        switch (operation) {
            case "insert" -> write("c", delta);
            case "update" -> write("u", delta);
            case "delete" -> deletion(row, delta.preimage);
            case "delete_partition" -> deletion(row, null);
            case "delete_range" -> {
                deletion(row, null);
                line.object("range");
                bound("lower", row);
                bound("upper", row);
                line.close();
            }
            case "truncate" -> event("t");
            default -> message(operation);
        }
        if (row.has(row.layout().function("transaction_id"))) {
            line.object("transaction");
            function("id", row, "transaction_id");
            function("last", last, "last_in_transaction");
            line.close();
        } else {
            absent("transaction");
        }
        beginSource(operation, row.changeMicros(), last.position());
        function("write_timestamp", row, "write_timestamp");
        function("ttl", row, "write_ttl");
        function("expires_at", row, "expires_at");
        end();
    }

    private void write(String op, Delta delta) {
        FeedRow row = delta.row;
        List<String> columns = row.layout().columns();
        Set<String> deleted = row.columnNames("deleted_columns");
        Set<String> replaced = row.columnNames("replaced_columns");
        IntUnaryOperator removed = row.layout().columnFunction("deleted_elements");
        // The value of a non-frozen column is only the added elements, unless it was replaced.
        IntPredicate isAssigned =
                i ->
                        deleted.contains(columns.get(i))
                                || replaced.contains(columns.get(i))
                                || (row.has(i) && removed.applyAsInt(i) < 0);
        begin(op, row);
        image("before", delta.preimage);
        if (delta.postimage == null) {
            columns("after", row, isAssigned);
        } else {
            image("after", delta.postimage);
        }
        optionalObject("added", row, i -> isAssigned.test(i) ? -1 : i);
        optionalObject("removed", row, removed);
        optionalObject("element_ids", row, row.layout().columnFunction("element_ids"));
    }

    private void deletion(FeedRow row, @Nullable FeedRow preimage) {
        begin("d", row);
        if (preimage == null) {
            key("before", row);
        } else {
            image("before", preimage);
        }
        absent("after");
    }

    private void bound(String end, FeedRow row) {
        String inclusive = end + "_inclusive";
        if (row.has(row.layout().function(inclusive))) {
            optionalObject(end, row, row.layout().columnFunction(end + "_bound"));
            function(inclusive, row, inclusive);
        }
    }

    /// The image of a row has no static columns, and that of the static columns has no regular ones.
    private void image(String name, @Nullable FeedRow image) {
        if (image == null) {
            absent(name);
            return;
        }
        Kind kind = image.has(keyLength - 1) ? Kind.REGULAR : Kind.STATIC;
        Map<String, Kind> kinds = table.get().kinds();
        List<String> columns = image.layout().columns();
        columns(name, image, i -> image.has(i) || kinds.get(columns.get(i)) == kind);
    }

    void snapshotRow(FeedRow row, long micros) {
        begin("r", row);
        absent("before");
        columns("after", row, _ -> true);
        absent("transaction");
        beginSource("snapshot", micros, null);
        end();
    }

    void heartbeat(long micros, String position) {
        message("heartbeat");
        absent("transaction");
        beginSource("heartbeat", micros, position);
        end();
    }

    private void message(String prefix) {
        event("m");
        line.object("message").member("prefix", prefix).member("content", "").close();
    }

    private void event(String op) {
        line.open().member("op", op);
        absent("key");
        absent("before");
        absent("after");
    }

    private void begin(String op, FeedRow row) {
        line.open().member("op", op);
        key("key", row);
    }

    /// @param position null in a snapshot
    private void beginSource(String operation, long micros, @Nullable String position) {
        line.member("ts_ms", System.currentTimeMillis())
                .object("source")
                .member("version", version)
                .member("connector", "helenus")
                .member("name", cluster)
                .member("db", table.get().name().keyspace())
                .member("table", table.get().name().name())
                .member("ts_ms", Math.floorDiv(micros, 1000))
                .member("ts_us", micros)
                .member("snapshot", String.valueOf(position == null))
                .member("operation", operation);
        if (position != null) {
            line.member("position", position);
        }
    }

    private void end() {
        out.print(line.close().close().take());
    }

    private void key(String name, FeedRow row) {
        columns(name, row, i -> i < keyLength && row.has(i));
    }

    private void columns(String name, FeedRow row, IntPredicate isIncluded) {
        List<String> columns = row.layout().columns();
        line.object(name);
        for (int i = 0; i < columns.size(); i++) {
            if (isIncluded.test(i)) {
                row.appendJson(i, line.value(columns.get(i)));
            }
        }
        line.close();
    }

    /// An object with a value for each column that has one; omitted if none has.
    ///
    /// @param valueIndex maps the index of a column to that of its value
    private void optionalObject(String name, FeedRow row, IntUnaryOperator valueIndex) {
        List<String> columns = row.layout().columns();
        boolean isOpen = false;
        for (int i = 0; i < columns.size(); i++) {
            int index = valueIndex.applyAsInt(i);
            if (row.has(index)) {
                if (!isOpen) {
                    line.object(name);
                    isOpen = true;
                }
                row.appendJson(index, line.value(columns.get(i)));
            }
        }
        if (isOpen) {
            line.close();
        }
    }

    private void function(String name, FeedRow row, String function) {
        row.appendJson(row.layout().function(function), line.value(name));
    }

    private void absent(String name) {
        line.value(name).append("null");
    }
}
