package io.helenus.tools.command.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class WorkDirectoryTest {
    private static final UUID ID = new UUID(1, 2);

    @Test
    void refusesASymbolicLinkInItsPlace(@TempDir Path parent) throws IOException {
        WorkDirectory first = WorkDirectory.open(parent, ID, ID);
        Files.createFile(first.sstables().resolve("kept"));
        Path elsewhere = Files.move(first.path(), parent.resolve("elsewhere"));
        Files.createSymbolicLink(first.path(), elsewhere);

        assertThatThrownBy(() -> WorkDirectory.open(parent, ID, ID))
                .hasMessageContaining("is a symbolic link");
        assertThat(elsewhere.resolve("sstables/kept")).exists();
    }
}
