package io.helenus.engine.cluster.auth.service;

import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.ClusterTransformation;
import io.helenus.engine.cluster.FeatureLevel;
import io.helenus.engine.cluster.auth.PagingKey;
import io.helenus.engine.cluster.auth.RoleChange;
import io.helenus.engine.cluster.metadata.ClusterMetadata;
import io.helenus.engine.util.background.BackgroundTask;
import io.helenus.engine.util.background.BackgroundTasks;
import io.helenus.engine.util.background.Backoff;
import io.helenus.engine.util.background.Next;
import io.helenus.engine.util.clock.WallClock;
import java.security.SecureRandom;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Creates the [PagingKey] of a cluster whose roles are older than feature level 7. Each metadata member tries, and the
/// first proposal wins. Any thread.
public record PagingKeyUpgrade(
        ClusterMetadata metadata, SecureRandom random, WallClock wallMicros) {
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);

    /// Time for the key to reach all nodes before a client brings them an encrypted paging state.
    private static final long ACTIVATION_MICROS = TimeUnit.MINUTES.toMicros(1);

    public void start(BackgroundTasks tasks) {
        BackgroundTask task =
                tasks.define("paging_key_upgrade", "Creating the key for paging states")
                        .onlyIf(() -> isDue(metadata.current()))
                        .retryWith(Backoff.fixed(RETRY_NANOS))
                        .build(this::propose);
        metadata.addListener((_, after) -> {
            if (isDue(after)) {
                task.runIfIdle();
            }
        });
        task.runIfIdle();
    }

    static boolean lacksKey(ClusterState state) {
        return state.featureLevel() >= FeatureLevel.ROLE_KEYS && state.roles().pagingKey() == null;
    }

    private boolean isDue(@Nullable ClusterState state) {
        return state != null
                && lacksKey(state)
                && !state.roles().isEmpty()
                && state.members().contains(metadata.hostId())
                && metadata.halted() == null;
    }

    private Next propose() {
        return Next.when(metadata.propose(this::plan).handle((_, _) -> Next.after(RETRY_NANOS)));
    }

    private @Nullable ClusterTransformation plan(ClusterState state) {
        if (!lacksKey(state)) {
            return null;
        }
        PagingKey key = PagingKey.generate(random, wallMicros.getAsLong() + ACTIVATION_MICROS);
        return new ClusterTransformation.ChangeRoles(List.of(new RoleChange.PutPagingKey(key)));
    }
}
