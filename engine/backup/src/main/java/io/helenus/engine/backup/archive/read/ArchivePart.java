package io.helenus.engine.backup.archive.read;

import io.helenus.engine.backup.objects.TransferListener;
import io.helenus.engine.maintenance.load.RowSink;
import io.helenus.gossip.ring.RangeSet;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/// One SSTable or log chunk of one node, cut to what belongs to a [RestorePoint].
public interface ArchivePart {

    /// Where [#fetch] puts the part.
    enum Prefetch {
        /// Nowhere: it is downloaded as it is read.
        NONE,
        TO_FILE,
        TO_MEMORY
    }

    /// A part that is ready to be read, once.
    @FunctionalInterface
    interface Fetched {
        void read(RowSink sink) throws IOException;
    }

    /// Unique within its restore point, and the same when that is resolved again.
    String name();

    /// The size of its download.
    long bytes();

    /// The token ranges outside of which it has no rows.
    default RangeSet ranges() {
        return RangeSet.ALL;
    }

    /// The same part for a reader that needs only some token ranges. It may still deliver rows of others.
    default ArchivePart within(RangeSet wanted) {
        return this;
    }

    /// Parts that have at least the partitions which read differently through this part and through `earlier`: those that only one
    /// of the two has, and those with a TTL. Blocks.
    ///
    /// @param earlier the part with the same name at an earlier moment
    default List<ArchivePart> changesSince(ArchivePart earlier) {
        return List.of(earlier, this);
    }

    default Prefetch prefetch() {
        return Prefetch.NONE;
    }

    /// The memory that [#fetch] needs.
    default long bufferBytes() {
        return 0;
    }

    /// Downloads the part to where [#prefetch] says; another thread can do that ahead of time. Blocks, as does reading the result.
    ///
    /// @param scratchFile a name in the scratch directory; reading the result deletes the file
    /// @throws IOException here or from the result, if an object is missing or damaged; the message names it
    Fetched fetch(Path scratchFile, TransferListener listener) throws IOException;
}
