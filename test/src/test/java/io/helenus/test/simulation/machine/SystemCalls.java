package io.helenus.test.simulation.machine;

import static io.helenus.test.simulation.machine.World.MILLI;

import io.helenus.engine.cluster.FeatureLevel;
import io.helenus.engine.cluster.Release;
import io.helenus.engine.cluster.messaging.MessagingVersion;
import io.helenus.engine.server.bulkload.BlockingSocket;
import io.helenus.engine.util.loop.IoTransport;
import io.helenus.sstable.codec.DictionaryTrainer;
import io.helenus.test.simulation.machine.disk.Disk;
import io.helenus.test.simulation.machine.disk.SimulatedFileSystem;
import io.helenus.test.simulation.machine.network.SimulatedChannel;
import io.helenus.test.simulation.machine.network.SimulatedPoller;
import io.helenus.test.simulation.machine.network.SimulatedServerChannel;
import io.helenus.test.simulation.machine.network.SocketStream;
import io.netty.channel.Channel;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.ServerChannel;
import java.io.File;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.spi.FileSystemProvider;
import java.security.SecureRandomSpi;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// What the product and its libraries call in place of the machine. The classes in these methods' signatures are loaded
/// before the rewriting begins, so one that needs rewriting is declared as `Object`.
public final class SystemCalls extends JdkCalls {
    public static final int PROCESSORS = 2;

    private static final int INITIALIZER_DEPTH = 10;
    private static final int PRODUCT_SOURCES_MAX = 64;

    /// Training takes milliseconds of real time, so most SSTables go without it.
    private static final double TRAINING_PROBABILITY = 0.1;

    private static final int TRAINING_BYTES_MIN = 8 << 10;
    private static final int TRAINING_BLOCKS_MIN = 16;

    private final FileSystemProvider files = new SimulatedFileSystem();

    private final Chance unrecorded = new Chance(0);
    private @Nullable Object lastSource;

    /// The generators that were injected into nodes. No class initializer uses them, so they need no stack walk. Not a
    /// hash set, because all objects have the same hash code here.
    private final Deque<Object> productSources = new ArrayDeque<>();

    SystemCalls() {}

    @Override
    protected long monotonicNanos() {
        return World.current().process().host.monotonicNanos();
    }

    @Override
    protected Instant wallTime() {
        return World.current().process().host.wallTime();
    }

    @Override
    protected RandomGenerator entropy(Object source) {
        if (World.current().isProbing()) {
            return unrecorded;
        }
        if (source instanceof SecureRandomSpi
                && (source.equals(lastSource) || productSources.contains(source))) {
            lastSource = source;
            return World.current().process().entropy;
        }
        List<StackWalker.StackFrame> callers =
                StackWalker.getInstance().walk(frames -> frames.limit(INITIALIZER_DEPTH).toList());
        if (callers.stream().anyMatch(SystemCalls::runsOncePerJvm)) {
            lastSource = null;
            return unrecorded;
        }
        lastSource = source;
        if (source instanceof SecureRandomSpi && isDrawnByProduct(callers)) {
            productSources.addFirst(source);
            if (productSources.size() > PRODUCT_SOURCES_MAX) {
                productSources.removeLast();
            }
        }
        return World.current().process().entropy;
    }

    private static boolean isDrawnByProduct(List<StackWalker.StackFrame> callers) {
        for (StackWalker.StackFrame caller : callers) {
            String name = caller.getClassName();
            if (!name.endsWith("Calls") && !name.contains("Random")) {
                return name.startsWith("io.helenus.");
            }
        }
        return false;
    }

    /// Only the first run of a JVM initializes a class, or unpacks a native library into a temporary file.
    private static boolean runsOncePerJvm(StackWalker.StackFrame frame) {
        return frame.getMethodName().equals("<clinit>")
                || frame.getClassName().equals("java.io.File");
    }

    @Override
    protected Future<?> after(long nanos, Runnable action) {
        FutureTask<Void> task = new FutureTask<>(action, null);
        World.current().after(nanos, task);
        return task;
    }

    @Override
    protected FileSystemProvider providerOf(Path path) {
        return path.startsWith(Disk.MOUNTS) ? files : path.getFileSystem().provider();
    }

    /// Inserted where the product creates an [AssertionError], which a future or a `catch` might hide.
    public static void assertionFailed(Throwable error) {
        World.current().fail(error);
    }

    /// Inserted before each monitor entry and atomic update.
    public static void preempt() {
        World.current().process().preempt();
    }

    @Replaces("java/lang/Thread$Builder$OfPlatform.factory")
    public static ThreadFactory factory(Thread.Builder.OfPlatform builder) {
        ThreadFactory named = builder.factory();
        SimulatedProcess process = World.current().process();
        return task -> process.newPlatformThread(named.newThread(task).getName(), task);
    }

    @Replaces("java/lang/Thread$Builder$OfPlatform.start")
    public static Thread start(Thread.Builder.OfPlatform builder, Runnable task) {
        Thread thread = factory(builder).newThread(task);
        thread.start();
        return thread;
    }

    @Replaces("java/lang/Thread.isVirtual")
    public static boolean isVirtual(Thread thread) {
        return !World.current().process().isPlatformThread(thread);
    }

    @Replaces("java/lang/Thread.threadId")
    public static long threadNumber(Thread thread) {
        return World.current().process().numberOf(thread);
    }

    @Replaces("java/lang/Thread.onSpinWait")
    public static void onSpinWait() {
        World.current().sleep(MILLI);
    }

    @Replaces("io/netty/util/concurrent/GlobalEventExecutor.execute0")
    public static void execute(Executor global, Runnable task) {
        World.current().process().start("netty-global", task::run);
    }

    @Replaces("java/util/concurrent/CompletableFuture.orTimeout")
    public static <T> CompletableFuture<T> orTimeout(
            CompletableFuture<T> future, long timeout, TimeUnit unit) {
        World.current()
                .process()
                .start(
                        "timeout",
                        () -> {
                            World.current().sleep(unit.toNanos(timeout));
                            future.completeExceptionally(new TimeoutException());
                        });
        return future;
    }

    @Replaces("io/helenus/engine/server/bulkload/TimedSocket.connect")
    public static BlockingSocket connect(InetSocketAddress address, int timeoutMillis)
            throws IOException {
        SocketStream socket = new SocketStream(address);
        socket.setTimeoutMillis(timeoutMillis);
        return socket;
    }

    /// A host with an older internode version announces the feature level of that version.
    @Replaces("io/helenus/engine/cluster/Release.text")
    public static String text(Release release) {
        World world = World.current();
        int version =
                world.network.versions.getOrDefault(world.process().host, MessagingVersion.CURRENT);
        int level = Math.min(release.featureLevel(), world.process().host.supportedLevel);
        while (level > FeatureLevel.OLDEST_SERVED
                && FeatureLevel.messagingVersion(level) > version) {
            level--;
        }
        return new Release(release.version(), level).holding(release.automaticLevel()).text();
    }

    @Replaces("io/helenus/engine/cluster/FeatureLevel.isServed")
    public static boolean isServed(int level) {
        return level >= World.current().process().host.oldestServedLevel;
    }

    /// A simulated SSTable is too small to train a dictionary, unless its blocks are repeated.
    @Replaces("io/helenus/sstable/codec/DictionaryTrainer.dictionaryFor")
    public static byte[] dictionaryFor(Object trainer, List<byte[]> blocks, boolean isWholeFile) {
        List<byte[]> samples = new ArrayList<>(blocks);
        int bytes = blocks.stream().mapToInt(block -> block.length).sum();
        if (bytes > 0 && World.current().process().entropy.happens(TRAINING_PROBABILITY)) {
            for (int total = bytes;
                    total < TRAINING_BYTES_MIN || samples.size() < TRAINING_BLOCKS_MIN;
                    total += bytes) {
                samples.addAll(blocks);
            }
        }
        return ((DictionaryTrainer) trainer).dictionaryFor(samples, isWholeFile);
    }

    @Replaces("io/helenus/engine/storage/StorageEngine.start")
    public static Object start(
            Object engine, Object log, Object options, int lanes, Executor workers)
            throws IOException {
        return ProbedCalls.start(engine, log, options, lanes, workers);
    }

    @Replaces("io/helenus/engine/storage/lifecycle/Tracker.replace")
    public static void replace(
            Object tracker, Collection<?> gone, Collection<?> added, boolean keepsRows)
            throws IOException {
        ProbedCalls.replace(tracker, gone, added, keepsRows);
    }

    @Replaces("io/helenus/engine/cluster/ClusterState.apply")
    public static Object apply(Object state, Object entry) {
        return ProbedCalls.apply(state, entry);
    }

    @Replaces("java/lang/Runtime.availableProcessors")
    public static int availableProcessors(Runtime runtime) {
        return PROCESSORS;
    }

    /// Real pauses take no simulated time.
    @Replaces("java/lang/management/ManagementFactory.getGarbageCollectorMXBeans")
    public static List<?> getGarbageCollectorMXBeans() {
        return List.of();
    }

    /// A killed process would keep its native memory until a full collection.
    @Replaces("java/nio/ByteBuffer.allocateDirect")
    public static ByteBuffer allocateDirect(int bytes) {
        return ByteBuffer.allocate(bytes);
    }

    /// A killed process never closes its arenas, so the garbage collector has to free them.
    @Replaces("java/lang/foreign/Arena.ofShared")
    public static Arena ofShared() {
        Arena collected = Arena.ofAuto();
        return new Arena() {
            @Override
            public MemorySegment allocate(long bytes, long alignment) {
                return collected.allocate(bytes, alignment);
            }

            @Override
            public MemorySegment.Scope scope() {
                return collected.scope();
            }

            @Override
            public void close() {}
        };
    }

    @Replaces("java/nio/file/Path.toRealPath")
    public static Path toRealPath(Path path, LinkOption[] options) {
        return path.toAbsolutePath().normalize();
    }

    @Replaces("java/io/File.delete")
    public static boolean delete(File file) {
        try {
            return Files.deleteIfExists(file.toPath());
        } catch (IOException _) {
            return false;
        }
    }

    @Replaces("java/io/File.lastModified")
    public static long lastModified(File file) {
        try {
            return Files.getLastModifiedTime(file.toPath()).toMillis();
        } catch (IOException _) {
            return 0;
        }
    }

    @Replaces("java/io/File.getTotalSpace")
    public static long getTotalSpace(File file) {
        try {
            return Files.getFileStore(file.toPath()).getTotalSpace();
        } catch (IOException _) {
            return 0;
        }
    }

    @Replaces("java/io/File.getUsableSpace")
    public static long getUsableSpace(File file) {
        try {
            return Files.getFileStore(file.toPath()).getUsableSpace();
        } catch (IOException _) {
            return 0;
        }
    }

    @Replaces("io/helenus/engine/util/loop/IoTransport.handlers")
    public static IoHandlerFactory handlers(IoTransport transport) {
        return SimulatedPoller::new;
    }

    /// The watchdog would only add wakeups to every run.
    @Replaces("io/helenus/engine/server/monitoring/stalls/LoopWatchdog.watch")
    public static IoHandlerFactory watch(Object watchdog, IoHandlerFactory handlers) {
        return handlers;
    }

    @Replaces("io/helenus/engine/util/loop/IoTransport.serverChannel")
    public static Class<? extends ServerChannel> serverChannel(IoTransport transport) {
        return SimulatedServerChannel.class;
    }

    @Replaces("io/helenus/engine/util/loop/IoTransport.clientChannel")
    public static Class<? extends Channel> clientChannel(IoTransport transport) {
        return SimulatedChannel.class;
    }
}
