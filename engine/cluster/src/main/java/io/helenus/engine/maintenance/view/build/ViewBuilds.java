package io.helenus.engine.maintenance.view.build;

import io.helenus.engine.error.Callbacks;
import io.helenus.engine.schema.ColumnSchema;
import io.helenus.engine.schema.DroppedColumn;
import io.helenus.engine.schema.Schema;
import io.helenus.engine.schema.SchemaNames;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.schema.TableTrait;
import io.helenus.engine.schema.ViewSchema;
import io.helenus.engine.storage.AttachedViews;
import io.helenus.engine.storage.metadatalog.ViewBuildStore;
import io.helenus.engine.storage.metadatalog.ViewBuildStore.Build;
import io.helenus.engine.util.background.BackgroundTask;
import io.helenus.engine.util.background.BackgroundTasks;
import io.helenus.engine.util.background.Backoff;
import io.helenus.engine.util.background.Next;
import io.helenus.engine.util.clock.MonotonicClock;
import io.helenus.sstable.model.RowKeys;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Builds the materialized views that are not built yet, one at a time. Any thread.
public final class ViewBuilds implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ViewBuilds.class);

    /// After so long a restart would have too much to do again.
    private static final long KEEP_NANOS = TimeUnit.SECONDS.toNanos(30);

    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(10);

    private static final long POSTPONED_NANOS = TimeUnit.SECONDS.toNanos(1);

    /// How far a view is.
    ///
    /// @param partitions of the base table that it has, of this node's
    public record Progress(TableSchema view, boolean isBuilt, long lastToken, long partitions) {
        private boolean isOf(UUID base) {
            return base().equals(base);
        }

        private UUID base() {
            return Objects.requireNonNull(view.view()).baseId();
        }
    }

    private final ViewBuildStore store;
    private final Executor executor;
    private final BackgroundTask task;
    private final MonotonicClock nanoTime;

    private volatile boolean
            isSettled; // whether the writes from before the current view have ended

    private volatile Runnable onBuilt = () -> {};
    private volatile Predicate<TableSchema> isPostponed = _ -> false;

    // Guarded by this.
    private final Map<UUID, Progress> all = new LinkedHashMap<>();
    private final Map<UUID, Build> kept = new LinkedHashMap<>(); // what a loss of power leaves
    private final List<UUID> importing = new ArrayList<>(); // base tables, once per open import
    private final Set<UUID> interrupted = new LinkedHashSet<>();
    private final List<UUID> created = new ArrayList<>(); // unbuilt since then, oldest first
    private @Nullable BaseRowSource source; // null before the start
    private @Nullable UUID current;
    private boolean
            isOutdated; // what the current one is being told of is not the first part any more
    private byte @Nullable [] next; // row of the table that the current one comes to
    private long keptNanos;
    private long schemaEpoch;
    private boolean isClosed;

    /// @param executor runs what may wait for a disk
    public ViewBuilds(
            ViewBuildStore store,
            Executor executor,
            BackgroundTasks tasks,
            MonotonicClock nanoTime) {
        this.store = store;
        this.executor = executor;
        this.nanoTime = nanoTime;
        task =
                tasks.define("view_build", "Building materialized views")
                        .runOn(executor)
                        .retryWith(Backoff.fixed(RETRY_NANOS))
                        .build(this::step);
    }

    /// The listener runs after each build, and must not block.
    public void onBuilt(Runnable listener) {
        onBuilt = listener;
    }

    /// The first build of a new view does not advance while the condition holds. The condition must not block.
    public void postponeWhile(Predicate<TableSchema> condition) {
        isPostponed = condition;
    }

    /// Goes on where the node was when it ended.
    public synchronized void start(Schema schema, BaseRowSource rows) throws IOException {
        source = rows;
        schemaEpoch = schema.epoch();
        store.read().forEach(build -> kept.put(build.view(), build));
        for (TableSchema view : views(schema)) {
            Build build = kept.get(view.id());
            all.put(
                    view.id(),
                    build == null
                            ? unbuilt(view)
                            : new Progress(
                                    view, build.isDone(), build.lastToken(), build.partitions()));
            if (kept.remove(view.id(), Build.duringImport(view.id()))) {
                interrupted.add(unbuilt(view).base());
            }
        }
        importing.addAll(interrupted);
        next();
    }

    /// Takes in views that have come, and forgets those that have gone. A view that gets a column which its table had
    /// dropped is made anew: rows may have values of it.
    public synchronized void follow(Schema schema) {
        if (source == null) {
            return; // the start sees to it
        }
        schemaEpoch = schema.epoch();
        Map<UUID, Progress> before = new LinkedHashMap<>(all);
        all.clear();
        Set<UUID> outdated = new LinkedHashSet<>();
        for (TableSchema view : views(schema)) {
            Progress known = before.get(view.id());
            all.put(
                    view.id(),
                    known == null
                            ? unbuilt(view)
                            : new Progress(
                                    view, known.isBuilt(), known.lastToken(), known.partitions()));
            if (known == null) {
                created.add(view.id());
            } else if (hasReturned(known.view(), view, schema)) {
                outdated.add(Objects.requireNonNull(view.view()).baseId());
            }
        }
        for (UUID base : outdated) {
            if (reset(base)) {
                saveLater();
            }
        }
        next();
    }

    private static boolean hasReturned(TableSchema before, TableSchema view, Schema schema) {
        ViewSchema definition = view.view();
        if (definition == null || view.columns().size() == before.columns().size()) {
            return false;
        }
        TableSchema base = schema.table(definition.baseId());
        if (base == null) {
            return false;
        }
        for (ColumnSchema column : view.columns()) {
            DroppedColumn dropped = base.dropped().get(column.name());
            if (dropped != null
                    && dropped.id() == column.id()
                    && before.columnById(column.id()) == null) {
                return true;
            }
        }
        return false;
    }

    private static Progress unbuilt(TableSchema view) {
        return new Progress(view, false, Long.MIN_VALUE, 0);
    }

    private static List<TableSchema> views(Schema schema) {
        return schema.tablesWith(TableTrait.VIEW).stream()
                .filter(view -> !SchemaNames.isSystem(view.keyspace()))
                .toList();
    }

    /// Restarts the builds of a table's views, after rows have bypassed the write path. Blocks until the restart is
    /// durable, so that a crash cannot leave the views marked as built.
    public void again(UUID base) {
        if (reset(base)) {
            save();
            next();
        }
    }

    /// Records durably that a table is importing rows: a restart before [#endImport] builds its views again. Blocks.
    public void beginImport(UUID base) {
        synchronized (this) {
            importing.add(base);
        }
        try {
            if (hasViews(base)) {
                write();
            }
        } catch (IOException e) {
            endImport(base);
            throw new UncheckedIOException("Cannot record an import for materialized views", e);
        }
    }

    /// Blocks.
    public void endImport(UUID base) {
        synchronized (this) {
            if (isClosed) {
                return;
            }
            importing.remove(base);
        }
        if (hasViews(base)) {
            save();
        }
    }

    /// The base tables whose import was open when the node stopped. Each needs an [#endImport].
    public synchronized List<UUID> interruptedImports() {
        return List.copyOf(interrupted);
    }

    private synchronized boolean hasViews(UUID base) {
        return all.values().stream().anyMatch(each -> each.isOf(base));
    }

    /// @return whether the table has a view
    private synchronized boolean reset(UUID base) {
        boolean isAny = false;
        for (Progress each : List.copyOf(all.values())) {
            if (each.isOf(base)) {
                isAny = true;
                kept.remove(each.view().id());
                all.put(each.view().id(), unbuilt(each.view()));
                if (each.view().id().equals(current)) {
                    isOutdated = true;
                }
            }
        }
        return isAny;
    }

    /// The views of a table that have the updates of all its local rows.
    public synchronized List<UUID> builtViewsOf(UUID base) {
        return all.values().stream()
                .filter(each -> each.isOf(base) && each.isBuilt() && !importing.contains(base))
                .map(each -> each.view().id())
                .toList();
    }

    /// Of all views, by keyspace and name.
    public synchronized List<Progress> progress() {
        return List.copyOf(all.values());
    }

    // ---- One view after the other

    private synchronized void next() {
        if (isClosed || current != null) {
            return;
        }
        current = mostUrgent();
        if (current != null) {
            next = null;
            isOutdated = false;
            keptNanos = nanoTime.getAsLong();
            isSettled = false;
            task.wake();
        }
    }

    /// The newest view comes first, so that one on a small table does not wait for a long build.
    private synchronized @Nullable UUID mostUrgent() {
        created.removeIf(id -> all.get(id) == null || all.get(id).isBuilt());
        if (!created.isEmpty()) {
            return created.getLast();
        }
        return all.values().stream()
                .filter(each -> !each.isBuilt())
                .map(each -> each.view().id())
                .findFirst()
                .orElse(null);
    }

    /// Called between two steps. The interrupted build later continues after its last complete partition.
    private synchronized void yieldToNewView() {
        UUID urgent = mostUrgent();
        if (!created.isEmpty() && !Objects.equals(urgent, current)) {
            current = null;
            next();
        }
    }

    private void saveLater() {
        Callbacks.executeUnlessClosed(executor, Callbacks.logged(this::save));
    }

    /// The one that is being built; null if it has gone, or the node ends. Then somebody else's turn begins.
    private synchronized @Nullable Progress current() {
        Progress progress = isClosed || current == null ? null : all.get(current);
        if (progress == null) {
            current = null;
            next();
        }
        return progress;
    }

    private synchronized BaseRowSource source() {
        return Objects.requireNonNull(source);
    }

    private synchronized boolean isNew(TableSchema view) {
        return created.contains(view.id());
    }

    private Next step() {
        yieldToNewView();
        Progress progress = current();
        if (progress == null) {
            return Next.IDLE;
        }
        if (isNew(progress.view()) && isPostponed.test(progress.view())) {
            return Next.after(POSTPONED_NANOS);
        }
        return Next.when(
                CompletableFuture.completedStage(progress)
                        .thenCompose(this::buildPart)
                        .handle((_, failure) -> afterStep(failure)));
    }

    /// Writes that began before the view existed do not update it, so the first step waits until they are in the base table.
    private CompletionStage<Void> buildPart(Progress progress) {
        if (!isSettled) {
            return source().settle(progress.view()).thenRun(() -> isSettled = true);
        }
        return source().tell(progress.view(), place(progress), schemaEpoch())
                .thenCompose(part -> passed(progress, part));
    }

    private Next afterStep(@Nullable Throwable failure) {
        Progress progress = current();
        if (progress == null) {
            return Next.IDLE;
        }
        if (failure == null) {
            task.wake();
            return Next.IDLE;
        }
        Throwable cause = Callbacks.cause(failure);
        LOG.warn("Building materialized view {} failed; retrying later", progress.view(), cause);
        return Next.failed(cause.toString());
    }

    /// The first row that the view has not been told of.
    private synchronized byte[] place(Progress progress) {
        byte[] known = next;
        if (known != null) {
            return known;
        }
        long token = Math.min(progress.lastToken(), Long.MAX_VALUE - 1) + 1;
        return ByteBuffer.allocate(Long.BYTES).putLong(token ^ Long.MIN_VALUE).array();
    }

    private synchronized long schemaEpoch() {
        return schemaEpoch;
    }

    /// Notes how far the current one is, unless it has to start over.
    ///
    /// @param isDurable whether a loss of power does not change that
    private synchronized boolean advance(
            Progress now, byte @Nullable [] behind, boolean isDurable) {
        if (isOutdated) {
            isOutdated = false;
            next = null;
            return false;
        }
        next = behind;
        all.computeIfPresent(
                now.view().id(),
                (_, known) ->
                        new Progress(
                                known.view(), now.isBuilt(), now.lastToken(), now.partitions()));
        if (isDurable) {
            UUID id = now.view().id();
            kept.put(id, new Build(id, now.isBuilt(), now.lastToken(), now.partitions()));
            keptNanos = nanoTime.getAsLong();
        }
        return true;
    }

    private CompletionStage<Void> passed(Progress before, AttachedViews.Existing told) {
        byte[] behind = told.next();
        Progress now =
                new Progress(
                        before.view(),
                        behind == null,
                        behind == null ? Long.MAX_VALUE : RowKeys.token(behind, 0) - 1,
                        before.partitions() + told.partitions());
        boolean isKept = behind == null || nanoTime.getAsLong() - keptNanos() >= KEEP_NANOS;
        if (!isKept) {
            boolean _ = advance(now, behind, false);
            return CompletableFuture.completedStage(null);
        }
        return source().keep(now.view()).thenRunAsync(() -> keep(now, behind), executor);
    }

    private synchronized long keptNanos() {
        return keptNanos;
    }

    private void keep(Progress now, byte @Nullable [] behind) {
        if (!advance(now, behind, true)) {
            return;
        }
        save();
        if (!now.isBuilt()) {
            return;
        }
        LOG.info("Materialized view {} is built, from {} partitions", now.view(), now.partitions());
        synchronized (this) {
            current = null;
            next();
        }
        onBuilt.run();
    }

    private void save() {
        try {
            write();
        } catch (IOException e) {
            LOG.warn(
                    "Cannot save the progress of materialized view builds; a restart repeats the unsaved part",
                    e);
        }
    }

    private void write() throws IOException {
        assert !Thread.holdsLock(this) : "The store's lock is taken first";
        synchronized (store) { // one after the other, and nobody else waits for the disk
            store.write(kept());
        }
    }

    private synchronized List<Build> kept() {
        kept.keySet().retainAll(all.keySet());
        Map<UUID, Build> builds = new LinkedHashMap<>(kept);
        all.forEach((id, progress) -> {
            if (importing.contains(progress.base())) {
                builds.put(id, Build.duringImport(id));
            }
        });
        return List.copyOf(builds.values());
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        task.stop();
    }
}
