package io.helenus.test.simulation.cluster.sweep;

import static io.helenus.engine.coordinator.ConsistencyLevel.ONE;

import io.helenus.test.simulation.cluster.Violation;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/// Concurrent writes that share syncs of the commit log, and fill more than one segment. No acknowledged one may be lost.
final class Writes implements Operation {
    private static final int CLIENTS = 3;
    private static final int WRITES_PER_CLIENT = 8;
    private static final String TEXT = "x".repeat(1_500);

    private final Set<Integer> acknowledged = new TreeSet<>();

    @Override
    public void prepare(Trial trial) {
        trial.insist(trial.first(), ONE, "CREATE TABLE notes (k int PRIMARY KEY, body text)");
    }

    @Override
    public boolean run(Trial trial) {
        List<CompletableFuture<Boolean>> clients =
                IntStream.range(0, CLIENTS)
                        .mapToObj(
                                client -> trial.script.fork(() -> writeUntilFailure(trial, client)))
                        .toList();
        return !clients.stream().map(CompletableFuture::join).toList().contains(false);
    }

    private boolean writeUntilFailure(Trial trial, int client) {
        for (int key = client; key < CLIENTS * WRITES_PER_CLIENT; key += CLIENTS) {
            String insert = "INSERT INTO notes (k, body) VALUES (%d, '%s')".formatted(key, TEXT);
            if (!trial.attempt(trial.first(), ONE, insert).isOk()) {
                return false;
            }
            acknowledged.add(key);
        }
        return true;
    }

    /// Repeating the writes would hide their loss.
    @Override
    public void complete(Trial trial, boolean isAcknowledged) {}

    @Override
    public void check(Trial trial) {
        Set<Integer> lost = new TreeSet<>(acknowledged);
        trial.insist(trial.first(), ONE, "SELECT k, body FROM notes").rows().stream()
                .filter(row -> TEXT.equals(row.get("body")))
                .forEach(row -> lost.remove((Integer) row.get("k")));
        if (!lost.isEmpty()) {
            throw new Violation("acknowledged writes are lost", lost.toString());
        }
    }
}
