package io.helenus.engine.schema.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.types.NativeType;
import io.helenus.engine.types.value.Wire;
import io.helenus.gossip.ring.Murmur3Token;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class ComputedTableTest {
    private static final TableSchema TABLE =
            SystemSchema.view("t", "")
                    .partitionKey("b", NativeType.TEXT)
                    .partitionKey("a", NativeType.TEXT)
                    .clustering("c", NativeType.INT)
                    .build();

    private static void addRows(VirtualRows rows) {
        for (int c : List.of(7, -1)) {
            for (String a : List.of("p", "q", "r", "s")) {
                rows.add().text("b", "x").text("a", a).set("c", Wire.int32(c));
            }
        }
    }

    @Test
    void aListingIsOnlyForThePermissionsThatItHasUsed() {
        VirtualTable table =
                ComputedTable.of(
                        TABLE,
                        rows -> assertThat(rows.viewer().mayReadKeys().test(TABLE)).isTrue());
        var viewer = new VirtualQuery.Viewer("app", false, _ -> true);
        var listing = new VirtualListing(table, new VirtualQuery(Map.of(), false, viewer));
        assertThat(AllRows.of(listing)).isEmpty();

        assertThat(listing.isFor(new VirtualQuery.Viewer("app", false, _ -> true))).isTrue();
        assertThat(listing.isFor(new VirtualQuery.Viewer("app", false, _ -> false))).isFalse();
        assertThat(listing.isFor(new VirtualQuery.Viewer("app", true, _ -> true))).isFalse();
        assertThat(listing.isFor(new VirtualQuery.Viewer("other", false, _ -> true))).isFalse();
    }

    @Test
    void rowsAreSortedByTheTokenOfTheCompositeKeyAndThenByClustering() {
        List<Long> tokens = new ArrayList<>();
        List<Integer> clustering = new ArrayList<>();
        AllRows.of(ComputedTable.of(TABLE, ComputedTableTest::addRows))
                .forEach(values -> {
                    byte[] key = {0, 1, 'x', 0, 0, 1, values[1][0], 0};
                    tokens.add(Murmur3Token.of(key, 0, key.length));
                    clustering.add(ByteBuffer.wrap(values[2]).getInt());
                });
        assertThat(tokens).isSorted();
        assertThat(clustering).containsExactly(-1, 7, -1, 7, -1, 7, -1, 7);
    }
}
