package io.helenus.engine.cluster.gossip;

import io.helenus.engine.cluster.messaging.Messenger;
import io.helenus.engine.cluster.messaging.Timer;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/// The dependencies of a [GossipService].
///
/// @param owner a serial executor
/// @param generations stores the node's generation on disk
public record GossipEnvironment(
        Messenger messenger,
        Executor owner,
        Timer timer,
        LongSupplier nanoTime,
        LongSupplier wallMicros,
        GenerationFile generations,
        LocalState local) {}
