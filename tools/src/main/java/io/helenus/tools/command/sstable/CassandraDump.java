package io.helenus.tools.command.sstable;

import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.RowCursor;
import io.helenus.tools.lib.cassandra.CassandraSSTable;
import io.helenus.tools.lib.cassandra.ColumnMapping;
import io.helenus.tools.lib.cassandra.DataDecoder;
import io.helenus.tools.lib.cassandra.EntrySink;
import io.helenus.tools.lib.cassandra.SchemaFile;
import io.helenus.tools.lib.cassandra.TargetTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/// `helenus sstable dump` for an SSTable of Cassandra. It prints the entries in the order of the file, including those of
/// dropped columns, and stops at the first corruption.
final class CassandraDump implements EntrySink {
    private final SstableDecoder decoder;
    private final Consumer<SstableEntry> printer;

    private CassandraDump(SstableDecoder decoder, Consumer<SstableEntry> printer) {
        this.decoder = decoder;
        this.printer = printer;
    }

    static void run(CassandraSSTable sstable, Consumer<SstableEntry> printer) throws IOException {
        // The SSTable does not have the names of its key columns.
        Path schema = sstable.dataFile().resolveSibling(SchemaFile.NAME);
        List<String> keyNames =
                Files.isRegularFile(schema) ? SchemaFile.read(schema, "").keyNames() : List.of();
        TargetTable table = TargetTable.describedBy(sstable, keyNames);
        var _ =
                DataDecoder.decode(
                        ColumnMapping.of(sstable, table),
                        new CassandraDump(new SstableDecoder(table.columns()), printer),
                        _ -> {});
    }

    @Override
    public void entry(ByteWriter key, ByteWriter value) {
        printer.accept(
                decoder.entry(key.array(), 0, key.length(), value.array(), 0, value.length()));
    }

    @Override
    public void rangeDeletionStarts(ByteWriter start, long timestamp, int time) {
        printer.accept(decoder.bound(start.array(), 0, start.length(), timestamp, time));
    }

    @Override
    public void rangeDeletion(ByteWriter start, ByteWriter end, long timestamp, int time) {
        printer.accept(decoder.bound(end.array(), 0, end.length(), RowCursor.NO_DELETION, 0));
    }
}
