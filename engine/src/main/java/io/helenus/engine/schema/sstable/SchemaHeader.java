package io.helenus.engine.schema.sstable;

import io.helenus.engine.schema.ColumnKind;
import io.helenus.engine.schema.ColumnSchema;
import io.helenus.engine.schema.DroppedColumn;
import io.helenus.engine.schema.InvalidSchemaBytesException;
import io.helenus.engine.schema.RenamedColumns;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.types.NativeType;
import io.helenus.engine.util.binary.Binary;
import io.helenus.sstable.model.ByteWriter;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// The description of its table that an SSTable stores, which makes the file self-describing. Big-endian; a string is a
/// u16 length and UTF-8.
///
/// | field    | type    | meaning                                                              |
/// |----------|---------|----------------------------------------------------------------------|
/// | version  | u8      | 1                                                                    |
/// | id       | 16      | of the table                                                         |
/// | keyspace | string  |                                                                      |
/// | table    | string  |                                                                      |
/// | count    | u16     | of columns, each as follows                                          |
/// | id       | u16     | by which cells name it                                               |
/// | kind     | u8      | 0 partition key, 1 clustering, 2 static, 3 regular                   |
/// | position | u16     | among the columns of its kind; `FFFF` for static and regular ones    |
/// | order    | u8      | 1 if descending                                                      |
/// | name     | string  |                                                                      |
/// | type     | string  | as in CQL                                                            |
///
/// A table with siblings lists its hidden clustering columns last, so tools decode its keys like any others.
///
/// Readers ignore any bytes after the columns, so a later release can add fields without a new version.
public final class SchemaHeader {
    private static final int VERSION = 1;

    /// The hidden clustering columns of a table with siblings.
    private static final List<String> DOT_COLUMNS = List.of("[actor]", "[counter]", "[previous]");

    private SchemaHeader() {}

    /// The clustering columns of the table's stored rows.
    private static List<ColumnSchema> storedClustering(TableSchema table) {
        List<ColumnSchema> columns = new ArrayList<>(table.clustering());
        for (int i = 0; table.keepsSiblings() && i < DOT_COLUMNS.size(); i++) {
            columns.add(
                    new ColumnSchema(
                            ColumnSchema.ID_MAX - i,
                            DOT_COLUMNS.get(i),
                            ColumnKind.CLUSTERING,
                            columns.size(),
                            NativeType.BIGINT,
                            false));
        }
        return columns;
    }

    /// What a header says.
    ///
    /// @param columns in the order of the table
    public record Content(UUID id, String keyspace, String table, List<Column> columns) {
        public Content {
            columns = List.copyOf(columns);
        }

        /// Whether the file is of a table with siblings.
        public boolean hasSiblings() {
            return columns.stream().anyMatch(Content::isHidden);
        }

        /// Without the hidden clustering columns of a table with siblings.
        public List<Column> declaredColumns() {
            return columns.stream().filter(column -> !isHidden(column)).toList();
        }

        /// With the names that a table has for the columns now; see [RenamedColumns].
        ///
        /// @throws IllegalArgumentException if that is ambiguous
        public Content withNamesOf(TableSchema target) {
            Map<Integer, String> written = new HashMap<>();
            columns.stream()
                    .filter(column -> !column.kind().isPrimaryKey())
                    .forEach(column -> written.put(column.id(), column.name()));
            RenamedColumns renamed = RenamedColumns.of(target, id, written);
            List<Column> current = new ArrayList<>();
            for (Column column : columns) {
                String name = renamed.currentName(column.id(), column.name());
                if (name != null) {
                    current.add(
                            new Column(
                                    column.id(),
                                    column.kind(),
                                    column.position(),
                                    column.descending(),
                                    name,
                                    column.type()));
                }
            }
            return new Content(id, keyspace, table, current);
        }

        private static boolean isHidden(Column column) {
            int index = ColumnSchema.ID_MAX - column.id();
            return index < DOT_COLUMNS.size() && column.name().equals(DOT_COLUMNS.get(index));
        }
    }

    /// A column as its header describes it.
    ///
    /// @param position -1 for static and regular columns
    /// @param type as in CQL; a user-defined type is only its name
    public record Column(
            int id, ColumnKind kind, int position, boolean descending, String name, String type) {}

    public static byte[] encode(TableSchema table) {
        return encode(table, table.columns());
    }

    /// Also with the columns that the table has dropped and that may return, for a file that has cells of them.
    public static byte[] encodeWithDropped(TableSchema table) {
        List<ColumnSchema> columns = new ArrayList<>(table.columns());
        for (DroppedColumn column : table.dropped().values()) {
            if (table.returning(column.name()) != null) {
                columns.add(
                        new ColumnSchema(
                                column.id(),
                                column.name(),
                                column.kind(),
                                ColumnSchema.NO_POSITION,
                                column.type(),
                                false));
            }
        }
        return encode(table, columns);
    }

    private static byte[] encode(TableSchema table, List<ColumnSchema> visible) {
        List<ColumnSchema> columns = new ArrayList<>(visible);
        storedClustering(table).stream().skip(table.clustering().size()).forEach(columns::add);
        ByteWriter out = new ByteWriter(256);
        out.writeByte(VERSION);
        Binary.writeUuid(out, table.id());
        writeString(out, table.keyspace());
        writeString(out, table.name());
        out.writeShort(columns.size());
        for (ColumnSchema column : columns) {
            out.writeShort(column.id());
            out.writeByte(column.kind().ordinal());
            out.writeShort(column.position());
            out.writeByte(column.descending() ? 1 : 0);
            writeString(out, column.name());
            writeString(out, column.type().cqlName());
        }
        return out.toArray();
    }

    /// Whether a file with this header can be a table's: every column that has entries in it must have
    /// the same id here, or have been dropped from this very table.
    ///
    /// @throws IllegalArgumentException that says what does not fit
    public static void requireFits(Content file, TableSchema table) {
        if (file.hasSiblings() != table.keepsSiblings()) {
            throw new IllegalArgumentException(
                    "it was written for a table with another conflict_resolution than " + table);
        }
        boolean same = file.id().equals(table.id());
        int keys = 0;
        for (Column column : file.withNamesOf(table).columns()) {
            if (column.kind().isPrimaryKey()) {
                keys++;
                requireKey(column, table);
                continue;
            }
            ColumnSchema here = table.columnById(column.id());
            if (here == null || !here.name().equals(column.name())) {
                boolean dropped = same && here == null && column.id() < table.nextColumnId();
                if (!dropped) {
                    throw misfit(file, table, column, elsewhere(column, table));
                }
                continue;
            }
            // One that was dropped and added again may have another type, whose values its old ones
            // are, too.
            boolean isReturned = same && isSame(table.dropped().get(here.name()), here);
            if (here.kind() != column.kind()
                    || !isReturned && !here.type().cqlName().equals(column.type())) {
                throw misfit(
                        file,
                        table,
                        column,
                        "but in this table it is %s %s"
                                .formatted(here.kind(), here.type().cqlName()));
            }
        }
        int expected = table.partitionKey().size() + storedClustering(table).size();
        if (keys != expected) {
            throw new IllegalArgumentException(
                    "its primary key has %s columns, that of %s %s"
                            .formatted(keys, table, expected));
        }
    }

    private static boolean isSame(@Nullable DroppedColumn dropped, ColumnSchema column) {
        return dropped != null && dropped.id() == column.id();
    }

    private static void requireKey(Column column, TableSchema table) {
        List<ColumnSchema> keys =
                column.kind() == ColumnKind.PARTITION_KEY
                        ? table.partitionKey()
                        : storedClustering(table);
        ColumnSchema here = column.position() < keys.size() ? keys.get(column.position()) : null;
        if (here == null
                || here.descending() != column.descending()
                || !here.type().cqlName().equals(column.type())) {
            throw new IllegalArgumentException(
                    "its primary key is different: %s %s%s, in %s %s"
                            .formatted(
                                    column.name(),
                                    column.type(),
                                    column.descending() ? " DESC" : "",
                                    table,
                                    here == null
                                            ? "there is none"
                                            : here.name()
                                                    + " "
                                                    + here.type().cqlName()
                                                    + (here.descending() ? " DESC" : "")));
        }
    }

    private static String elsewhere(Column column, TableSchema table) {
        ColumnSchema named = table.column(column.name());
        return named == null
                ? "which %s does not have".formatted(table)
                : "which has number %s here, because the table was created differently; use 'helenus bulk load'"
                        .formatted(named.id());
    }

    private static IllegalArgumentException misfit(
            Content file, TableSchema table, Column column, String problem) {
        return new IllegalArgumentException(
                "it was written for %s.%s (%s) with column %s %s as number %s, %s"
                        .formatted(
                                file.keyspace(),
                                file.table(),
                                file.id().equals(table.id()) ? "this table" : file.id(),
                                column.name(),
                                column.type(),
                                column.id(),
                                problem));
    }

    private static void writeString(ByteWriter out, String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        out.writeShort(bytes.length).writeBytes(bytes);
    }

    /// @throws InvalidSchemaBytesException if the bytes are no header, or a later version's
    public static Content decode(byte[] header) {
        ByteBuffer in = ByteBuffer.wrap(header);
        try {
            int version = in.get();
            if (version != VERSION) {
                throw new InvalidSchemaBytesException(
                        "Schema header of version %s, this build reads %s"
                                .formatted(version, VERSION));
            }
            UUID id = Binary.readUuid(in);
            String keyspace = readString(in);
            String table = readString(in);
            int count = Short.toUnsignedInt(in.getShort());
            List<Column> columns = new ArrayList<>();
            for (int i = 0; i < count; i++) {
                columns.add(
                        new Column(
                                Short.toUnsignedInt(in.getShort()),
                                ColumnKind.values()[in.get()],
                                in.getShort(),
                                in.get() != 0,
                                readString(in),
                                readString(in)));
            }
            return new Content(id, keyspace, table, columns);
        } catch (BufferUnderflowException | IndexOutOfBoundsException e) {
            throw new InvalidSchemaBytesException(
                    "Schema header of %s bytes is truncated or damaged".formatted(header.length));
        }
    }

    private static String readString(ByteBuffer in) {
        byte[] bytes = new byte[Short.toUnsignedInt(in.getShort())];
        in.get(bytes);
        return new String(bytes, StandardCharsets.UTF_8);
    }
}
