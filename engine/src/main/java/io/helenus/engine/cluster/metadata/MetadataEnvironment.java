package io.helenus.engine.cluster.metadata;

import io.helenus.engine.cluster.messaging.Timer;
import io.helenus.engine.util.background.BackgroundTasks;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/// What a [MetadataService] needs of the node that it runs in.
///
/// @param owner runs one task at a time, in their order; may wait for the disk
/// @param applier likewise, for what follows from a change
/// @param timer runs its actions anywhere
/// @param random for ballots and ids of proposals
/// @param onNewKeyspace called on the owner with the name of a keyspace, before the log stores its creation
public record MetadataEnvironment(
        Executor owner,
        Executor applier,
        Timer timer,
        LongSupplier nanoTime,
        RandomGenerator random,
        BackgroundTasks tasks,
        Consumer<String> onNewKeyspace) {}
