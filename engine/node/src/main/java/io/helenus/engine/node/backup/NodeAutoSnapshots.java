package io.helenus.engine.node.backup;

import io.helenus.engine.backup.undo.ColumnRestore;
import io.helenus.engine.backup.undo.ColumnWriteBack;
import io.helenus.engine.backup.undo.SnapshotTrial;
import io.helenus.engine.cluster.fanout.FanOut;
import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.engine.maintenance.load.ReplicaFiller;
import io.helenus.engine.node.service.NodeContext;
import io.helenus.engine.query.SchemaAuthority;
import io.helenus.engine.query.guardrails.GuardrailCheck;
import io.helenus.engine.schema.Schema;
import io.helenus.engine.schema.SchemaChange;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.server.NodeService;
import io.helenus.engine.server.schema.SnapshotAuthority;
import io.helenus.engine.storage.metadatalog.SchemaListener;
import io.helenus.engine.util.background.BackgroundTask;
import io.helenus.engine.util.background.Backoff;
import io.helenus.engine.util.threads.ExecutorFactory;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import org.jspecify.annotations.Nullable;

/// Wires the trial of automatic snapshots and the restore of dropped columns into a node. It has no thread while it is idle.

public final class NodeAutoSnapshots implements NodeService, SnapshotAuthority {
    private static final long IDLE_SECONDS = 60;
    private static final long END_SECONDS = 10;
    private static final int QUEUE_MAX = 4_096;

    private final NodeContext node;
    private final ExecutorService threads;
    private final ReplicaFiller filler;
    private final ColumnWriteBack writeBack;
    private final SnapshotTrial trial;
    private final FanOut columns;
    private final BackgroundTask task;

    public NodeAutoSnapshots(NodeContext node) {
        this.node = node;
        // The write-back occupies one, so the other keeps responding.
        threads = node.executors().bounded("helenus-auto-snapshot", 2, QUEUE_MAX, IDLE_SECONDS);
        filler =
                new ReplicaFiller(
                        node.replication(), node.cluster(), node::isLive, node.nanoTime());
        writeBack =
                new ColumnWriteBack(
                        node.schemas()::current,
                        node.coordinator().environment().tables()::lookup,
                        filler,
                        node.timing().wallMicros());
        trial = new SnapshotTrial(node.peers(), node.storage(), threads);
        columns = new FanOut(node.peers(), Verb.COLUMN_SNAPSHOTS, threads, writeBack::report);
        task =
                node.tasks()
                        .define("column_restore", "Restoring dropped columns")
                        .runOn(threads)
                        .retryWith(Backoff.of(Duration.ofSeconds(1), Duration.ofMinutes(1)))
                        .build(writeBack::run);
        node.schemas().useSnapshots(this);
    }

    @Override
    public CompletionStage<List<String>> trial(List<TableSchema> tables) {
        return trial.run(tables);
    }

    @Override
    public CompletionStage<SchemaAuthority.Applied> restoreColumn(
            TableSchema table,
            String column,
            @Nullable GuardrailCheck guardrails,
            SchemaAuthority.Author author) {
        Duration timeout = node.replication().calls.timeouts().truncate();
        return new ColumnRestore(node.schemas(), columns, table, column, timeout)
                .run(guardrails, author);
    }

    @Override
    public void start() {
        node.schemas()
                .addListener(
                        new SchemaListener() {
                            @Override
                            public void schemaChanged(
                                    Schema before, Schema after, List<SchemaChange> changes) {
                                wakeFor(after.tablesNotIn(before));
                            }
                        });
        wakeFor(node.schemas().current().tablesNotIn(Schema.empty()));
    }

    private void wakeFor(List<TableSchema> tables) {
        if (!threads.isShutdown()
                && tables.stream().anyMatch(table -> !table.dropped().isEmpty())) {
            task.wake();
        }
    }

    @Override
    public List<String> notices() {
        return writeBack.notices();
    }

    @Override
    public void stop() {
        task.stop();
        filler.stop();
    }

    @Override
    public void close() {
        threads.shutdown();
        ExecutorFactory.awaitEnd(threads, END_SECONDS);
    }
}
