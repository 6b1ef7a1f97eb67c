package io.helenus.kafka;

import io.helenus.kafka.RangeOffset.Sent;
import io.helenus.tools.lib.feed.Progress;
import io.helenus.tools.lib.feed.Shard;
import io.helenus.tools.lib.feed.TableName;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.storage.OffsetStorageReader;
import org.jspecify.annotations.Nullable;

/// One token range of a table, and its source partition and offset in Connect (format: see the package).
record TableRange(TableName table, Shard shard) {
    static final String RESET = "stop the connector, delete the table's offsets and resume it";

    private static final int OFFSET_VERSION = 2;

    String tableName() {
        return table.keyspace() + "." + table.name();
    }

    /// Sorted, because Connect looks offsets up by the serialized map.
    Map<String, String> partition() {
        return new TreeMap<>(Map.of("table", tableName(), "range", String.valueOf(shard.number())));
    }

    Map<String, String> encode(RangeOffset state, FieldNames fieldNames) {
        Progress progress = state.progress();
        Map<String, String> offset = new TreeMap<>();
        offset.put("version", String.valueOf(OFFSET_VERSION));
        offset.put("ranges", String.valueOf(shard.count()));
        offset.put("field_names", fieldNames.mode());
        offset.put("position", progress.position());
        putIfPresent(offset, "snapshot_page", progress.snapshotPage());
        putIfPresent(offset, "verify_from", progress.verifyFrom());
        putIfPresent(offset, "truncate_waits_at", state.waitsAt());
        if (state.seen() > 0) {
            offset.put("truncate_seen", String.valueOf(state.seen()));
        }
        if (state.sent().number() > 0) {
            offset.put("truncate_sent", String.valueOf(state.sent().number()));
            offset.put("truncate_sent_at", state.sent().position());
        }
        return offset;
    }

    private static void putIfPresent(
            Map<String, String> offset, String member, @Nullable String value) {
        if (value != null) {
            offset.put(member, value);
        }
    }

    /// The committed offsets of the ranges that have one, in their order.
    static Map<TableRange, RangeOffset> readOffsets(
            List<TableRange> ranges, OffsetStorageReader storage) {
        var stored = storage.offsets(ranges.stream().map(TableRange::partition).toList());
        Map<TableRange, RangeOffset> offsets = new LinkedHashMap<>();
        for (TableRange range : ranges) {
            Map<String, Object> offset = stored.get(range.partition());
            if (offset != null) {
                offsets.put(range, range.decode(offset));
            }
        }
        return offsets;
    }

    /// @throws ConnectException if the offset is malformed, of a later version, or of another number of ranges
    RangeOffset decode(Map<String, ?> offset) {
        long version = number(offset, "version");
        if (version > OFFSET_VERSION) {
            throw new ConnectException(
                    "The offset of %s has version %s, but this connector reads up to version %s"
                            .formatted(this, version, OFFSET_VERSION));
        }
        String position = hex(offset, "position");
        if (position == null) {
            throw malformed(offset);
        }
        String ranges = String.valueOf(offset.get("ranges"));
        if (!ranges.equals(String.valueOf(shard.count()))) {
            throw new ConnectException(
                    "%s is %s, but the offsets of %s are for %s ranges. Restore the setting, or %s"
                            .formatted(
                                    SourceConfig.RANGES,
                                    shard.count(),
                                    tableName(),
                                    ranges,
                                    RESET));
        }
        String names = member(offset, "field_names", "none|avro|escape");
        return new RangeOffset(
                new Progress(position, hex(offset, "snapshot_page"), hex(offset, "verify_from")),
                names == null ? null : FieldNames.parse(names),
                hex(offset, "truncate_waits_at"),
                number(offset, "truncate_seen"),
                new Sent(
                        number(offset, "truncate_sent"),
                        Objects.requireNonNullElse(
                                hex(offset, "truncate_sent_at"), Sent.NONE.position())));
    }

    private @Nullable String hex(Map<String, ?> offset, String name) {
        return member(offset, name, "0x(\\p{XDigit}{2})*+");
    }

    private long number(Map<String, ?> offset, String name) {
        return Long.parseLong(Objects.requireNonNullElse(member(offset, name, "\\d{1,18}"), "0"));
    }

    private @Nullable String member(Map<String, ?> offset, String name, String form) {
        Object value = offset.get(name);
        if (value != null && !value.toString().matches(form)) {
            throw malformed(offset);
        }
        return value == null ? null : value.toString().toLowerCase(Locale.ROOT);
    }

    private ConnectException malformed(Map<String, ?> offset) {
        return new ConnectException(
                "The offset %s of %s is malformed; %s".formatted(offset, this, RESET));
    }

    @Override
    public String toString() {
        return tableName() + ", range " + shard;
    }
}
