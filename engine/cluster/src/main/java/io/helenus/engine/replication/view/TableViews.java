package io.helenus.engine.replication.view;

import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.storage.AttachedViews;
import io.helenus.engine.storage.ReadContext;
import io.helenus.engine.storage.ReadView;
import io.helenus.engine.storage.TableStore;
import io.helenus.engine.storage.WriteBatch;
import io.helenus.engine.storage.budget.Job;
import io.helenus.engine.storage.mutation.MutationReader;
import io.helenus.sstable.file.ReadMode;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.RowCursor;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;

/// The materialized views of one table. Immutable; any thread.
public final class TableViews implements AttachedViews {
    private final TableSchema base;
    private final List<ViewMapping> mappings;
    private final List<UUID> ids;

    /// @param views of the table, at least one
    public TableViews(TableSchema base, List<TableSchema> views) {
        this.base = base;
        mappings = views.stream().map(view -> new ViewMapping(base, view)).toList();
        ids = views.stream().map(TableSchema::id).toList();
    }

    @Override
    public List<UUID> tables() {
        return ids;
    }

    @Override
    public Changes changes(
            TableStore table,
            WriteBatch writes,
            long nowSeconds,
            boolean isOnlyReplica,
            Consumer<ByteWriter> baseWrites) {
        return new ViewChanges(
                table, base, mappings, writes, nowSeconds, isOnlyReplica, baseWrites);
    }

    @Override
    public long updateBytes(ByteWriter mutation) {
        MutationReader reader = new MutationReader();
        long bytes = 0;
        for (ViewMapping mapping : mappings) {
            bytes +=
                    ViewUpdateSize.of(mapping, reader.wrap(mutation.array(), 0, mutation.length()));
        }
        return bytes;
    }

    @Override
    public Existing existing(
            TableStore table,
            UUID follower,
            byte[] from,
            ReadContext context,
            long schemaEpoch,
            long nowSeconds) {
        List<ViewMapping> wanted =
                mappings.stream().filter(mapping -> mapping.id().equals(follower)).toList();
        BaseRows reader = new BaseRows();
        BaseKey key = new BaseKey(base);
        ExistingRowUpdates rows =
                new ExistingRowUpdates(
                        key,
                        wanted.stream().map(mapping -> new ViewRows(mapping, key)).toList(),
                        from,
                        schemaEpoch,
                        nowSeconds,
                        table.tracker().view().runs.count());
        try (ReadView view = table.read(context)) {
            view.readFor(Job.VIEW_BUILD);
            try (RowCursor cursor =
                    view.cursor(from, 0, from.length, null, 0, 0, false, ReadMode.SCAN)) {
                var _ = reader.read(cursor, rows);
            }
            // Unlike a point read, this keeps the spelling of a row that has only elements left.
            BaseRows entries = new BaseRows(0);
            byte[] first = BaseRows.FIRST_ELEMENT;
            List<Write> writes =
                    rows.writes((partition, position) ->
                            entries.readElements(view, partition, position, first, ReadMode.FILL));
            return new Existing(writes, rows.partitions(), reader.next());
        }
    }
}
