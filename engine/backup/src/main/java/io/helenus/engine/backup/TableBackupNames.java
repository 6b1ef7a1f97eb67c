package io.helenus.engine.backup;

import java.io.IOException;
import java.util.Comparator;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Lists the names of all clusters' table backups in a location, the oldest first. The store lists them by table, so even one page
/// needs all names. Later pages reuse that listing, and list again only at its end, where new backups appear. Any thread; blocks.
public final class TableBackupNames {
    /// How long a later page can show a backup that another node has deleted.
    private static final long REUSE_NANOS = TimeUnit.SECONDS.toNanos(10);

    private static final Comparator<TableBackupName> BY_ID =
            Comparator.comparing(TableBackupName::id);

    private record Listing(String prefix, NavigableSet<TableBackupName> names, long begunNanos) {}

    private final BackupRepository repository;
    private final LongSupplier nanoTime;
    private volatile @Nullable Listing latest;

    TableBackupNames(BackupRepository repository, LongSupplier nanoTime) {
        this.repository = repository;
        this.nanoTime = nanoTime;
    }

    /// Called after this node has deleted a backup.
    void forget() {
        latest = null;
    }

    /// @param table null for all; the cursor may also return names of other tables
    /// @param afterId empty for the first page
    Cursor open(@Nullable String table, String afterId) {
        return new Cursor(TableBackupName.prefix(table), afterId);
    }

    /// One thread.
    public final class Cursor {
        private final String prefix;
        private TableBackupName last;
        private NavigableSet<TableBackupName> names = new TreeSet<>(BY_ID);
        private boolean hasListed;

        private Cursor(String prefix, String afterId) {
            this.prefix = prefix;
            last = new TableBackupName("", afterId);
            Listing known = latest;
            if (known != null
                    && !afterId.isEmpty()
                    && known.prefix.equals(prefix)
                    && nanoTime.getAsLong() - known.begunNanos < REUSE_NANOS) {
                names = known.names;
            }
        }

        /// Null at the end.
        public @Nullable TableBackupName next() throws IOException {
            if (!hasListed && names.higher(last) == null) {
                long begun = nanoTime.getAsLong();
                names = new TreeSet<>(BY_ID);
                repository.names(prefix).stream()
                        .map(TableBackupName::parse)
                        .filter(Objects::nonNull)
                        .forEach(names::add);
                latest = new Listing(prefix, names, begun);
                hasListed = true;
            }
            TableBackupName next = names.higher(last);
            last = next == null ? last : next;
            return next;
        }
    }
}
