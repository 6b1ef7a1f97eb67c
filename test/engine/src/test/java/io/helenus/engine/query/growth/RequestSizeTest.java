package io.helenus.engine.query.growth;

import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.Helenus;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A request allocates in proportion to its size.
class RequestSizeTest {
    private final AllocatedBytes allocated = new AllocatedBytes();

    private long bytesPerStatement(Helenus node, int statements) {
        String batch =
                IntStream.range(0, statements)
                        .mapToObj("DELETE FROM k.t WHERE p = 1 AND c = %d IF EXISTS;"::formatted)
                        .collect(Collectors.joining(" ", "BEGIN BATCH ", " APPLY BATCH"));
        long before = allocated.soFar();
        assertThat(node.session().execute(batch).rows()).hasSize(1);
        return (allocated.soFar() - before) / statements;
    }

    @Test
    void aConditionalBatch(@TempDir Path directory) throws IOException {
        try (Helenus node = Helenus.embedded().dataDirectory(directory).start()) {
            node.session().execute("CREATE KEYSPACE k");
            node.session().execute("CREATE TABLE k.t (p int, c int, PRIMARY KEY (p, c))");
            long _ = bytesPerStatement(node, 400); // loads classes
            long few = bytesPerStatement(node, 600);
            assertThat(bytesPerStatement(node, 6_000)).isLessThan(2 * few);
        }
    }
}
