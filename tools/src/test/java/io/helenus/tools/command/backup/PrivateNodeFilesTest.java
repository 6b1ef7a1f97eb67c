package io.helenus.tools.command.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// An embedded node has no launcher to set its umask.
@EnabledOnOs(OS.LINUX) // where all of 127.0.0.0/8 is this machine
final class PrivateNodeFilesTest {
    private static final String HOST = "127.0.203.21";
    private static final List<String> ROOTS = List.of("data", "log", "hints", "audit", "store");

    @TempDir private Path directory;

    private BackupNode start() throws IOException {
        return BackupNode.start(
                directory,
                HOST,
                "admin_address=" + HOST,
                "archive_retention=1d",
                "backup_location=file://" + directory.resolve("store"),
                "commitlog_directory=" + directory.resolve("log"),
                "hints_directory=" + directory.resolve("hints"),
                "audit_logging_options.enabled=true",
                "audit_logging_options.audit_logs_dir=" + directory.resolve("audit"));
    }

    @Test
    void newFilesArePrivateAndThoseOfAnEarlierReleaseBecomeSo() throws IOException {
        for (String name : ROOTS) { // as volumes with an fsGroup, which the node leaves as they are
            Files.setAttribute(
                    Files.createDirectory(directory.resolve(name)),
                    "unix:mode",
                    Integer.parseInt("2775", 8));
        }
        try (BackupNode node = start()) {
            node.execute(
                    """
                    CREATE KEYSPACE k WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1};
                    CREATE TABLE k.t (id int PRIMARY KEY);
                    INSERT INTO k.t (id) VALUES (1)
                    """);
            var _ = node.run(0, "create --name first");
        }
        assertThat(readableByOthers()).containsExactly("store/.helenus-location");

        try (Stream<Path> all = Files.walk(directory)) {
            for (Path path : all.toList()) {
                if (!path.getParent()
                        .endsWith("metadata")) { // a new ctime would mark them as restored
                    String mode = Files.isDirectory(path) ? "rwxr-xr-x" : "rw-r--r--";
                    Files.setPosixFilePermissions(path, PosixFilePermissions.fromString(mode));
                }
            }
        }
        assertThat(readableByOthers()).anyMatch(name -> name.endsWith(".sst"));

        try (BackupNode node = start()) {
            var _ = node.run(0, "create --name second");
            assertThat(node.rows("SELECT * FROM k.t")).hasSize(1);
        }
        assertThat(readableByOthers()).containsExactly("store/.helenus-location");
    }

    private List<String> readableByOthers() throws IOException {
        List<String> found = new ArrayList<>();
        for (String name : ROOTS) {
            collect(directory.resolve(name), found);
        }
        return found;
    }

    private void collect(Path path, List<String> found) throws IOException {
        if (PosixFilePermissions.toString(Files.getPosixFilePermissions(path)).endsWith("------")) {
            return;
        }
        if (!Files.isDirectory(path)) {
            found.add(directory.relativize(path).toString());
            return;
        }
        try (Stream<Path> entries = Files.list(path)) {
            for (Path entry : entries.toList()) {
                collect(entry, found);
            }
        }
    }
}
