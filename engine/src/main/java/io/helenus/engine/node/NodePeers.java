package io.helenus.engine.node;

import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.gossip.GossipListener;
import io.helenus.engine.coordinator.Coordinator;
import io.helenus.engine.messaging.Messenger;
import io.helenus.engine.repair.service.RepairService;
import io.helenus.engine.streaming.StreamSecurity;
import io.helenus.engine.topology.RangeMovements;
import io.helenus.engine.topology.ReplicationChangeDriver;
import io.helenus.engine.topology.StreamingServices;
import io.helenus.engine.transfer.TransferEnvironment;
import io.helenus.engine.transfer.Transfers;
import io.helenus.gossip.Endpoint;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Wires what connects a node with other nodes: internode messaging, streaming and the storage port. None of it exists if
/// that port is disabled. Wired by the thread that starts the node; the accessors are for any thread.
final class NodePeers {
    private static final long STREAMING_END_SECONDS = 5;

    private final NodeOptions options;
    private final NodeFiles files;
    private final NodeParts parts;
    private final LongSupplier nanoTime;
    private volatile @Nullable RangeMovements movements;
    private volatile @Nullable NodeInternode internode;

    NodePeers(NodeOptions options, NodeFiles files, NodeParts parts, LongSupplier nanoTime) {
        this.options = options;
        this.files = files;
        this.parts = parts;
        this.nanoTime = nanoTime;
    }

    /// Nothing runs yet.
    ///
    /// @param systemMicros the machine's clock
    /// @param whenConnected registers the verbs of the node's other components
    void wire(
            OpenedNode opened,
            Coordinator coordinator,
            NodeHints handoff,
            RepairService repairs,
            NodeInternode.Identity identity,
            LongSupplier systemMicros,
            List<GossipListener> listeners,
            Consumer<Messenger> whenConnected)
            throws IOException {
        NodeMetadata agreed = opened.agreed();
        RangeMovements moves = newMovements(opened, coordinator);
        agreed.membership().movesRowsWith(moves, () -> coordinator.handOver(handoff.hints()));
        NodeInternode made =
                new NodeInternode(
                        identity,
                        options.cluster(),
                        agreed,
                        files.metadata(),
                        OpenedNode.metadataDirectory(options),
                        nanoTime,
                        systemMicros,
                        opened.random(),
                        listeners,
                        messages -> {
                            coordinator.connect(messages);
                            whenConnected.accept(messages);
                            repairs.connect(messages);
                            if (opened.archive() != null) {
                                opened.archive().clusterSync().connect(messages, this::isUp);
                            }
                            handoff.hints().deliverWith(coordinator::deliver);
                            moves.fetcher().compareWith(repairs::pull);
                            moves.connect(messages, this::isUp);
                        });
        internode = made;
        ReplicationChangeDriver relocations =
                new ReplicationChangeDriver(
                        agreed.service(),
                        agreed.steps(),
                        opened.threads().requests().orElse(opened.threads().queuedWrites()),
                        agreed.timer(),
                        moves,
                        this::isUp);
        agreed.service().addListener((_, after) -> relocations.changed(after));
        ClusterState latest = agreed.service().current();
        if (latest != null) {
            relocations.changed(latest);
        }
    }

    private RangeMovements newMovements(OpenedNode opened, Coordinator coordinator)
            throws IOException {
        ExecutorService workers =
                Executors.newCachedThreadPool(NodeThreads.factory("helenus-transfer"));
        parts.add(
                "streaming threads",
                () -> {
                    workers.shutdown();
                    NodeThreads.awaitEnd(workers, STREAMING_END_SECONDS);
                });
        StreamingServices streaming =
                new StreamingServices(
                        new TransferEnvironment(
                                opened.agreed().service(),
                                opened.stored().engine(),
                                workers,
                                NodeThreads.timer(opened.threads().ticks()),
                                nanoTime,
                                options.cluster().timeouts(),
                                options.cluster().streamBytesPerSecond(),
                                options.operations().roomBytesMin()),
                        coordinator.sync(),
                        opened.compacting().compactions(),
                        files.metadata().in(OpenedNode.metadataDirectory(options)));
        opened.agreed().service().addListener(parts.add("streaming", streaming));
        movements = streaming.movements();
        return streaming.movements();
    }

    /// Opens the storage port, if there is one, and looks for the seeds.
    void listen(
            OpenedNode opened,
            Coordinator coordinator,
            NodeLoops loops,
            NodeTls tls,
            StreamSecurity security)
            throws IOException {
        NodeInternode others = internode;
        if (others != null) {
            NodeStreams streams =
                    parts.add(
                            "streams",
                            new NodeStreams(
                                    opened.definitions(),
                                    opened.stored().engine(),
                                    opened.agreed().service(),
                                    coordinator,
                                    this::isUp,
                                    Objects.requireNonNull(movements)::dropsStaleRows,
                                    security,
                                    options.operations().roomBytesMin(),
                                    nanoTime));
            parts.add("replica request handlers", loops::await);
            parts.add("messages", others);
            others.listen(
                    new InetSocketAddress(options.listenAddress(), options.storagePort()),
                    loops.sockets(
                            tls.internode(
                                    options.addressForNodes().getAddress(),
                                    opened.agreed().service()::current)),
                    streams::accept);
            others.discover();
        }
    }

    @Nullable NodeInternode internode() {
        return internode;
    }

    @Nullable RangeMovements movements() {
        return movements;
    }

    @Nullable Transfers transfers() {
        RangeMovements moves = movements;
        return moves == null ? null : moves.fetcher();
    }

    boolean isUp(Endpoint other) {
        NodeInternode others = internode;
        return others != null && others.isUp(other);
    }

    long epochOf(Endpoint other) {
        NodeInternode others = internode;
        return others == null ? 0 : others.epochOf(other);
    }
}
