package io.helenus.engine.replication.view;

import io.helenus.engine.storage.ReadContext;
import io.helenus.engine.storage.ReadView;
import io.helenus.engine.storage.StorageEngine;
import io.helenus.engine.storage.TableStore;
import io.helenus.engine.storage.lookup.Lookup;
import io.helenus.sstable.file.ReadMode;
import org.jspecify.annotations.Nullable;

/// Reads what a view row has kept since its base row last had that view key, on the only node of a cluster. There the local base row
/// proves which cells were deleted, so the update that brings the row back deletes them itself. With more nodes, the view replica has to
/// ask the base replicas ([ReturningRows]). One thread.
record StaleViewRows(StorageEngine storage, ReadContext context, ReadMode mode, BaseRows reader) {

    /// @param from see [BaseRows#readElements]
    /// @return null if the view is not open
    @Nullable BaseRow find(ViewMapping mapping, ViewKey key, byte[] from) {
        return switch (storage.lookup(mapping.id())) {
            case Lookup.Open(TableStore view) -> read(view, mapping, key, from);
            // The update is discarded or rejected when it is routed.
            case Lookup.Ended(_), Lookup.NotYetKnown(_), Lookup.Unavailable(_) -> null;
        };
    }

    private BaseRow read(TableStore view, ViewMapping mapping, ViewKey key, byte[] from) {
        try (ReadView all = view.read(context)) {
            return mapping.hasElements()
                    ? reader.readElements(all, key.partition(), key.position(), from, mode)
                    : reader.read(all, key.partition(), key.position(), mode);
        }
    }
}
