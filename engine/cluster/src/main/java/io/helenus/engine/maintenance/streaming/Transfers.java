package io.helenus.engine.maintenance.streaming;

import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.NodeState;
import io.helenus.engine.cluster.disk.DiskLevel;
import io.helenus.engine.cluster.disk.DiskUsage;
import io.helenus.engine.cluster.messaging.Messenger;
import io.helenus.engine.cluster.messaging.ResponseHandler;
import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.engine.maintenance.streaming.TransferException.Reason;
import io.helenus.engine.replication.sync.ReplicaSync;
import io.helenus.engine.storage.TableStore;
import io.helenus.engine.storage.budget.DataVolume;
import io.helenus.engine.util.budget.ByteBudget;
import io.helenus.engine.util.throttle.Throttle;
import io.helenus.gossip.Endpoint;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The entry point to a node's streaming: starts transfers to this node, serves those of other nodes, and reports the
/// progress of both. Any thread.
public final class Transfers implements AutoCloseable {
    /// Begins the errors of [#requireDiskSpace] and [#requireCapacity].
    static final String NO_DISK_SPACE = "Not enough disk space for streaming";

    private static final long STATUS_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final double MIB = 1 << 20;

    /// A segment that this node is sending.
    public record Outgoing(Endpoint receiver, String table, long bytesSent) {}

    private final TransferEnvironment environment;
    private final ReplicaSync sync;
    private final Throttle throttle;
    private final SSTableSender sender;
    private final OpenRuns openRuns;
    private final ByteBudget readAhead;
    private final Semaphore extraComparisons;
    private final List<Transfer> running = new CopyOnWriteArrayList<>();
    private final AtomicLong bytesReceived = new AtomicLong();
    private final Messenger messenger;
    private volatile @Nullable RowPuller puller;
    private volatile VerificationCheck verification = (_, _, _) -> VerificationCheck.Result.NONE;
    private volatile boolean isClosed;

    public Transfers(TransferEnvironment environment, ReplicaSync sync) {
        this.environment = environment;
        this.sync = sync;
        throttle =
                new Throttle(
                        environment.bytesPerSecond(),
                        environment.nanoTime(),
                        environment.timer()::sleep,
                        environment.pacer()::pace);
        readAhead = new ByteBudget(environment.limits().readAheadBytes());
        extraComparisons = new Semaphore(environment.limits().extraComparisons());
        sender = new SSTableSender(environment, this::isUp);
        openRuns = new OpenRuns(environment);
        environment.cluster().addListener((_, after) -> openRuns.clusterChanged(after));
        messenger = environment.messenger();
        sender.register(messenger);
        messenger.register(
                Verb.STREAM_STATUS,
                (from, message) ->
                        messenger.respond(from, message, ProgressMessage.encode(progress())));
    }

    /// Without this, ranges are compared by digests of whole pages.
    public void compareWith(RowPuller merkleTrees) {
        puller = merkleTrees;
    }

    public void checkVerificationWith(VerificationCheck check) {
        verification = check;
    }

    /// Without this, other nodes stream the base tables of views from this one as rows.
    ///
    /// @param builtViews the ids of a base table's views that have the updates of all its local rows
    public void reportBuiltViewsWith(Function<UUID, List<UUID>> builtViews) {
        sender.reportBuiltViewsWith(builtViews);
    }

    OpenRuns openRuns() {
        return openRuns;
    }

    public VerificationCheck verification() {
        return verification;
    }

    @Nullable RowPuller puller() {
        return puller;
    }

    /// Starts an operation that fetches token ranges.
    ///
    /// @param operation its name for operators, such as `Rebuild`
    public RangeFetch open(String operation) {
        return open(operation, new FetchHistory(environment));
    }

    /// The same for an operation that continues an earlier one.
    public RangeFetch open(String operation, FetchHistory history) {
        Transfer transfer = new Transfer(this, operation, history);
        running.add(transfer);
        if (isClosed) {
            transfer.cancel();
        }
        return new RangeFetch(this, transfer);
    }

    void closed(Transfer transfer) {
        running.remove(transfer);
    }

    public TransferEnvironment environment() {
        return environment;
    }

    public ReplicaSync sync() {
        return sync;
    }

    /// The limit on the bytes that this node receives.
    public Throttle throttle() {
        return throttle;
    }

    /// For the responses that receivers have requested ahead.
    ByteBudget readAhead() {
        return readAhead;
    }

    /// Nothing waits for these permits.
    Semaphore extraComparisons() {
        return extraComparisons;
    }

    public Messenger messenger() {
        return messenger;
    }

    /// Whether another node can be reached.
    public boolean isUp(Endpoint endpoint) {
        return environment.isUp().test(endpoint);
    }

    /// @throws TransferException if writing so many bytes now would leave less than the reserved free space, or if
    ///     compaction has to free dead data first
    public void requireDiskSpace(TableStore table, long bytes) throws TransferException {
        requireFreeSpace(table, bytes, 0);
        DiskUsage now = environment.disks().local();
        if (bytes > 0 && now.needsCompactionFor(bytes)) {
            throw new TransferException(
                    Reason.REJECTED,
                    String.format(
                            Locale.ROOT,
                            "Not enough disk space for streaming: %.1f MiB are needed, but %s. Streaming continues after that compaction",
                            bytes / MIB,
                            now.describe()));
        }
    }

    /// The disk space that the next segment of a range movement may take, so that those of all sources fit together. Does I/O.
    long segmentBytesMax() {
        DataVolume volume = environment.storage().budgets().volume();
        volume.refresh();
        return Math.max(
                volume.partBytes(), volume.headroomBytes() / (environment.limits().sources() + 1));
    }

    /// Streamed files bring their dead data, and must not take the space that the writes of clients need meanwhile.
    ///
    /// @throws TransferException if the segment has to wait
    void requireSweepsAhead(long bytes) throws TransferException {
        if (bytes > 0 && environment.storage().budgets().volume().shouldAwaitSweeps(bytes)) {
            throw new TransferException(
                    Reason.TRANSIENT,
                    "compaction has to free disk space on the receiving node first");
        }
    }

    private void requireFreeSpace(TableStore table, long bytes, long reclaimableBytes)
            throws TransferException {
        long free;
        try {
            free = table.usableBytes();
        } catch (IOException e) {
            throw new TransferException(
                    Reason.REJECTED, "Cannot determine the free space in " + table.directory(), e);
        }
        if (bytes > 0 && free - environment.reservedBytes() < bytes - reclaimableBytes) {
            throw new TransferException(
                    Reason.REJECTED,
                    String.format(
                            Locale.ROOT,
                            "Not enough disk space for streaming: %.1f MiB are needed, but %s has %.1f MiB free, of which"
                                    + " min_free_space_per_drive reserves %.1f MiB. Free disk space on that node",
                            bytes / MIB,
                            environment.storage().options().dataDirectory(),
                            free / MIB,
                            environment.reservedBytes() / MIB));
        }
    }

    /// Whether this node could store so many more bytes and still take new ranges.
    public boolean hasSpaceFor(long bytes) {
        DiskUsage after = environment.disks().local().plus(bytes);
        return after.acceptsRanges() && after.freeBytes() > 0;
    }

    /// A joining node may fill its disk further than a member, so that it can replace a nearly full node.
    ///
    /// @throws TransferException if new ranges of this size would fill the disk beyond that level, even without its
    ///     dead data
    void requireCapacity(TableStore table, long bytes) throws TransferException {
        DiskUsage now = environment.disks().local();
        requireFreeSpace(table, bytes, now.reclaimableBytes());
        ClusterNode self = environment.cluster().state().node(environment.cluster().hostId());
        DiskLevel limit =
                self != null && self.state() == NodeState.JOINING
                        ? DiskLevel.FULL
                        : DiskLevel.NO_NEW_RANGES;
        if (bytes > 0 && now.plus(bytes).level().isAtLeast(limit)) {
            throw new TransferException(
                    Reason.REJECTED,
                    String.format(
                            Locale.ROOT,
                            "Not enough disk space for streaming: %.1f MiB are needed and %.1f MiB must stay free, but %s. Free disk space on that node",
                            bytes / MIB,
                            limit.reserveBytes(now.capacityBytes(), now.dataBytes() + bytes) / MIB,
                            now.describe()));
        }
    }

    void received(long bytes) {
        bytesReceived.addAndGet(bytes);
        throttle.passed(bytes);
    }

    /// Since the node started: SSTable blocks, rows and digests.
    public long bytesReceived() {
        return bytesReceived.get();
    }

    /// Since the node started: SSTable blocks.
    public long bytesSent() {
        return sender.bytesSent();
    }

    public List<Outgoing> outgoing() {
        return sender.outgoing();
    }

    /// The operations that stream to this node.
    public List<TransferProgress> progress() {
        return running.stream().map(Transfer::progress).toList();
    }

    /// The operations that stream to any node, by host id. Nodes that do not respond within a second are left out.
    public CompletionStage<Map<UUID, List<TransferProgress>>> progressOfCluster() {
        Map<UUID, List<TransferProgress>> all = new ConcurrentSkipListMap<>();
        UUID self = environment.cluster().hostId();
        all.put(self, progress());
        List<CompletableFuture<?>> ends = new ArrayList<>();
        for (ClusterNode node : environment.cluster().state().nodes().values()) {
            if (!node.hostId().equals(self) && isUp(node.endpoint())) {
                CompletableFuture<ByteBuffer> response = new CompletableFuture<>();
                ends.add(
                        response.thenAccept(
                                bytes -> all.put(node.hostId(), ProgressMessage.decode(bytes))));
                messenger.request(
                        node.endpoint(),
                        Verb.STREAM_STATUS,
                        ByteBuffer.allocate(0),
                        STATUS_NANOS,
                        ResponseHandler.completing(response, why -> new IOException(why.text())));
            }
        }
        return CompletableFuture.allOf(ends.toArray(CompletableFuture<?>[]::new))
                .handle((_, _) -> all);
    }

    /// Cancels all transfers to this node, and releases the SSTables that others are fetching.
    @Override
    public void close() {
        isClosed = true;
        running.forEach(Transfer::cancel);
        sender.close();
    }
}
