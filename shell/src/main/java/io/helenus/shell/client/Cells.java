package io.helenus.shell.client;

import io.helenus.shell.client.CqlClient.Page;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Decodes single cells of the tables that the shell itself queries. A missing column has no values.
public final class Cells {
    private Cells() {}

    public static @Nullable ByteBuffer bytes(
            Page page, List<@Nullable ByteBuffer> row, String column) {
        int index = page.indexOf(column);
        return index < 0 ? null : row.get(index);
    }

    public static @Nullable String text(Page page, List<@Nullable ByteBuffer> row, String column) {
        ByteBuffer bytes = bytes(page, row, column);
        return bytes == null ? null : StandardCharsets.UTF_8.decode(bytes.duplicate()).toString();
    }

    public static @Nullable Integer number(
            Page page, List<@Nullable ByteBuffer> row, String column) {
        ByteBuffer bytes = bytes(page, row, column);
        return bytes == null || bytes.remaining() != Integer.BYTES
                ? null
                : bytes.getInt(bytes.position());
    }

    /// Milliseconds since 1970.
    public static @Nullable Long timestamp(
            Page page, List<@Nullable ByteBuffer> row, String column) {
        ByteBuffer bytes = bytes(page, row, column);
        return bytes == null || bytes.remaining() != Long.BYTES
                ? null
                : bytes.getLong(bytes.position());
    }
}
