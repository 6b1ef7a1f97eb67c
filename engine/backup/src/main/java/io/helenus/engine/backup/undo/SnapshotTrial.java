package io.helenus.engine.backup.undo;

import io.helenus.engine.cluster.fanout.FanOut;
import io.helenus.engine.cluster.fanout.JsonPayload;
import io.helenus.engine.cluster.fanout.Responses.Cause;
import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.storage.AutoSnapshots;
import io.helenus.engine.storage.StorageEngine;
import io.helenus.engine.storage.TableStore;
import io.helenus.engine.util.json.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/// Has all live nodes try the automatic snapshots of some tables. Any thread; nothing blocks.
public final class SnapshotTrial {
    private final StorageEngine storage;
    private final Executor threads;
    private final FanOut nodes;

    /// @param threads may block
    public SnapshotTrial(FanOut.Peers peers, StorageEngine storage, Executor threads) {
        this.storage = storage;
        this.threads = threads;
        nodes = new FanOut(peers, Verb.SNAPSHOT_TRIAL, threads, this::tryLocally);
    }

    /// A node that is down is left out. It protects its data itself, when it applies the change.
    ///
    /// @return what has failed, for each live node that has not confirmed its snapshots
    public CompletionStage<List<String>> run(List<TableSchema> tables) {
        Json request =
                Json.object()
                        .putTexts(
                                "tables",
                                tables.stream().map(table -> table.id().toString()).toList());
        return nodes.request(
                        nodes.peers().all(),
                        JsonPayload.encode(request),
                        Verb.SNAPSHOT_TRIAL.lifeNanos())
                .thenApply(all ->
                        all.missing().stream()
                                .filter(each ->
                                        each.cause() == Cause.FAILED || each.cause() == Cause.SLOW)
                                .map(each ->
                                        "on node %s, %s"
                                                .formatted(each.node().endpoint(), each.reason()))
                                .toList());
    }

    /// A table that is offline is left out: its drop moves its files to `lost+found`.
    private CompletionStage<ByteBuffer> tryLocally(ByteBuffer request) {
        List<TableStore> tables =
                JsonPayload.decode(request).texts("tables").stream()
                        .map(id -> ColumnWriteBack.ifOpen(storage.lookup(UUID.fromString(id))))
                        .filter(Objects::nonNull)
                        .toList();
        return CompletableFuture.allOf(
                        tables.stream().map(TableStore::flush).toArray(CompletableFuture<?>[]::new))
                .thenApplyAsync(_ -> link(tables), threads);
    }

    private static ByteBuffer link(List<TableStore> tables) {
        for (TableStore table : tables) {
            try {
                new AutoSnapshots(table).trial();
            } catch (IOException | UncheckedIOException e) {
                throw new IllegalStateException("table %s: %s".formatted(table, e), e);
            }
        }
        return ByteBuffer.allocate(0);
    }
}
