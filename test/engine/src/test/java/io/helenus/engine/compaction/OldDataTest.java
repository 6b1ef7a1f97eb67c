package io.helenus.engine.compaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.Helenus;
import io.helenus.engine.compaction.output.OutputOptions;
import io.helenus.engine.storage.SSTable;
import io.helenus.engine.storage.TableStore;
import io.helenus.sstable.file.SSTableMetadata;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Which tables get dictionary compression for their old data, and with which blocks.
@Tag("ci")
class OldDataTest {
    private static final int ROWS = 2_000;
    private static final int PARTITIONS = 20;
    private static final String OFF =
            "ALTER TABLE k.t WITH compression = {'class': 'LZ4Compressor', 'recompress_old_data': 'false'}";

    @TempDir private Path directory;
    private Helenus node;

    @AfterEach
    void stop() {
        node.close();
    }

    private static byte[] text(int row) {
        return new Random(row)
                .ints(100, 0, 300)
                .mapToObj(word -> Integer.toString(word * 7_919, Character.MAX_RADIX))
                .collect(Collectors.joining(" "))
                .getBytes(StandardCharsets.UTF_8);
    }

    private static byte[] noise(int row) {
        byte[] value = new byte[500];
        new Random(row).nextBytes(value);
        return value;
    }

    private void start(Helenus.Builder builder, IntFunction<byte[]> values) throws IOException {
        node = builder.dataDirectory(directory).start();
        node.session().execute("CREATE KEYSPACE k");
        node.session()
                .execute(
                        "CREATE TABLE k.t (k int, c int, v blob, PRIMARY KEY (k, c)) WITH compression ="
                                + " {'class': 'org.apache.cassandra.io.compress.LZ4Compressor', 'chunk_length_in_kb': '16'}"
                                + " AND compaction = {'class': 'SizeTieredCompactionStrategy', 'enabled': 'false'}");
        for (int i = 0; i < ROWS; i++) {
            node.session()
                    .execute(
                            "INSERT INTO k.t (k, c, v) VALUES (?, ?, ?)",
                            i % PARTITIONS,
                            i,
                            values.apply(i));
        }
        table().flush().join();
    }

    private void restart() throws IOException {
        node.close();
        node = Helenus.embedded().dataDirectory(directory).start();
    }

    private TableStore table() {
        return node.storage().tables().stream()
                .filter(table -> table.name().keyspace().equals("k"))
                .findFirst()
                .orElseThrow();
    }

    private SSTable file() {
        assertThat(table().sstables()).hasSize(1);
        return table().sstables().getFirst();
    }

    private SSTable compact() {
        node.compactions().major(table(), false).join();
        return file();
    }

    private long blockBytesAfter(int reads, String select) {
        for (int i = 0; i < reads; i++) {
            node.session().execute(select);
        }
        node.session().execute("SELECT * FROM system_views.rows_per_read"); // merges the counts
        SSTableMetadata metadata = compact().reader().metadata();
        return metadata.rawBytes() / metadata.blocks();
    }

    @Test
    void textShrinksOnceAndGrowsAgainWhenTheOptionIsOff() throws IOException {
        start(Helenus.embedded(), OldDataTest::text);
        long flushed = file().file().bytes();
        assertThat(OutputOptions.awaitsCompression(file())).isTrue();

        assertThat(compact().file().bytes()).isLessThan(flushed * 2 / 3);
        restart();
        assertThat(OutputOptions.awaitsCompression(file())).isFalse();
        assertThat(
                        node.session()
                                .execute("SELECT v FROM k.t WHERE k = 7 AND c = 1007")
                                .one()
                                .bytes("v"))
                .isEqualTo(text(1007));

        node.session().execute(OFF);
        assertThat(compact().file().bytes()).isGreaterThan(flushed * 9 / 10);
        assertThat(OutputOptions.awaitsCompression(file())).isFalse();
    }

    @Test
    void blocksFollowTheReadsAndKeepTheirSizeAfterARestart() throws IOException {
        start(Helenus.embedded(), OldDataTest::text);
        String partition = "SELECT * FROM k.t WHERE k = 1";
        assertThat(blockBytesAfter(1, partition)).isLessThan(4 << 10);
        assertThat(blockBytesAfter(40, partition)).isGreaterThan(12 << 10);
        restart();
        assertThat(blockBytesAfter(0, partition)).isGreaterThan(12 << 10);
        assertThat(blockBytesAfter(40, partition + " AND c = 1")).isLessThan(4 << 10);
    }

    @Test
    void randomValuesAreLeftAsTheyAre() throws IOException {
        start(Helenus.embedded(), OldDataTest::noise);
        assertThat(OutputOptions.awaitsCompression(file())).isFalse();
        assertThat(compact().reader().usesDictionary()).isFalse();
    }
}
