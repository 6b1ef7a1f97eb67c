package io.helenus.junit;

import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.Helenus;
import io.helenus.engine.storage.SSTable;
import io.helenus.engine.storage.TableStore;
import io.helenus.engine.storage.encryption.EncryptedStorageFiles;
import io.helenus.engine.storage.files.NioStorageFiles;
import io.helenus.engine.storage.metadatalog.MetadataFiles;
import io.helenus.engine.storage.metadatalog.NioMetadataFiles;
import io.helenus.engine.util.json.Json;
import io.helenus.test.windows.WindowsRules;
import io.helenus.tools.lib.admin.AdminClient;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// Runs an embedded node, the extension's node and the bulk writer in a JVM that has the defaults of another host.
@Tag("extended")
class ForeignHostTest {
    private static final String TABLE = "CREATE TABLE k.t (k int PRIMARY KEY, v text, b text)";
    private static final String ENCRYPTION = "transparent_data_encryption_options.";
    private static final int ROWS = 200;

    @TempDir Path directory;

    @Test
    @EnabledOnOs(OS.LINUX)
    void worksUnderTheFileRulesOfWindows() throws Exception {
        run(
                "-Djava.nio.file.spi.DefaultFileSystemProvider=" + WindowsRules.class.getName(),
                "-Dos.name=Windows 11");
    }

    /// Turkish letter case with Persian digits.
    @Test
    void worksInAnUnusualLocaleCharsetAndTimeZone() throws Exception {
        run(
                "-Duser.language=tr",
                "-Duser.language.format=fa",
                "-Duser.country.format=IR",
                "-Dfile.encoding=ISO-8859-9",
                "-Duser.timezone=Pacific/Chatham");
    }

    /// Without the flags of `conf/jvm.options`, as in an application.
    private void run(String... flags) throws Exception {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of(flags));
        command.addAll(List.of("-Xmx512m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
        command.add("-Djava.io.tmpdir=" + directory.toRealPath());
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), getClass().getName()));
        Path output = directory.resolve("output");
        Process process =
                new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(output.toFile())
                        .start();
        try {
            assertThat(process.waitFor(4, TimeUnit.MINUTES)).as(Files.readString(output)).isTrue();
        } finally {
            process.destroyForcibly();
        }
        assertThat(Files.readString(output)).doesNotContain("Exception", "ERROR");
        assertThat(process.exitValue()).as(Files.readString(output)).isZero();
    }

    static void main() throws Exception {
        Path root = Files.createTempDirectory("with space");
        Helenus.Builder builder =
                Helenus.embedded()
                        .dataDirectory(root.resolve("node"))
                        .set("commitlog_segment_size", "1MiB")
                        .set("commitlog_total_space", "8MiB")
                        .set("write_request_timeout", "60s");
        try (Helenus node = builder.start()) {
            node.session()
                    .execute(
                            "CREATE KEYSPACE k WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1}");
            node.session().execute(TABLE);
            node.session().execute("CREATE INDEX ON k.t (v) USING 'sai'");
            rewriteTable(node);
        }
        Path key = Files.writeString(root.resolve("key"), "5a".repeat(32));
        builder.set(ENCRYPTION + "enabled", "true").set(ENCRYPTION + "key_file", key.toString());
        builder.set("start_admin", "true").set("admin_port", "0");
        try (Helenus node = builder.start()) {
            AdminClient admin =
                    new AdminClient(
                            "127.0.0.1", node.adminAddress().orElseThrow().getPort(), 120_000);
            admin.post("/v1/encryption/reencrypt", Json.object());
            for (TableStore table : node.storage().tables()) {
                for (SSTable sstable : table.sstables()) {
                    assertThat(EncryptedStorageFiles.keyId(new NioStorageFiles(), sstable.path()))
                            .isNotNull();
                }
            }
            assertRows(node, ROWS);
            node.session().execute("TRUNCATE k.t");
            assertRows(node, 0);
            rewriteTable(node);
            node.session().execute("DROP KEYSPACE k");
            assertThat(node.storage().snapshots().delete(_ -> true)).isEqualTo(2);
        }
        replaceAnOpenLog(new NioMetadataFiles(root.resolve("metadata")));
        try (var writer =
                Helenus.bulkWriter()
                        .schema(TABLE)
                        .statement("INSERT INTO k.t (k) VALUES (?)")
                        .directory(Files.createDirectory(root.resolve("bulk")))
                        .open()) {
            writer.addRow(1);
            assertThat(writer.finish().files().getFirst().path()).isRegularFile();
        }
        Directories.delete(root);
        try (TemporaryNode node = TemporaryNode.start(Clock.systemUTC(), Map.of())) {
            node.dropLater(node.newKeyspace("FIRST"));
            assertThat(node.newKeyspace("INDEX").name()).isEqualTo("t2_index");
        }
    }

    /// Writes more than the commit log holds, so that segments are recycled.
    private static void rewriteTable(Helenus node) {
        for (int i = 0; i < ROWS; i++) {
            node.session()
                    .execute("INSERT INTO k.t (k, v, b) VALUES (?, 'I', ?)", i, "x".repeat(50_000));
        }
        node.storage().flushAll().join();
        node.storage().tables().forEach(table -> node.compactions().major(table, false).join());
        assertRows(node, ROWS);
    }

    private static void assertRows(Helenus node, int count) {
        assertThat(node.session().execute("SELECT k FROM k.t WHERE v = 'I'").rows()).hasSize(count);
    }

    /// As the compaction of the metadata log does, twice and on an interrupted thread.
    private static void replaceAnOpenLog(MetadataFiles files) throws IOException {
        Thread.currentThread().interrupt();
        var log = files.open("log");
        for (byte i = 1; i <= 2; i++) {
            var next = files.writeReplacement("log", file -> file.write(ByteBuffer.allocate(1), 0));
            files.rename("log.tmp", "log");
            log.close();
            log = next;
            log.write(ByteBuffer.wrap(new byte[] {i}), 1);
        }
        log.close();
        assertThat(Thread.interrupted()).isTrue();
        assertThat(files.read("log")).containsExactly(0, 2);
    }
}
