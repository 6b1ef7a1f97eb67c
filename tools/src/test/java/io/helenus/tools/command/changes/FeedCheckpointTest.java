package io.helenus.tools.command.changes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.helenus.tools.lib.feed.FeedTable;
import io.helenus.tools.lib.feed.Progress;
import io.helenus.tools.lib.feed.Shard;
import io.helenus.tools.lib.feed.TableName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@SuppressWarnings("NullAway.Init")
class FeedCheckpointTest {
    private static final String GOLDEN =
            """
            helenus changes checkpoint 1
            {"table":"ks.t","table_id":"00000000-0000-0000-0000-000000000001","shard":"2/3","position":"0x01","snapshot_page":"0x02"}
            e1482d03
            """;
    private static final Progress PROGRESS = new Progress("0x01", "0x02");
    private static final Shard SHARD = new Shard(2, 3);

    @TempDir Path folder;

    private Path file() {
        return folder.resolve("checkpoint");
    }

    private FeedCheckpoint lock(String table, int id, Shard shard) {
        return new FeedCheckpoint(
                file(),
                new FeedTable(
                        new TableName("ks", table, "ks." + table),
                        new UUID(0, id),
                        List.of(),
                        List.of(),
                        Map.of(),
                        false),
                shard);
    }

    @Test
    void writesAndReadsVersion1() throws InterruptedException {
        try (FeedCheckpoint checkpoint = lock("t", 1, SHARD)) {
            assertThat(checkpoint.load()).isNull();
            checkpoint.save(PROGRESS);

            assertThat(file()).hasContent(GOLDEN);
            assertThat(checkpoint.load()).isEqualTo(PROGRESS);
            assertThatThrownBy(() -> lock("t", 1, SHARD)).hasMessageContaining("another process");
        }
        assertThat(folder.toFile().list()).containsExactly("checkpoint");
    }

    @Test
    void refusesForeignAndDamagedFilesAndKeepsThem() throws IOException {
        refuses(GOLDEN, lock("u", 1, SHARD), "belongs to table ks.t, not ks.u");
        refuses(GOLDEN, lock("t", 2, SHARD), "belongs to another table named ks.t");
        refuses(GOLDEN, lock("t", 1, Shard.WHOLE), "belongs to --shard 2/3, not 1/1");
        refuses(GOLDEN.replace("0x02", "0x03"), lock("t", 1, SHARD), "is damaged");
        refuses(GOLDEN.substring(0, 40), lock("t", 1, SHARD), "is damaged");
        refuses(GOLDEN.replace("point 1", "point 2"), lock("t", 1, SHARD), "has format version 2");
        refuses("notes", lock("t", 1, SHARD), "is not a checkpoint");
        refuses("", lock("t", 1, SHARD), "is not a checkpoint");
    }

    private void refuses(String content, FeedCheckpoint checkpoint, String cause)
            throws IOException {
        try (checkpoint) {
            Files.writeString(file(), content);
            assertThatThrownBy(checkpoint::load).hasMessageContaining(file() + " " + cause);
        }
        assertThat(file()).hasContent(content);
    }
}
