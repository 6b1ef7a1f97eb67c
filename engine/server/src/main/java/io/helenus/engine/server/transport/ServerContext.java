package io.helenus.engine.server.transport;

import io.helenus.engine.cluster.fairness.ServiceLevelScheduler;
import io.helenus.engine.query.ClockOffsets;
import io.helenus.engine.query.RequestHandler;
import io.helenus.engine.query.select.SpareBuffers;
import io.helenus.engine.server.authentication.Authenticator;
import io.helenus.engine.util.budget.RequestBudget;
import io.helenus.engine.util.clock.MonotonicClock;
import io.helenus.engine.util.clock.WallClock;
import io.helenus.engine.util.statements.StatementStatistics;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/// The state that all event loops of one server share. Everything in it is immutable or thread-safe.
final class ServerContext {
    final TransportOptions options;
    final RequestHandler handler;
    final Executor readers;
    final MonotonicClock nanoTime;
    final Authenticator authenticator;

    final Set<Connection> connections = ConcurrentHashMap.newKeySet();
    final AtomicInteger connectionCount = new AtomicInteger();
    final AtomicLong refusedConnections = new AtomicLong();

    /// Set before the server starts; null if it has no service levels.
    @Nullable ServiceLevelScheduler scheduler;

    /// Set before the server starts; null if it counts no statements.
    @Nullable StatementStatistics statements;

    /// Set before the server starts; null if the default timestamps of requests are used as they are.
    @Nullable WallClock timestampClock;

    ClockOffsets clockOffsets = new ClockOffsets();

    /// The driver whose control connections have to go to other nodes for now.
    volatile @Nullable DriverKind diverted;

    /// Set before the server starts.
    RequestBudget budget;

    /// Set before the server starts; gives 0 while the node has no admin port.
    IntSupplier adminPort = () -> 0;

    final RequestMemory requests;

    final ResultMemory results;

    /// For the bodies of large responses that reader threads write.
    final SpareBuffers bodies = new SpareBuffers();

    private final AtomicReference<@Nullable Runnable> onEmpty = new AtomicReference<>();

    ServerContext(
            TransportOptions options,
            RequestHandler handler,
            Executor readers,
            MonotonicClock nanoTime,
            Authenticator authenticator) {
        this.options = options;
        budget = options.newBudget(nanoTime);
        requests = new RequestMemory(options.inFlightBytesMax());
        results = new ResultMemory(options.resultBytesMax());
        this.handler = handler;
        this.readers = readers;
        this.nanoTime = nanoTime;
        this.authenticator = authenticator;
    }

    /// Runs `task` when no connection is left, perhaps at once.
    void whenEmpty(Runnable task) {
        onEmpty.set(task);
        checkEmpty();
    }

    void checkEmpty() {
        Runnable task = onEmpty.get();
        if (task != null && connectionCount.get() == 0) {
            task.run();
        }
    }
}
