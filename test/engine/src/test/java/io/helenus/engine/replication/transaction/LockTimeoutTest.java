package io.helenus.engine.replication.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.Helenus;
import io.helenus.engine.replication.replica.PartitionLocks;
import io.helenus.engine.replication.replica.protocol.RequestDroppedException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `ALTER SYSTEM` changes the wait for a partition lock, but not the timeouts of barriers.
final class LockTimeoutTest {
    @Test
    void aLockWaitFollowsTheTimeoutInForce(@TempDir Path directory) throws IOException {
        try (Helenus node =
                Helenus.embedded()
                        .dataDirectory(directory)
                        .set("write_request_timeout", "1d")
                        .start()) {
            TransactionServices services = node.transactions().services();
            node.session().execute("ALTER SYSTEM SET write_request_timeout = '10ms'");
            PartitionLocks.Turn holder = Objects.requireNonNull(services.locks().tryEnter(1));
            CompletableFuture<RuntimeException> failure = new CompletableFuture<>();

            services.locks().enter(PartitionLocks.Turn::end, () -> false, failure::complete, 1);

            assertThat(failure)
                    .succeedsWithin(Duration.ofMinutes(1))
                    .isInstanceOf(RequestDroppedException.class);
            holder.end();
        }
    }
}
