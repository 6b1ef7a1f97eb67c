package io.helenus.engine.schema.system;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Reads virtual tables without the query layer.
public final class AllRows {
    private AllRows() {}

    public static List<byte[][]> of(VirtualTable table) {
        var query =
                new VirtualQuery(Map.of(), false, new VirtualQuery.Viewer(null, true, _ -> true));
        return of(new VirtualListing(table, query));
    }

    static List<byte[][]> of(VirtualListing listing) {
        List<byte[][]> rows = new ArrayList<>();
        boolean _ =
                listing.walk(
                        null,
                        Integer.MAX_VALUE,
                        new VirtualListing.Visitor() {
                            @Override
                            public boolean selects(VirtualKey key) {
                                return true;
                            }

                            @Override
                            public boolean row(VirtualKey key, byte[][] values) {
                                return rows.add(values);
                            }
                        });
        return rows;
    }
}
