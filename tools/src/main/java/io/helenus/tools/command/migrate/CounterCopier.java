package io.helenus.tools.command.migrate;

import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.BoundStatementBuilder;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import io.helenus.tools.command.migrate.RowImage.Cell;
import io.helenus.tools.command.migrate.TableDefinition.Column;
import io.helenus.tools.lib.client.Cql;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// Adds the difference to the target's counters, and reads them back until they are equal to the source's. Any thread.
///
/// With write ids, all runs write one shard of each counter, and a write replaces that shard. So a write that arrives late
/// or twice changes nothing. CQL does not show what an earlier run has put into the shard; the first write assumes zero, and
/// the second corrects that.
final class CounterCopier implements RowCopier {
    /// A counter that differs after so many writes is being incremented meanwhile.
    private static final int WRITES_MAX = 5;

    private final CopyContext context;
    private final long writeId;
    private final Map<Boolean, PreparedStatement> updates = new HashMap<>(); // by `isStatic`
    private final AtomicLong lastTimestamp = new AtomicLong();

    /// @param other the target's definition
    CounterCopier(CopyContext context, TableDefinition other) throws InterruptedException {
        this.context = context;
        writeId = WriteIds.of(other);
        TableDefinition table = context.table();
        for (boolean isStatic : List.of(true, false)) {
            if (!table.columns(isStatic).isEmpty()) {
                String cql =
                        "UPDATE %s%s SET %s WHERE %s"
                                .formatted(
                                        table.name(),
                                        context.hasWriteIds()
                                                ? " USING TIMESTAMP ?" + WriteIds.CLAUSE
                                                : "",
                                        Cql.join(
                                                table.columns(isStatic),
                                                ", ",
                                                column ->
                                                        column.name()
                                                                + " = "
                                                                + column.name()
                                                                + " + ?"),
                                        table.keyRestrictions(isStatic));
                updates.put(isStatic, context.target().prepare(cql));
            }
        }
    }

    @Override
    public @Nullable String copy(RowImage scanned) throws InterruptedException {
        Map<Column, Long> amounts = new HashMap<>();
        RowImage row = scanned;
        for (int writes = 0; ; writes++) {
            RowImage existing = context.readTarget(row);
            if ((existing != null || writes > 0) && !differences(row, existing).isEmpty()) {
                row = context.readSource(row); // a dual write may be newer than the scan
                if (row == null) {
                    return null;
                }
            }
            Map<Column, Long> differences = differences(row, existing);
            if (differences.isEmpty()) {
                return null;
            }
            boolean isDeleted =
                    amounts.keySet().stream()
                            .anyMatch(column ->
                                    existing == null || existing.cellsOf(column).isEmpty());
            if (isDeleted || writes == WRITES_MAX) {
                RowComparison comparison = context.comparison(true);
                return "%s: %s; %s"
                        .formatted(
                                comparison.location(row),
                                comparison.difference(row, existing),
                                isDeleted
                                        ? "the counter was deleted on the target, and cannot be written again"
                                        : "pause the writes to this counter, and copy the table again");
            }
            differences.forEach(
                    (column, difference) -> amounts.merge(column, difference, Long::sum));
            if (context.hasWriteIds()) {
                context.write(row, update(row, amounts));
            } else {
                RowImage expected = row;
                CopyContext.ReadBack readBack =
                        () ->
                                differences(expected, context.targetReader().lookup(expected))
                                        .isEmpty();
                BoundStatement increment = update(row, differences);
                boolean _ =
                        context.target()
                                .retries()
                                .run(_ -> context.writeOnce(expected, increment, readBack));
            }
        }
    }

    /// What the target lacks of each of the source's counters. A missing counter of value zero has an entry.
    private static Map<Column, Long> differences(RowImage row, @Nullable RowImage existing) {
        Map<Column, Long> differences = new HashMap<>();
        for (Cell counter : row.cells()) {
            List<Cell> current = existing == null ? List.of() : existing.cellsOf(counter.column());
            long difference = count(counter) - (current.isEmpty() ? 0 : count(current.getFirst()));
            if (current.isEmpty() || difference != 0) {
                differences.put(counter.column(), difference);
            }
        }
        return differences;
    }

    private static long count(Cell counter) {
        return counter.value().getLong(counter.value().position());
    }

    private BoundStatement update(RowImage row, Map<Column, Long> amounts) {
        BoundStatementBuilder builder =
                Objects.requireNonNull(updates.get(row.isStatic())).boundStatementBuilder();
        int slot = 0;
        if (context.hasWriteIds()) {
            long now = ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now());
            long timestamp = lastTimestamp.updateAndGet(last -> Math.max(last + 1, now));
            builder =
                    builder.setLong(slot++, timestamp)
                            .setBytesUnsafe(slot++, WriteIds.encode(writeId));
        }
        for (Column column : context.table().columns(row.isStatic())) {
            Long amount = amounts.get(column);
            if (amount != null) {
                builder = builder.setLong(slot, amount);
            }
            slot++;
        }
        return RowStatements.withKey(builder, slot, row).build();
    }
}
