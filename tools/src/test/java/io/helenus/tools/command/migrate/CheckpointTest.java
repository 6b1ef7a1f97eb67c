package io.helenus.tools.command.migrate;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CheckpointTest {
    private static final String PASS =
            "copy/5a1c395e-b41f-11e5-9f22-ba0be0483c18/0b7e4a52-3c1d-4f6a-8e90-2d5b7c9f1a34";

    @Test
    void aCopyResumesFromVersion1(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("checkpoint");
        try (InputStream golden = CheckpointTest.class.getResourceAsStream("checkpoint-1.txt")) {
            Files.copy(golden, file);
        }
        for (int version : new int[] {1, 2}) {
            assertThat(file).content().startsWith("helenus migrate checkpoint " + version);
            try (Checkpoint checkpoint = Checkpoint.open(file)) {
                assertThat(checkpoint.begin(PASS, List.of()))
                        .hasSize(64)
                        .startsWith(BigInteger.valueOf(Long.MIN_VALUE + 1000));
            }
        }
    }
}
