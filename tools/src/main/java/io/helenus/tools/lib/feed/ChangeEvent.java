package io.helenus.tools.lib.feed;

import io.helenus.tools.lib.feed.FeedTable.Kind;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/// One event in Debezium's envelope: a snapshot row, or a row of the feed with its images. `tools/manual/cql/change-feed.md` describes the
/// members; a method returns null for a member that the event lacks.
///
/// @param operation that of the feed, or `snapshot`
/// @param micros the change time, or the time of the scan
/// @param last the row after which a consumer of this event resumes
public record ChangeEvent(
        FeedTable table,
        String operation,
        long micros,
        FeedRow row,
        @Nullable FeedRow preimage,
        @Nullable FeedRow postimage,
        FeedRow last) {
    private static final String SNAPSHOT = "snapshot";

    static ChangeEvent ofSnapshot(FeedTable table, FeedRow row, long micros) {
        return new ChangeEvent(table, SNAPSHOT, micros, row, null, null, row);
    }

    /// An event for each row of a change that is not an image.
    static List<ChangeEvent> ofChange(FeedTable table, List<FeedRow> rows) {
        int keyLength = table.keyLength();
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
        List<ChangeEvent> events = new ArrayList<>(deltas.size());
        for (FeedRow row : deltas) {
            List<ByteBuffer> key = row.key(keyLength);
            // The last event resumes after the images that follow its row.
            FeedRow last = events.size() == deltas.size() - 1 ? rows.get(rows.size() - 1) : row;
            events.add(
                    new ChangeEvent(
                            table,
                            row.operation(),
                            row.changeMicros(),
                            row,
                            preimages.get(key),
                            postimages.get(key),
                            last));
        }
        return events;
    }

    public String op() {
        return switch (operation) {
            case SNAPSHOT -> "r";
            case "insert" -> "c";
            case "update" -> "u";
            case "delete", "delete_partition", "delete_range" -> "d";
            case "truncate" -> "t";
            default -> "m";
        };
    }

    public boolean isSnapshot() {
        return operation.equals(SNAPSHOT);
    }

    public boolean isRangeDeletion() {
        return operation.equals("delete_range");
    }

    public boolean isInTransaction() {
        return !isSnapshot() && row.has("transaction_id");
    }

    private boolean isWrite() {
        return operation.equals("insert") || operation.equals("update");
    }

    public @Nullable ColumnValues key() {
        int keyLength = table.keyLength();
        return ColumnValues.nonNull(row, i -> i < keyLength ? i : -1);
    }

    public @Nullable ColumnValues before() {
        if (preimage != null && (isWrite() || operation.equals("delete"))) {
            return image(preimage);
        }
        return op().equals("d") ? key() : null;
    }

    public @Nullable ColumnValues after() {
        if (isWrite()) {
            return postimage == null ? ColumnValues.of(row, assigned()) : image(postimage);
        }
        return isSnapshot() ? ColumnValues.of(row, i -> true) : null;
    }

    public @Nullable ColumnValues added() {
        if (!isWrite()) {
            return null;
        }
        IntPredicate assigned = assigned();
        return ColumnValues.nonNull(row, i -> assigned.test(i) ? -1 : i);
    }

    public @Nullable ColumnValues removed() {
        return isWrite() ? columnFunction("deleted_elements") : null;
    }

    public @Nullable ColumnValues elementIds() {
        return isWrite() ? columnFunction("element_ids") : null;
    }

    /// @param end `lower` or `upper`
    public @Nullable ColumnValues bound(String end) {
        return columnFunction(end + "_bound");
    }

    private @Nullable ColumnValues columnFunction(String name) {
        return ColumnValues.nonNull(row, row.layout().columnFunction(name));
    }

    /// The value of a non-frozen column is only the added elements, unless it was replaced.
    private IntPredicate assigned() {
        List<String> columns = row.layout().columns();
        Set<String> deleted = row.columnNames("deleted_columns");
        Set<String> replaced = row.columnNames("replaced_columns");
        IntUnaryOperator removed = row.layout().columnFunction("deleted_elements");
        return i ->
                deleted.contains(columns.get(i))
                        || replaced.contains(columns.get(i))
                        || (row.has(i) && removed.applyAsInt(i) < 0);
    }

    /// The image of a row has no static columns, and that of the static columns has no regular ones.
    private ColumnValues image(FeedRow image) {
        Kind kind = image.has(table.keyLength() - 1) ? Kind.REGULAR : Kind.STATIC;
        List<String> columns = image.layout().columns();
        return ColumnValues.of(
                image, i -> image.has(i) || table.kinds().get(columns.get(i)) == kind);
    }
}
