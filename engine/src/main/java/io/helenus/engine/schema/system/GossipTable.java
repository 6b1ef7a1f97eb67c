package io.helenus.engine.schema.system;

import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.types.NativeType;
import io.helenus.engine.types.value.Wire;
import java.net.InetAddress;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Supplier;

/// `system_views.gossip_info`: what `nodetool gossipinfo` shows, as far as Cassandra has columns for it.
public final class GossipTable {
    /// All that a node of Cassandra may say; each has a column for its value and one for its version.
    private static final List<String> STATES =
            List.of(
                    "dc",
                    "disk_usage",
                    "host_id",
                    "index_status",
                    "internal_address_and_port",
                    "internal_ip",
                    "load",
                    "native_address_and_port",
                    "net_version",
                    "rack",
                    "release_version",
                    "removal_coordinator",
                    "rpc_address",
                    "rpc_ready",
                    "schema",
                    "severity",
                    "sstable_versions",
                    "status",
                    "status_with_port",
                    "x1",
                    "x10",
                    "x2",
                    "x3",
                    "x4",
                    "x5",
                    "x6",
                    "x7",
                    "x8",
                    "x9",
                    "x_11_padding");

    private static final Set<String> COLUMNS = Set.copyOf(STATES);

    /// Has a version only: there may be too many.
    private static final String TOKENS = "tokens";

    private static final String VERSION = "_version";
    public static final TableSchema SCHEMA = schemaOfStates();

    /// A node.
    ///
    /// @param states in any order; those without a column are left out
    public record Row(
            InetAddress address, int port, long generation, long heartbeat, List<State> states) {
        public Row {
            states = List.copyOf(states);
        }
    }

    /// Something that the node says of itself.
    ///
    /// @param name Cassandra's, in any case
    public record State(String name, long version, String value) {}

    private GossipTable() {}

    /// @param nodes waits for the thread that gossips
    public static VirtualTable of(Supplier<List<Row>> nodes) {
        return ComputedTable.of(SCHEMA, nodes, GossipTable::write).blocking();
    }

    private static TableSchema schemaOfStates() {
        TableSchema.Builder table =
                SystemSchema.view("gossip_info", "lists the gossip information for the cluster")
                        .partitionKey("address", NativeType.INET)
                        .clustering("port", NativeType.INT)
                        .regular("generation", NativeType.INT)
                        .regular("heartbeat", NativeType.INT)
                        .regular("hostname", NativeType.TEXT)
                        .regular(TOKENS + VERSION, NativeType.INT);
        for (String state : STATES) {
            table.regular(state, NativeType.TEXT).regular(state + VERSION, NativeType.INT);
        }
        return table.build();
    }

    private static void write(Row row, VirtualRow out) {
        out.set("address", Wire.inet(row.address()))
                .set("port", Wire.int32(row.port()))
                .set("generation", whole(row.generation()))
                .set("heartbeat", whole(row.heartbeat()))
                .text("hostname", row.address().getHostAddress());
        for (State state : row.states()) {
            String column = state.name().toLowerCase(Locale.ROOT);
            boolean hasValue = COLUMNS.contains(column);
            if (hasValue) {
                out.text(column, state.value());
            }
            if (hasValue || column.equals(TOKENS)) {
                out.set(column + VERSION, whole(state.version()));
            }
        }
    }

    private static byte[] whole(long value) {
        return Wire.int32(Math.clamp(value, 0, Integer.MAX_VALUE));
    }
}
