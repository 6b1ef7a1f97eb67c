package io.helenus.engine.compaction;

import io.helenus.engine.storage.SSTable;
import io.helenus.engine.storage.TableStore;
import java.io.IOException;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Sends the copy of a cold SSTable to the object store before it enters its table. Streaming and cleanup therefore need
/// local disk space for one such file at a time. Any thread.
public final class ColdOffload {
    /// Implemented by cold storage, which is in a higher layer.
    public interface Store {
        boolean accepts(TableStore table);

        void offload(SSTable finished, BooleanSupplier isCancelled) throws IOException;
    }

    private volatile @Nullable Store store;

    public void install(Store started) {
        store = started;
    }

    /// Whether this node can offload SSTables of a table.
    public boolean accepts(TableStore table) {
        Store present = store;
        return present != null && present.accepts(table);
    }

    /// Replaces a finished and indexed file by its stub, if its table's options make it cold. Blocks.
    ///
    /// @throws IOException if it fails or is cancelled; the file is still usable
    public void offload(SSTable finished, BooleanSupplier isCancelled) throws IOException {
        Store present = store;
        if (present != null) {
            present.offload(finished, isCancelled);
        }
    }
}
