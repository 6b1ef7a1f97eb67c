package io.helenus.tools.lib.tablecopy;

import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.storage.files.NioStorageFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RowDigestsTest {
    @Test
    void findsEachMismatchOnceWhenBucketsExceedTheMemory(@TempDir Path directory)
            throws IOException, InterruptedException {
        List<RowDigests.Mismatch> found = new ArrayList<>();
        try (RowDigests digests = new RowDigests(new NioStorageFiles(), directory, 20_000)) {
            for (int i = 1; i <= 20_000; i++) {
                digests.add(key(i), key(-i), i);
                if (i != 1) {
                    digests.add(key(i), null, i == 2 ? 0 : i);
                }
            }
            digests.add(key(3), key(7), 3);
            digests.add(key(0), null, 0);
            digests.join(found::addAll);
        }
        assertThat(found)
                .containsExactlyInAnyOrder(
                        new RowDigests.Mismatch(key(0), List.of()),
                        new RowDigests.Mismatch(key(1), List.of(key(-1))),
                        new RowDigests.Mismatch(key(2), List.of(key(-2))),
                        new RowDigests.Mismatch(key(3), List.of(key(-3), key(7))));
        assertThat(directory).isEmptyDirectory();
    }

    private static RowKey key(int number) {
        return new RowKey(ByteBuffer.allocate(100).putInt(number).array());
    }
}
