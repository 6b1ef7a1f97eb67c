package io.helenus.engine.schema.system;

import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.types.NativeType;
import io.helenus.engine.types.value.Wire;
import java.net.InetAddress;
import java.util.List;
import java.util.function.Supplier;

/// `system_views.internode_inbound` and `internode_outbound`: the messages from and to each peer since this node
/// started. Helenus has no reserve capacity for a peer and never skips a corrupt message, so those columns are 0.
public final class InternodeTables {
    /// Where a node is.
    ///
    /// @param port of the node for others
    public record Place(InetAddress address, int port, String dataCenter, String rack) {}

    /// Messages, and what they take.
    public record Count(long messages, long bytes) {}

    /// Messages of a node.
    ///
    /// @param waiting that are not handled yet
    /// @param corrupt each of which ended a connection
    /// @param pauses in which nothing was read, as too much waited
    public record Inbound(
            Place from,
            Count received,
            Count expired,
            Count waiting,
            Count handled,
            long corrupt,
            long pauses,
            long pausedNanos) {}

    /// Messages to a node.
    ///
    /// @param overload that found no room where they had to wait
    /// @param failed that were dropped for another reason
    /// @param open connections
    /// @param attempts to make one
    /// @param connections that were made
    public record Outbound(
            Place to,
            Count waiting,
            Count sent,
            Count expired,
            Count overload,
            Count failed,
            long open,
            long attempts,
            long connections) {}

    private static final TableSchema INBOUND =
            counts(
                    "internode_inbound",
                    "corrupt_frames_recovered",
                    "corrupt_frames_unrecovered",
                    "error_bytes",
                    "error_count",
                    "expired_bytes",
                    "expired_count",
                    "processed_bytes",
                    "processed_count",
                    "received_bytes",
                    "received_count",
                    "scheduled_bytes",
                    "scheduled_count",
                    "throttled_count",
                    "throttled_nanos",
                    "using_bytes",
                    "using_reserve_bytes");

    private static final TableSchema OUTBOUND =
            counts(
                    "internode_outbound",
                    "active_connections",
                    "connection_attempts",
                    "error_bytes",
                    "error_count",
                    "expired_bytes",
                    "expired_count",
                    "overload_bytes",
                    "overload_count",
                    "pending_bytes",
                    "pending_count",
                    "sent_bytes",
                    "sent_count",
                    "successful_connection_attempts",
                    "using_bytes",
                    "using_reserve_bytes");

    private InternodeTables() {}

    public static List<TableSchema> definitions() {
        return List.of(INBOUND, OUTBOUND);
    }

    public static List<VirtualTable> tables(
            Supplier<List<Inbound>> inbound, Supplier<List<Outbound>> outbound) {
        return List.of(
                ComputedTable.of(INBOUND, inbound, InternodeTables::inbound),
                ComputedTable.of(OUTBOUND, outbound, InternodeTables::outbound));
    }

    private static TableSchema counts(String name, String... columns) {
        TableSchema.Builder table =
                SystemSchema.view(name, "")
                        .partitionKey("address", NativeType.INET)
                        .partitionKey("port", NativeType.INT)
                        .clustering("dc", NativeType.TEXT)
                        .clustering("rack", NativeType.TEXT);
        for (String column : columns) {
            table.regular(column, NativeType.BIGINT);
        }
        return table.build();
    }

    private static VirtualRow place(VirtualRow out, Place place) {
        return out.set("address", Wire.inet(place.address()))
                .set("port", Wire.int32(place.port()))
                .text("dc", place.dataCenter())
                .text("rack", place.rack());
    }

    private static void count(VirtualRow out, String name, Count count) {
        out.set(name + "_bytes", Wire.int64(count.bytes()))
                .set(name + "_count", Wire.int64(count.messages()));
    }

    /// Nobody counts the bytes of what cannot be read.
    private static void inbound(Inbound row, VirtualRow out) {
        place(out, row.from())
                .set("corrupt_frames_recovered", Wire.int64(0))
                .set("corrupt_frames_unrecovered", Wire.int64(row.corrupt()))
                .set("error_count", Wire.int64(row.corrupt()))
                .set("throttled_count", Wire.int64(row.pauses()))
                .set("throttled_nanos", Wire.int64(row.pausedNanos()))
                .set("using_bytes", Wire.int64(row.waiting().bytes()))
                .set("using_reserve_bytes", Wire.int64(0));
        count(out, "expired", row.expired());
        count(out, "processed", row.handled());
        count(out, "received", row.received());
        count(out, "scheduled", row.waiting());
    }

    private static void outbound(Outbound row, VirtualRow out) {
        place(out, row.to())
                .set("active_connections", Wire.int64(row.open()))
                .set("connection_attempts", Wire.int64(row.attempts()))
                .set("successful_connection_attempts", Wire.int64(row.connections()))
                .set("using_bytes", Wire.int64(row.waiting().bytes()))
                .set("using_reserve_bytes", Wire.int64(0));
        count(out, "error", row.failed());
        count(out, "expired", row.expired());
        count(out, "overload", row.overload());
        count(out, "pending", row.waiting());
        count(out, "sent", row.sent());
    }
}
