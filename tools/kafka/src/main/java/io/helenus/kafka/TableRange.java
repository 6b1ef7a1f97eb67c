package io.helenus.kafka;

import io.helenus.tools.lib.feed.Progress;
import io.helenus.tools.lib.feed.Shard;
import io.helenus.tools.lib.feed.TableName;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.apache.kafka.connect.errors.ConnectException;

/// One token range of a table, and its source partition and offset in Connect (format: see the package).
record TableRange(TableName table, Shard shard) {
    static final String RESET = "stop the connector, delete the table's offsets and resume it";

    String tableName() {
        return table.keyspace() + "." + table.name();
    }

    /// Sorted, because Connect looks offsets up by the serialized map.
    Map<String, String> partition() {
        return new TreeMap<>(Map.of("table", tableName(), "range", String.valueOf(shard.number())));
    }

    Map<String, String> offset(Progress progress) {
        Map<String, String> offset = new TreeMap<>();
        offset.put("ranges", String.valueOf(shard.count()));
        offset.put("position", progress.position());
        if (progress.snapshotPage() != null) {
            offset.put("snapshot_page", progress.snapshotPage());
        }
        return offset;
    }

    /// @throws ConnectException if the offset is malformed, or of another number of ranges
    Progress progress(Map<String, ?> offset) {
        String position = String.valueOf(offset.get("position"));
        String page = Objects.toString(offset.get("snapshot_page"), null);
        if (!isHex(position) || (page != null && !isHex(page))) {
            throw new ConnectException(
                    "The offset %s of %s is malformed; %s".formatted(offset, this, RESET));
        }
        String ranges = String.valueOf(offset.get("ranges"));
        if (!ranges.equals(String.valueOf(shard.count()))) {
            throw new ConnectException(
                    "%s is %d, but the offsets of %s are for %s ranges. Restore the setting, or %s"
                            .formatted(
                                    SourceConfig.RANGES,
                                    shard.count(),
                                    tableName(),
                                    ranges,
                                    RESET));
        }
        return new Progress(position, page);
    }

    private static boolean isHex(String text) {
        return text.matches("0x(\\p{XDigit}{2})*+");
    }

    @Override
    public String toString() {
        return tableName() + ", range " + shard;
    }
}
