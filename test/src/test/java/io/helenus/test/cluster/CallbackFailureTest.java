package io.helenus.test.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.error.Callbacks;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/// What a completion callback throws reaches the node's log.
final class CallbackFailureTest {
    @Test
    void anErrorInACallbackIsLoggedEvenIfTheStageFailedToo() throws Exception {
        try (LoggedWarnings log = LoggedWarnings.open()) {
            CompletableFuture<String> stage = new CompletableFuture<>();
            Callbacks.whenComplete(
                    stage,
                    (_, _) -> {
                        throw new StackOverflowError();
                    });

            stage.completeExceptionally(new IOException("disk"));

            assertThat(log.await("completion callback failed"))
                    .startsWith("ERROR")
                    .endsWith(Thread.currentThread().getName());
        }
    }

    @Test
    void theCallbackGetsTheOutcomeOnTheCompletingThread() {
        List<Object> seen = new ArrayList<>();
        IOException failure = new IOException("disk");
        CompletableFuture<String> succeeds = new CompletableFuture<>();
        CompletableFuture<String> fails = new CompletableFuture<>();
        Callbacks.whenComplete(
                succeeds, (result, _) -> seen.addAll(List.of(result, Thread.currentThread())));
        Callbacks.whenComplete(fails, (_, thrown) -> seen.add(thrown));
        assertThat(seen).isEmpty();

        succeeds.complete("row");
        fails.completeExceptionally(failure);

        assertThat(seen).containsExactly("row", Thread.currentThread(), failure);
    }
}
