package io.helenus.tools.backup;

import io.helenus.tools.load.WorkFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.UUID;

/// The journal and the temporary SSTables of a restore. Its name is the same for each run of one backup into one
/// cluster.
record WorkDirectory(Path path) {

    /// Creates it, readable only by its owner, or removes the SSTables that an interrupted run has left.
    static WorkDirectory open(Path parent, UUID backupId, UUID cluster) throws IOException {
        UUID name =
                UUID.nameUUIDFromBytes((backupId + " " + cluster).getBytes(StandardCharsets.UTF_8));
        WorkDirectory directory =
                new WorkDirectory(
                        Files.createDirectories(parent).resolve("helenus-restore-" + name));
        Files.createDirectories(
                directory.sstables(),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        WorkFiles.deleteContents(directory.sstables());
        return directory;
    }

    Path journal() {
        return path.resolve("journal");
    }

    Path sstables() {
        return path.resolve("sstables");
    }

    void delete() throws IOException {
        WorkFiles.deleteContents(path);
        Files.delete(path);
    }
}
