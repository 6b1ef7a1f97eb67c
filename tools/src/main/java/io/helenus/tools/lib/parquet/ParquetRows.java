package io.helenus.tools.lib.parquet;

import dev.hardwood.InputFile;
import dev.hardwood.reader.ParquetFileReader;
import dev.hardwood.reader.RowReader;
import dev.hardwood.schema.SchemaNode;
import io.helenus.engine.types.CqlType;
import io.helenus.engine.util.json.Json;
import io.helenus.tools.lib.records.RawRow;
import io.helenus.tools.lib.records.Rows;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Reads the rows of a Parquet file as JSON objects. A record's line is its row number, from 1.
public final class ParquetRows implements Rows {
    private static final byte[] MAGIC = "PAR1".getBytes(StandardCharsets.US_ASCII);

    private final String name;
    private final ParquetFileReader file;
    private final List<SchemaNode> columns;
    private final List<@Nullable CqlType> types = new ArrayList<>();
    private final StringBuilder text = new StringBuilder();
    private @Nullable RowReader rows;
    private long read;

    /// @param typeOfColumn null for a column that is not imported
    public ParquetRows(String name, Function<String, @Nullable CqlType> typeOfColumn)
            throws IOException {
        this.name = name;
        try {
            file = ParquetFileReader.open(InputFile.of(Path.of(name)));
        } catch (IOException | RuntimeException e) {
            throw new IOException(
                    "%s: cannot be read as Parquet: %s".formatted(name, e.getMessage()), e);
        }
        columns = file.getFileSchema().getRootNode().children();
        columns.forEach(column -> types.add(typeOfColumn.apply(column.name())));
    }

    /// Whether a file begins and ends with Parquet's magic. Only a regular file is read, so that no bytes are
    /// taken from a pipe.
    public static boolean isParquet(Path path) throws IOException {
        if (!Files.isRegularFile(path) || Files.size(path) < 2L * MAGIC.length) {
            return false;
        }
        try (InputStream in = Files.newInputStream(path)) {
            boolean begins = Arrays.equals(in.readNBytes(MAGIC.length), MAGIC);
            in.skipNBytes(Files.size(path) - 2L * MAGIC.length);
            return begins && Arrays.equals(in.readNBytes(MAGIC.length), MAGIC);
        }
    }

    @Override
    public @Nullable RawRow next() throws IOException {
        try {
            RowReader reader = rows == null ? file.rowReader() : rows;
            rows = reader;
            if (!reader.hasNext()) {
                return null;
            }
            reader.next();
            RawRow record = record(reader);
            read++;
            return record;
        } catch (IOException | RuntimeException e) {
            throw new IOException(
                    "%s: cannot be read after row %d: %s".formatted(name, read, e.getMessage()), e);
        }
    }

    private RawRow record(RowReader reader) {
        String problem = null;
        text.setLength(0);
        text.append('{');
        for (int i = 0; i < columns.size(); i++) {
            Json.quote(text.append(i == 0 ? "" : ", "), columns.get(i).name());
            int start = text.append(": ").length();
            CqlType type = types.get(i);
            try {
                // The mapper reports a name that is no column, and ignores its value.
                ParquetJson.write(
                        type == null ? null : reader.getValue(i), columns.get(i), type, text);
            } catch (ParquetJson.InconvertibleException e) {
                problem = "column %s: %s".formatted(columns.get(i).name(), e.getMessage());
                text.replace(start, text.length(), "null");
            }
        }
        return RawRow.ofJson(name, read + 1, text.append('}').toString(), problem);
    }

    @Override
    public long line() {
        return read + 1;
    }

    @Override
    public void close() throws IOException {
        try (file) {
            if (rows != null) {
                rows.close();
            }
        }
    }
}
