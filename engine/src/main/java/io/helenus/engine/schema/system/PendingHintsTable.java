package io.helenus.engine.schema.system;

import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.types.NativeType;
import io.helenus.engine.types.value.Wire;
import java.net.InetAddress;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// `system_views.pending_hints`: what `nodetool listpendinghints` shows.
public final class PendingHintsTable {
    private static final String UNKNOWN = "Unknown";

    public static final TableSchema SCHEMA =
            SystemSchema.view("pending_hints", "Pending hints that this node has for other nodes")
                    .partitionKey("host_id", NativeType.UUID)
                    .regular("address", NativeType.INET)
                    .regular("dc", NativeType.TEXT)
                    .regular("files", NativeType.INT)
                    .regular("newest", NativeType.TIMESTAMP)
                    .regular("oldest", NativeType.TIMESTAMP)
                    .regular("port", NativeType.INT)
                    .regular("rack", NativeType.TEXT)
                    .regular("status", NativeType.TEXT)
                    .build();

    /// What is kept for a host.
    ///
    /// @param place null if it is not in the cluster any more
    public record Row(
            UUID host, @Nullable Place place, int files, long newestMillis, long oldestMillis) {}

    /// Where a host is, and how it is doing.
    public record Place(
            InetAddress address, int port, String dataCenter, String rack, boolean up) {}

    private PendingHintsTable() {}

    public static VirtualTable of(Supplier<List<Row>> hints) {
        return ComputedTable.of(SCHEMA, hints, PendingHintsTable::write);
    }

    private static void write(Row row, VirtualRow out) {
        Place place = row.place();
        out.set("host_id", Wire.uuid(row.host()))
                .text("dc", place == null ? UNKNOWN : place.dataCenter())
                .set("files", Wire.int32(row.files()))
                .set("newest", Wire.int64(row.newestMillis()))
                .set("oldest", Wire.int64(row.oldestMillis()))
                .text("rack", place == null ? UNKNOWN : place.rack())
                .text("status", place == null ? UNKNOWN : place.up() ? "UP" : "DOWN");
        if (place != null) {
            out.set("address", Wire.inet(place.address())).set("port", Wire.int32(place.port()));
        }
    }
}
