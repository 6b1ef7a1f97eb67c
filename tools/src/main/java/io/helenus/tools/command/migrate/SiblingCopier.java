package io.helenus.tools.command.migrate;

import com.datastax.oss.driver.api.core.cql.BoundStatementBuilder;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import io.helenus.tools.command.migrate.RowImage.Cell;
import io.helenus.tools.command.migrate.TableDefinition.Column;
import io.helenus.tools.lib.client.Cql;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Copies all versions of a row of a table with siblings. Each gets a write id that is a hash of its cells, so it is stored
/// once however often it is written, and a later run can delete it when the source has superseded it. A version that an
/// application has written to the target is never deleted. Any thread.
final class SiblingCopier implements RowCopier {
    /// The source may supersede a version while it is being copied.
    private static final int ROUNDS_MAX = 3;

    /// For a version without cells, whose write time CQL does not show.
    private static final long KEY_ONLY_WRITE_TIME = 1;

    private final CopyContext context;
    private final RowComparison exact;
    private final RowComparison byValue;
    private final PreparedStatement insert;
    private final PreparedStatement delete;

    SiblingCopier(CopyContext context) throws InterruptedException {
        this.context = context;
        exact = context.comparison(false);
        byValue = context.comparison(true);
        TableDefinition table = context.table();
        List<Column> columns =
                Stream.concat(table.primaryKey().stream(), table.regulars().stream()).toList();
        String using = "USING TIMESTAMP ?" + WriteIds.CLAUSE;
        insert =
                context.target()
                        .prepare(
                                "INSERT INTO %s (%s) VALUES (%s) %s AND TTL ?"
                                        .formatted(
                                                table.name(),
                                                Cql.join(columns, ", ", Column::name),
                                                Cql.join(columns, ", ", _ -> "?"),
                                                using));
        delete =
                context.target()
                        .prepare(
                                "DELETE FROM %s %s WHERE %s"
                                        .formatted(
                                                table.name(), using, table.keyRestrictions(false)));
    }

    @Override
    public @Nullable String copy(RowImage scanned) throws InterruptedException {
        RowImage row = scanned;
        RowImage existing = context.readTarget(row);
        for (int round = 0; row != null && round < ROUNDS_MAX; round++) {
            if (row.siblings().size() == siblings(existing).size()
                    && exact.unmatched(row.siblings(), siblings(existing)).isEmpty()) {
                return null;
            }
            if (deleteSuperseded(row, existing)) {
                existing = context.readTarget(row);
            }
            insertMissing(row, existing);
            existing = context.readTarget(row);
            if (byValue.difference(row, existing) == null) {
                return null;
            }
            row = context.readSource(row);
        }
        String difference = row == null ? null : byValue.difference(row, existing);
        return difference == null
                ? null
                : "%s: %s; the row was written on the target after or besides the copy"
                        .formatted(exact.location(scanned), difference);
    }

    private static List<RowImage> siblings(@Nullable RowImage row) {
        return row == null ? List.of() : row.siblings();
    }

    /// @return whether the target has versions that the source lacks
    private boolean deleteSuperseded(RowImage row, @Nullable RowImage existing)
            throws InterruptedException {
        Map<Long, RowImage> superseded = byWriteId(siblings(existing));
        superseded.keySet().removeAll(byWriteId(row.siblings()).keySet());
        for (Map.Entry<Long, RowImage> each : superseded.entrySet()) {
            BoundStatementBuilder builder =
                    delete.boundStatementBuilder()
                            .setLong(0, writeTime(each.getValue()))
                            .setBytesUnsafe(1, WriteIds.encode(each.getKey()));
            context.write(row, RowStatements.withKey(builder, 2, row).build());
        }
        return !superseded.isEmpty();
    }

    /// A version that reached the target in another way has another write time, and is not written a second time.
    private void insertMissing(RowImage row, @Nullable RowImage existing)
            throws InterruptedException {
        List<RowImage> missing =
                byValue.unmatched(
                        exact.unmatched(row.siblings(), siblings(existing)),
                        exact.unmatched(siblings(existing), row.siblings()));
        List<Long> hashes = missing.stream().map(each -> WriteIds.of(each.cells())).toList();
        for (Map.Entry<Long, RowImage> each : byWriteId(row.siblings()).entrySet()) {
            if (hashes.contains(WriteIds.of(each.getValue().cells()))) {
                insert(each.getKey(), each.getValue());
            }
        }
    }

    /// Equal versions get consecutive ids.
    private static Map<Long, RowImage> byWriteId(List<RowImage> siblings) {
        Map<Long, RowImage> ids = new HashMap<>();
        for (RowImage sibling : siblings) {
            long id = WriteIds.of(sibling.cells());
            while (ids.putIfAbsent(id, sibling) != null) {
                id++;
            }
        }
        return ids;
    }

    private void insert(long writeId, RowImage sibling) throws InterruptedException {
        int ttl =
                sibling.cells().isEmpty()
                        ? context.table().defaultTtl()
                        : sibling.cells().getFirst().ttl();
        int remaining = ttl == 0 ? 0 : sibling.remainingTtl(ttl, System.nanoTime());
        if (ttl != 0 && remaining <= 0) {
            return;
        }
        BoundStatementBuilder builder =
                RowStatements.withKey(insert.boundStatementBuilder(), 0, sibling);
        int slot = sibling.key().size();
        for (Column column : context.table().regulars()) {
            List<Cell> cells = sibling.cellsOf(column);
            if (!cells.isEmpty()) {
                builder = builder.setBytesUnsafe(slot, Values.join(cells));
            }
            slot++;
        }
        context.write(
                sibling,
                builder.setLong(slot, writeTime(sibling))
                        .setBytesUnsafe(slot + 1, WriteIds.encode(writeId))
                        .setInt(slot + 2, remaining)
                        .build());
    }

    /// All cells of a version have the same.
    private static long writeTime(RowImage sibling) {
        return sibling.cells().isEmpty()
                ? KEY_ONLY_WRITE_TIME
                : sibling.cells().getFirst().writeTime();
    }
}
