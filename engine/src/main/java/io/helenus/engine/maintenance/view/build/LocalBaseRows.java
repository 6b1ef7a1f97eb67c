package io.helenus.engine.maintenance.view.build;

import io.helenus.engine.replication.Coordinator;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.schema.ViewSchema;
import io.helenus.engine.storage.AttachedViews;
import io.helenus.engine.storage.StorageEngine;
import io.helenus.engine.storage.TableStore;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/// The [BaseRowSource] that reads this node's storage. Stateless; any thread.
public record LocalBaseRows(StorageEngine storage, Coordinator coordinator)
        implements BaseRowSource {
    private @Nullable TableStore base(TableSchema view) {
        ViewSchema definition = view.view();
        return definition == null || storage.table(view.id()) == null
                ? null
                : storage.table(definition.baseId());
    }

    private static <T> CompletionStage<T> notServed() {
        return CompletableFuture.failedStage(
                new IllegalStateException("The view or its base table is not served"));
    }

    @Override
    public CompletionStage<?> settle(TableSchema view) {
        TableStore base = base(view);
        return base == null ? notServed() : base.flush();
    }

    @Override
    public CompletionStage<AttachedViews.Existing> tell(
            TableSchema view, byte[] from, long schemaEpoch) {
        TableStore base = base(view);
        return base == null
                ? notServed()
                : coordinator.tellFollower(base, view.id(), from, schemaEpoch);
    }

    @Override
    public CompletionStage<?> keep(TableSchema view) {
        TableStore store = storage.table(view.id());
        return store == null || store.isClean()
                ? CompletableFuture.completedStage(null)
                : store.flush();
    }
}
