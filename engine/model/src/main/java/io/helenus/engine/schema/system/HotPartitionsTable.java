package io.helenus.engine.schema.system;

import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.types.NativeType;
import io.helenus.engine.types.value.Wire;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// `system_views.hot_partitions`: the partitions for which this node has recently coordinated the most requests.
public final class HotPartitionsTable implements VirtualTable {
    public static final TableSchema SCHEMA =
            SystemSchema.view(
                            "hot_partitions",
                            "The most requested partitions of the last 10 to 20 seconds, by this coordinator")
                    .partitionKey("operation", NativeType.TEXT)
                    .clustering("rank", NativeType.INT)
                    .regular("error_per_second", NativeType.DOUBLE)
                    .regular("keyspace_name", NativeType.TEXT)
                    .regular("partition_key", NativeType.TEXT)
                    .regular("partition_token", NativeType.BIGINT)
                    .regular("requests_per_second", NativeType.DOUBLE)
                    .regular("share", NativeType.DOUBLE)
                    .regular("table_name", NativeType.TEXT)
                    .build();

    /// @param rank 1 for the busiest partition of the operation
    /// @param key as text; null if it is too long to be tracked
    /// @param errorPerSecond by how much the rate may be too low, apart from the sampling error
    /// @param share of the operation's requests to all partitions
    public record Row(
            String operation,
            int rank,
            TableSchema table,
            @Nullable String key,
            long token,
            double requestsPerSecond,
            double errorPerSecond,
            double share) {}

    private final Supplier<List<Row>> rows;

    public HotPartitionsTable(Supplier<List<Row>> rows) {
        this.rows = rows;
    }

    @Override
    public TableSchema schema() {
        return SCHEMA;
    }

    /// The token is hidden with the key, because a short key is easy to find from its token.
    @Override
    public void addRows(VirtualRows all) {
        for (Row row : rows.get()) {
            VirtualRow out =
                    all.add()
                            .text("operation", row.operation())
                            .set("rank", Wire.int32(row.rank()))
                            .text("keyspace_name", row.table().keyspace())
                            .text("table_name", row.table().name())
                            .set("requests_per_second", Wire.float64(row.requestsPerSecond()))
                            .set("error_per_second", Wire.float64(row.errorPerSecond()))
                            .set("share", Wire.float64(row.share()));
            if (all.viewer().mayReadKeys().test(row.table())) {
                out.set("partition_token", Wire.int64(row.token()))
                        .text("partition_key", row.key());
            }
        }
    }
}
