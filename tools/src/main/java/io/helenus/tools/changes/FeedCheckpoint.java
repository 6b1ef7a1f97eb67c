package io.helenus.tools.changes;

import io.helenus.engine.json.Json;
import io.helenus.shell.text.TextFiles;
import io.helenus.tools.client.CheckpointFile;
import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/// The file of `--checkpoint`; the package documentation has the format.
final class FeedCheckpoint implements AutoCloseable {
    private static final String KIND = "helenus changes checkpoint ";
    private static final String HEADER = KIND + 1;

    private final Path path;
    private final CheckpointFile file;
    private final FeedTable table;
    private final Shard shard;

    private FeedCheckpoint(Path path, CheckpointFile file, FeedTable table, Shard shard) {
        this.path = path;
        this.file = file;
        this.table = table;
        this.shard = shard;
    }

    static FeedCheckpoint lock(Path path, FeedTable table, Shard shard) {
        try {
            CheckpointFile file = CheckpointFile.tryLock(path);
            if (file == null) {
                throw new ChangesException(
                        "another process is using the checkpoint %s; give each consumer its own"
                                .formatted(path));
            }
            return new FeedCheckpoint(path, file, table, shard);
        } catch (IOException e) {
            throw failure(path, e);
        }
    }

    /// @return null if the file does not exist yet
    @Nullable Progress load() {
        List<String> lines;
        try {
            lines = file.read();
        } catch (IOException e) {
            throw failure(path, e);
        }
        if (lines == null) {
            return null;
        }
        Json.Members saved = parse(lines);
        String name = table.name().toString();
        if (!saved.text("table").equals(name)) {
            throw refusal("belongs to table %s, not %s".formatted(saved.text("table"), name));
        }
        if (!saved.text("table_id").equals(table.id().toString())) {
            throw refusal(
                    "belongs to another table named %s: one of another cluster, or one that was dropped"
                            .formatted(name));
        }
        if (!saved.text("shard").equals(shard.toString())) {
            throw refusal("belongs to --shard %s, not %s".formatted(saved.text("shard"), shard));
        }
        String page = saved.text("snapshot_page");
        return new Progress(saved.text("position"), page.isEmpty() ? null : page);
    }

    private Json.Members parse(List<String> lines) {
        if (lines.isEmpty() || !lines.getFirst().startsWith(KIND)) {
            throw refusal("is not a checkpoint of helenus changes");
        }
        if (!lines.getFirst().equals(HEADER)) {
            throw refusal(
                    "has format version %s, but this release reads version 1"
                            .formatted(lines.getFirst().substring(KIND.length())));
        }
        if (lines.size() == 3
                && lines.get(2).equals(checksum(lines.get(1)))
                && Json.parse(lines.get(1)) instanceof Json.Members saved) {
            return saved;
        }
        throw refusal("is damaged (checksum mismatch)");
    }

    void save(Progress progress) throws InterruptedException {
        String content =
                Json.object()
                        .put("table", table.name().toString())
                        .put("table_id", table.id().toString())
                        .put("shard", shard.toString())
                        .put("position", progress.position())
                        .put("snapshot_page", progress.snapshotPage())
                        .text();
        try {
            file.write(List.of(HEADER, content, checksum(content)));
        } catch (ClosedByInterruptException _) {
            boolean _ = Thread.interrupted();
            throw new InterruptedException();
        } catch (IOException e) {
            throw failure(path, e);
        }
    }

    private static String checksum(String content) {
        CRC32C crc = new CRC32C();
        crc.update(content.getBytes(StandardCharsets.UTF_8));
        return HexFormat.of().toHexDigits((int) crc.getValue());
    }

    private ChangesException refusal(String cause) {
        return new ChangesException(
                "%s %s; name another file with --checkpoint, or delete it to start again"
                        .formatted(path, cause));
    }

    private static ChangesException failure(Path path, IOException cause) {
        return new ChangesException(
                "cannot use the checkpoint %s: %s".formatted(path, TextFiles.reason(cause)), cause);
    }

    @Override
    public void close() {
        try {
            file.close();
        } catch (IOException e) {
            throw failure(path, e);
        }
    }
}
