package io.helenus.tools.command.migrate;

import io.helenus.tools.command.migrate.RowImage.Cell;
import io.helenus.tools.command.migrate.TableDefinition.Column;
import io.helenus.tools.lib.cli.CommandFailure;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The values of a row's `NOT NULL` columns, which every statement that writes a part of the row must set. A statement
/// repeats them with its own write time and TTL. That changes nothing as long as the real cell supersedes the repetition,
/// which holds for every row that was written under the constraint.
final class NotNullCells {
    /// By how much two reads of one expiry can differ.
    private static final int TTL_ROUNDING_SECONDS = 2;

    private final CopyContext context;
    private final RowImage row;
    private final List<RowImage> images = new ArrayList<>();

    /// Reads the partition's static row if it is needed.
    ///
    /// @param existing the target's row, whose cells may be newer because of dual writes
    NotNullCells(CopyContext context, RowImage row, @Nullable RowImage existing)
            throws InterruptedException {
        this.context = context;
        this.row = row;
        images.add(row);
        add(existing);
        if (!row.isStatic() && !columns(context, true).isEmpty()) {
            List<ByteBuffer> key = row.key().subList(0, context.table().partitionKey().size());
            RowImage staticRow = new RowImage(true, row.token(), key, List.of(), row.readNanos());
            add(context.sourceReader().lookup(staticRow));
            add(existing == null ? null : context.targetReader().lookup(staticRow));
        }
    }

    private void add(@Nullable RowImage image) {
        if (image != null) {
            images.add(image);
        }
    }

    /// The columns that a write of a static or a regular row must set.
    static List<Column> columns(CopyContext context, boolean isStatic) {
        if (context.notNull().isEmpty()) {
            return List.of();
        }
        TableDefinition table = context.table();
        return Stream.concat(
                        table.statics().stream(),
                        isStatic ? Stream.empty() : table.regulars().stream())
                .filter(column -> context.notNull().contains(column.name()))
                .toList();
    }

    /// The cell to repeat in a statement with this write time and TTL.
    ///
    /// @throws CommandFailure if there is none that supersedes its repetition
    Cell toRepeat(Column column, long writeTime, int ttl) {
        for (RowImage image : images) {
            for (Cell cell : image.cellsOf(column)) {
                long written =
                        cell.hasWriteTime() ? cell.writeTime() : context.options().assumedWriteTime;
                // On a tie an expiring cell wins, and then the later expiry.
                boolean winsTie =
                        ttl == 0
                                || !cell.hasTtl()
                                || (cell.ttl() > 0
                                        && cell.ttl()
                                                >= row.remainingTtl(ttl, image.readNanos())
                                                        - TTL_ROUNDING_SECONDS);
                if (written > writeTime || (written == writeTime && winsTie)) {
                    return cell;
                }
            }
        }
        throw new CommandFailure(
                "%s was last written without column %s, which is NOT NULL on the target; DROP CHECK there, copy the rows, and add the constraint again"
                        .formatted(context.comparison(true).location(row), column.name()));
    }
}
