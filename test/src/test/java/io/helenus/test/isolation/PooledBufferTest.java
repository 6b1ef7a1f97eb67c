package io.helenus.test.isolation;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.helenus.engine.query.BoundValues;
import io.helenus.engine.query.RequestHandler;
import io.helenus.test.node.Keyspaces;
import io.helenus.test.node.TestNode;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A request that arrives in two pieces is put together in a pool's buffer, which is a small part of a large array.
final class PooledBufferTest {
    private static final int POOL_BYTES = 4 << 20;
    private static final int READS = 1_000;

    @TempDir private Path directory;

    @Test
    void aRequestMakesNoMoreGarbageForThat() throws IOException {
        try (TestNode node = TestNode.start(directory)) {
            LocalClient client = new LocalClient(node.node().requests());
            client.execute(Keyspaces.create("ks"));
            client.execute("CREATE TABLE ks.t (k int PRIMARY KEY, v int)");
            client.execute("INSERT INTO ks.t (k, v) VALUES (1, 2)");
            RequestHandler.Prepared read = client.prepare("SELECT v FROM ks.t WHERE k = ?");
            BoundValues alone = LocalClient.bound(1);
            BoundValues pooled = LocalClient.bound(1);
            pooled.moveTo(Arrays.copyOf(alone.array(), POOL_BYTES));
            long _ = allocated(client, read, alone); // classes are loaded

            long usual = allocated(client, read, alone);

            assertThat(allocated(client, read, pooled)).isLessThan(2 * usual);
        }
    }

    private static long allocated(
            LocalClient client, RequestHandler.Prepared read, BoundValues key) {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();
        int rows = 0;
        for (int i = 0; i < READS; i++) {
            rows += client.select(read, key).size();
        }
        long bytes = threads.getCurrentThreadAllocatedBytes() - before;
        assertThat(rows).isEqualTo(READS);
        return bytes;
    }
}
