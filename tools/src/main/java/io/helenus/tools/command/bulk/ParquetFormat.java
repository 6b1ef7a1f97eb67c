package io.helenus.tools.command.bulk;

import io.helenus.engine.schema.ColumnSchema;
import io.helenus.tools.lib.parquet.ParquetOutput;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/// Exports as Parquet. Parquet files cannot be concatenated, so a part holds serialized values: for each row a
/// zero byte, then for each column an i32 length (-1 for null) and that many bytes.
record ParquetFormat(List<ColumnSchema> columns, boolean nativeTypes) implements ExportFormat {
    private static final long ROW_GROUP_BYTES = 32 << 20;

    @Override
    public String description() {
        return "parquet 1 " + columns.stream().map(column -> column.type().className()).toList();
    }

    @Override
    public int write(List<byte @Nullable []> row, DataOutputStream part) throws IOException {
        part.write(0);
        int bytes = 1;
        for (byte[] value : row) {
            part.writeInt(value == null ? -1 : value.length);
            bytes += Integer.BYTES;
            if (value != null) {
                part.write(value);
                bytes += value.length;
            }
        }
        return bytes;
    }

    @Override
    public void join(List<Path> parts, Path file) throws IOException {
        var _ = convert(parts, _ -> file, Long.MAX_VALUE);
    }

    @Override
    public int split(List<Path> parts, Path directory, String name, long fileBytes)
            throws IOException {
        return convert(
                parts,
                number -> directory.resolve(ExportFormat.fileName(name, number, ".parquet")),
                fileBytes);
    }

    private int convert(List<Path> parts, IntFunction<Path> paths, long fileBytes)
            throws IOException {
        long rowGroupBytes =
                Math.min(ROW_GROUP_BYTES, fileBytes / 2); // a file ends with a row group
        int files = 1;
        ParquetOutput out =
                new ParquetOutput(paths.apply(files), columns, nativeTypes, rowGroupBytes);
        try {
            for (Path part : parts) {
                try (DataInputStream in =
                        new DataInputStream(new BufferedInputStream(Files.newInputStream(part)))) {
                    while (in.read() >= 0) {
                        if (out.bytes() >= fileBytes) {
                            out.finish();
                            out =
                                    new ParquetOutput(
                                            paths.apply(++files),
                                            columns,
                                            nativeTypes,
                                            rowGroupBytes);
                        }
                        out.write(row(in));
                    }
                }
            }
            out.finish();
            return files;
        } finally {
            out.close();
        }
    }

    private List<byte @Nullable []> row(DataInputStream in) throws IOException {
        List<byte @Nullable []> row = new ArrayList<>(columns.size());
        for (int i = 0; i < columns.size(); i++) {
            int length = in.readInt();
            byte[] value = length < 0 ? null : new byte[length];
            if (value != null) {
                in.readFully(value);
            }
            row.add(value);
        }
        return row;
    }
}
