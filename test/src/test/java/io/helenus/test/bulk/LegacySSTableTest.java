package io.helenus.test.bulk;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.github.luben.zstd.ZstdCompressCtx;
import com.sun.management.ThreadMXBean;
import io.helenus.engine.Helenus;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.testing.Reserved;
import io.helenus.tools.lib.cassandra.CassandraSSTable;
import io.helenus.tools.lib.cassandra.ColumnMapping;
import io.helenus.tools.lib.cassandra.DataDecoder;
import io.helenus.tools.lib.cassandra.EntrySink;
import io.helenus.tools.lib.cassandra.TargetTable;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.zip.CRC32;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// SSTables that only Cassandra 3 or ScyllaDB writes, built byte by byte. A partition has the int key 1 and one row.
@SuppressWarnings("NullAway.Init") // set in start
final class LegacySSTableTest {
    private static final String PAIR = "UserType(ks,70616972,61:Int32Type)";
    private static final String SHARD_A = "0a".repeat(16);
    private static final String SHARD_B = "b0".repeat(16);

    private static Helenus node;
    private static int port;

    @TempDir Path directory;

    @BeforeAll
    static void start(@TempDir Path data) throws IOException {
        port = Reserved.port();
        node =
                Helenus.embedded()
                        .dataDirectory(data)
                        .set("storage_port", Integer.toString(port))
                        .start();
        node.session()
                .execute(
                        "CREATE KEYSPACE ks WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1}");
        node.session().execute("CREATE TYPE ks.pair (a int)");
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private static byte[] hex(String digits) {
        return HexFormat.of().parseHex(digits.replace(" ", ""));
    }

    /// @param columns name and type, alternating
    private void writeHeader(String... columns) throws IOException {
        writeHeader(List.of(), List.of(columns));
    }

    private void writeHeader(List<String> statics, List<String> regulars) throws IOException {
        // As in old ScyllaDB, the table of contents lists the header before an earlier section.
        ByteWriter out = new ByteWriter().writeInt(2).writeInt(3).writeInt(21);
        out.writeInt(0).writeInt(20).writeByte(0);
        out.writeBytes(hex("00 00 00")).writeByte(9).writeBytes("Int32Type".getBytes(UTF_8));
        out.writeByte(0);
        for (List<String> columns : List.of(statics, regulars)) {
            out.writeByte(columns.size() / 2);
            columns.forEach(text -> out.writeByte(text.length()).writeBytes(text.getBytes(UTF_8)));
        }
        Files.write(directory.resolve("me-1-big-Statistics.db"), out.toArray());
    }

    /// @param cells in hexadecimal, for all columns; flag 08 takes the row's timestamp
    private static byte[] partition(String cells) {
        byte[] body = hex("00 05" + cells);
        return new ByteWriter()
                .writeBytes(hex("0004 00000001 7fffffff 8000000000000000 24"))
                .writeByte(body.length)
                .writeBytes(body)
                .writeByte(1)
                .toArray();
    }

    private void writeData(byte[] data) throws IOException {
        Files.write(directory.resolve("me-1-big-Data.db"), data);
    }

    private void writeCompressed(String compressor, byte[] dictionary, byte[] chunk, int rawLength)
            throws IOException {
        ByteWriter info = new ByteWriter().writeShort(compressor.length());
        info.writeBytes(compressor.getBytes(UTF_8)).writeInt(2);
        for (int part : List.of(1, 0)) {
            info.writeShort(20).writeBytes((".dictionary.0000000" + part).getBytes(UTF_8));
            int half = dictionary.length / 2;
            info.writeShort(half).writeBytes(dictionary, part * half, half);
        }
        info.writeInt(4096).writeLong(rawLength).writeInt(1).writeLong(0);
        Files.write(directory.resolve("me-1-big-CompressionInfo.db"), info.toArray());
        CRC32 crc = new CRC32();
        crc.update(chunk);
        writeData(new ByteWriter().writeBytes(chunk).writeInt((int) crc.getValue()).toArray());
    }

    private String load(int exitCode, String table, String columns, String... options) {
        node.session()
                .execute(
                        "CREATE TABLE IF NOT EXISTS ks.%s (k int PRIMARY KEY, %s)"
                                .formatted(table, columns));
        return Tool.ends(
                exitCode,
                Tool.with(
                        options,
                        "load",
                        "--host",
                        "127.0.0.1:" + port,
                        "--table",
                        "ks." + table,
                        "--source",
                        directory.toString()));
    }

    private static String row(String cql) {
        return node.session().execute(cql).rows().toString();
    }

    @Test
    void theTargetDecidesWhetherAnUnmarkedUserTypeIsFrozen() throws IOException {
        writeHeader("u", PAIR, "v", "Int32Type");
        writeData(partition("08 08 00000004 00000007  08 00000009"));

        load(0, "is_frozen", "u frozen<pair>, v int");
        load(0, "skipped", "v int", "--skip-column", "u");

        assertThat(row("SELECT u.a, v FROM ks.is_frozen")).isEqualTo("[[u.a=7, v=9]]");
        assertThat(row("SELECT v FROM ks.skipped")).isEqualTo("[[v=9]]");
        assertThat(load(1, "not_frozen", "u pair, v int")).contains("me-1-big-Data.db: corrupt");
    }

    @Test
    void multiCellColumnsFollowTheOthersWhateverTheHeadersOrder() throws IOException {
        writeHeader("u", PAIR, "v", "Int32Type");
        writeData(partition("08 00000009  01 08 02 0000 04 00000007"));

        load(0, "unordered", "u pair, v int");
        load(0, "without_type", "v int", "--skip-column", "u");

        assertThat(row("SELECT u.a, v, WRITETIME(v) FROM ks.unordered"))
                .isEqualTo("[[u.a=7, v=9, writetime(v)=1442880000000005]]");
        assertThat(row("SELECT v FROM ks.without_type")).isEqualTo("[[v=9]]");
    }

    @Test
    void aCompactTableMayLackItsHiddenClusteringColumn() throws IOException {
        writeHeader(List.of("v", "Int32Type"), List.of("value", "BytesType"));
        writeData(hex("0004 00000001 7fffffff 8000000000000000  a0 01 07 00 00 05 00000009  01"));
        node.session()
                .execute(
                        "CREATE TABLE ks.is_compact (k int PRIMARY KEY, v int) WITH COMPACT STORAGE");

        for (String table : List.of("is_compact", "not_compact")) {
            load(0, table, "v int");
            assertThat(row("SELECT * FROM ks." + table)).isEqualTo("[[k=1, v=9]]");
        }
    }

    private void writeCounter(String flags, String... shards) throws IOException {
        byte[] context = hex(flags + String.join("", shards));
        writeHeader("n", "CounterColumnType");
        writeData(
                partition(
                        "08 %02x %s".formatted(context.length, HexFormat.of().formatHex(context))));
    }

    private static String shard(String id, long clock, long count) {
        return "%s%016x%016x".formatted(id, clock, count);
    }

    @Test
    void theShardsOfSeveralReplicasMergeByClock() throws IOException {
        writeCounter("0001 8000", shard(SHARD_A, 2, 10), shard(SHARD_B, 1, 100));
        load(0, "shards", "n counter");
        writeCounter("0002 8000 8001", shard(SHARD_A, 1, 30), shard(SHARD_B, 2, 200));
        load(0, "shards", "n counter");
        node.session().execute("UPDATE ks.shards SET n = n + 1 WHERE k = 1");

        assertThat(row("SELECT n FROM ks.shards")).isEqualTo("[[n=211]]");
    }

    @Test
    void aLocalShardIsRefusedUnlessItIsMarkedAsRemote() throws IOException {
        writeCounter("0001 0000", shard(SHARD_A, 1, 5));
        assertThat(load(1, "local_shard", "n counter"))
                .contains("me-1-big-Data.db", "counter column n has a local shard");

        writeCounter("ffff 0000", shard(SHARD_A, 1, 5));
        load(0, "local_shard", "n counter");
        assertThat(row("SELECT n FROM ks.local_shard")).isEqualTo("[[n=5]]");
    }

    @Test
    void decodingARowAllocatesNothing() throws IOException {
        writeHeader("v", "UTF8Type", "m", "MapType(Int32Type,UTF8Type)");
        byte[] partition = partition("08 01 61  01 08 04 00000007 01 62");
        int rows = 500_000;
        ByteWriter data = new ByteWriter();
        for (int i = 0; i < rows; i++) {
            data.writeBytes(partition);
        }
        writeData(data.toArray());
        CassandraSSTable sstable = CassandraSSTable.open(directory.resolve("me-1-big-Data.db"));
        ColumnMapping mapping =
                ColumnMapping.of(sstable, TargetTable.describedBy(sstable, List.of()));
        EntrySink ignoring =
                new EntrySink() {
                    @Override
                    public void entry(ByteWriter key, ByteWriter value) {}

                    @Override
                    public void rangeDeletion(
                            ByteWriter start, ByteWriter end, long timestamp, int time) {}
                };
        ThreadMXBean thread = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);

        long before = thread.getCurrentThreadAllocatedBytes();
        long decoded = DataDecoder.decode(mapping, ignoring, _ -> {});
        long allocated = thread.getCurrentThreadAllocatedBytes() - before;

        assertThat(decoded).isEqualTo(rows);
        assertThat(allocated / rows).as("bytes per row; the smallest object has 8").isLessThan(8);
    }

    @Test
    void chunksMayReferToADictionary() throws IOException {
        byte[] dictionary = "0123456789abcdefghijklmnopqrstuv".getBytes(UTF_8);
        byte[] raw = partition("08 20" + HexFormat.of().formatHex(dictionary));
        writeHeader("v", "UTF8Type");
        int literals = raw.length - dictionary.length - 1;
        ByteWriter lz4 = new ByteWriter().writeInt(Integer.reverseBytes(raw.length));
        lz4.writeByte(0xff).writeByte(literals - 15).writeBytes(raw, 0, literals);
        lz4.writeByte(literals + dictionary.length).writeByte(0).writeByte(dictionary.length - 19);
        lz4.writeByte(0x10).writeByte(1);

        writeCompressed("LZ4WithDictsCompressor", dictionary, lz4.toArray(), raw.length);
        load(0, "lz4", "v text");
        try (ZstdCompressCtx zstd = new ZstdCompressCtx()) {
            writeCompressed(
                    "ZstdWithDictsCompressor",
                    dictionary,
                    zstd.loadDict(dictionary).compress(raw),
                    raw.length);
        }
        load(0, "zstd", "v text");

        String expected = "[[v='%s']]".formatted(new String(dictionary, UTF_8));
        assertThat(List.of(row("SELECT v FROM ks.lz4"), row("SELECT v FROM ks.zstd")))
                .containsOnly(expected);
        writeCompressed("com.example.EncryptingCompressor", dictionary, raw, raw.length);
        assertThat(load(1, "zstd", "v text"))
                .contains(
                        "CompressionInfo.db: compressor 'com.example.EncryptingCompressor' is not supported");
    }
}
