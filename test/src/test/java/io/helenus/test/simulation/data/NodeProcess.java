package io.helenus.test.simulation.data;

import static io.helenus.test.simulation.Simulation.MILLI;
import static io.helenus.test.simulation.Simulation.SECOND;

import io.helenus.commitlog.LogAgent;
import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.NodeState;
import io.helenus.engine.cluster.auth.Authorizer;
import io.helenus.engine.cluster.auth.AuthorizerOptions;
import io.helenus.engine.cluster.clock.ClockGuard;
import io.helenus.engine.cluster.fairness.ServiceLevelScheduler;
import io.helenus.engine.cluster.gossip.GenerationFile;
import io.helenus.engine.cluster.gossip.GossipEnvironment;
import io.helenus.engine.cluster.gossip.GossipListener;
import io.helenus.engine.cluster.gossip.GossipService;
import io.helenus.engine.cluster.messaging.Message;
import io.helenus.engine.cluster.messaging.Messenger;
import io.helenus.engine.cluster.placement.ClusterReplicas;
import io.helenus.engine.cluster.placement.PlacementUpdater;
import io.helenus.engine.maintenance.activation.ActivationService;
import io.helenus.engine.maintenance.repair.RepairService;
import io.helenus.engine.maintenance.repair.RepairSettings;
import io.helenus.engine.maintenance.repair.merkle.RepairEnvironment;
import io.helenus.engine.maintenance.streaming.TransferEnvironment;
import io.helenus.engine.maintenance.streaming.Transfers;
import io.helenus.engine.maintenance.topology.RangeMovements;
import io.helenus.engine.maintenance.topology.ReplicationChangeDriver;
import io.helenus.engine.maintenance.topology.StreamingServices;
import io.helenus.engine.maintenance.topology.TopologyChangeDriver;
import io.helenus.engine.query.access.RoleStatements;
import io.helenus.engine.query.execution.BatchLimits;
import io.helenus.engine.query.guardrails.GuardrailLimits;
import io.helenus.engine.query.guardrails.Guardrails;
import io.helenus.engine.query.processor.QueryProcessor;
import io.helenus.engine.query.select.ReadLimits;
import io.helenus.engine.query.value.TimeUuids;
import io.helenus.engine.replication.Coordinator;
import io.helenus.engine.replication.hints.Hints;
import io.helenus.engine.replication.hints.HintsEnvironment;
import io.helenus.engine.replication.hints.HintsOptions;
import io.helenus.engine.replication.request.CoordinatorEnvironment;
import io.helenus.engine.replication.sync.RepairTopology;
import io.helenus.engine.schema.describe.DescribeResult;
import io.helenus.engine.server.schema.TableTruncation;
import io.helenus.engine.storage.TableStore;
import io.helenus.engine.storage.metadatalog.IssuedTimestamps;
import io.helenus.engine.storage.metadatalog.MetadataFiles;
import io.helenus.engine.storage.verification.PurgeLimits;
import io.helenus.engine.util.background.BackgroundTasks;
import io.helenus.engine.util.metrics.NodeMetrics;
import io.helenus.gossip.Endpoint;
import io.helenus.gossip.exchange.ClusterIdentity;
import io.helenus.gossip.exchange.GossipEffect.DownReason;
import io.helenus.gossip.exchange.GossipRules;
import io.helenus.gossip.exchange.Gossiper;
import io.helenus.test.simulation.Simulation;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// A node's process, until it ends: the parts of the product that a node is made of, with the clock, the disk, the
/// network and the threads of the simulation. Put together as `engine.node` does it.
public final class NodeProcess {
    static final Path METADATA = Path.of("/node/metadata");
    private static final Path HINTS = Path.of("/node/hints");
    private static final int PREPARED_MAX = 100;
    private static final long TICK_NANOS = SECOND;
    private static final long TURN_NANOS_MAX = MILLI / 20;

    final DataNode node;
    final BackgroundTasks tasks = new BackgroundTasks(this::later, this::nanoTime);
    private final DataCluster cluster;
    private final Simulation simulation;
    private final long clockNanos; // what its monotonic clock is ahead of the simulation
    private final ClockGuard clock;
    private final SplittableRandom random;
    private final SimulatedTransport transport;
    private final VirtualThreads threads;
    private final NodeStorage storage;
    private final RepairTopology topology;
    private final DiskScheduler disk;
    private long pausedUntil;
    private boolean isClosed; // to clients
    private @Nullable ClientPort clients;
    private @Nullable Coordinator started;
    private @Nullable Hints hints;
    private @Nullable ClusterReplicas replicas;
    private @Nullable FollowedCluster followed;
    private @Nullable NodeMembership membership;
    private @Nullable Messenger messenger;
    private @Nullable ReplicationChangeDriver relocations;
    private @Nullable StreamingServices streaming;
    private @Nullable GossipService gossip;
    private @Nullable RepairService repair;
    private @Nullable ActivationService activation;

    NodeProcess(DataCluster cluster, DataNode node, long clockNanos) {
        this.cluster = cluster;
        this.node = node;
        this.clockNanos = clockNanos;
        simulation = cluster.simulation;
        disk = new DiskScheduler(this, simulation);
        clock = ClockGuard.of(node::wallMicros, this::nanoTime);
        random = new SplittableRandom(simulation.random.nextLong());
        transport = new SimulatedTransport(cluster, this);
        threads =
                new VirtualThreads(
                        turn -> later(simulation.between(0, TURN_NANOS_MAX), turn),
                        e -> later(0, () -> fail("a thread throws an unexpected exception", e)));
        topology = new RepairTopology(node::state, node.hostId());
        storage = new NodeStorage(this, cluster, random);
    }

    long nanoTime() {
        return simulation.nowNanos() + clockNanos;
    }

    long wallMicros() {
        return clock.micros();
    }

    // ---- what a process is to the simulation

    /// Does something later, if the process still runs then.
    void later(long nanos, Runnable task) {
        simulation.after(nanos, () -> run(task));
    }

    private void run(Runnable task) {
        if (node.process() != this) {
            return;
        }
        if (simulation.nowNanos() < pausedUntil) {
            later(pausedUntil - simulation.nowNanos(), task);
            return;
        }
        task.run();
    }

    /// Runs one after the other, in their order.
    Executor inOrder() {
        return task -> later(0, task);
    }

    /// Something happened that must not.
    void fail(String what, Throwable cause) {
        Simulation.Failure failure = simulation.failure("%s: %s: %s".formatted(node, what, cause));
        failure.initCause(cause);
        throw failure;
    }

    /// Something failed that may fail where the disk is full or damaged, and nowhere else.
    void failed(String what, Exception cause) {
        if (node.disk.wasAtFault()) {
            say(() -> "%s: %s".formatted(what, cause));
        } else {
            fail(what, cause);
        }
    }

    void say(Supplier<String> what) {
        simulation.say(() -> node + " " + what.get());
    }

    void pause(long nanos) {
        pausedUntil = Math.max(pausedUntil, simulation.nowNanos() + nanos);
    }

    /// Stalls the disk: the commit log neither syncs nor prepares segments, and replica reads that miss the cache wait.
    public void stallDisk() {
        disk.stall();
    }

    public void resumeDisk() {
        disk.resume();
    }

    /// Its clients notice.
    void ended() {
        if (clients != null) {
            clients.close();
        }
    }

    /// A part of the commit log that has a thread of its own in a real node.
    void drive(LogAgent agent) {
        disk.drive(agent);
    }

    // ---- its parts

    void start() throws IOException {
        storage.open();
        Hints handoff =
                Hints.open(
                        HintsOptions.defaults(HINTS),
                        new HintsEnvironment(
                                node.disk,
                                inOrder(),
                                this::later,
                                this::nanoTime,
                                this::wallMicros,
                                random),
                        new NodeHints.Members(node));
        handoff.rules().setEnabled(cluster.keepsHints());
        handoff.isUp(node.hostId(), true);
        hints = handoff;
        ClusterReplicas placed = new ClusterReplicas(node.hostId(), node.location(), () -> null);
        replicas = placed;
        FollowedCluster epochs = new FollowedCluster(this, cluster, new PlacementUpdater(placed));
        followed = epochs;
        Catalog catalog =
                new Catalog(
                        node,
                        storage.engine(),
                        placed,
                        new TableTruncation(
                                epochs,
                                this::later,
                                other ->
                                        other.hostId().equals(node.hostId())
                                                || sees(other.endpoint())));
        Coordinator coordinator =
                new Coordinator(
                        storage.engine(),
                        new CoordinatorEnvironment(
                                node.endpoint.socketAddress(),
                                node.hostId(),
                                node.hostId(),
                                clock,
                                this::nanoTime,
                                this::later,
                                random,
                                placed,
                                catalog::stored,
                                epochs,
                                NodeHints.sink(this, handoff),
                                cluster.timeouts(),
                                threads,
                                task -> later(0, () -> disk.run(task)),
                                ServiceLevelScheduler.withoutLevels(),
                                tasks));
        started = coordinator;
        QueryProcessor queries = queries(catalog, coordinator);
        IssuedTimestamps timestamps = IssuedTimestamps.open(node.disk.metadata(METADATA));
        queries.startTimestampsAfter(timestamps.latest());
        clients = new ClientPort(this, queries, threads);
        meet(coordinator, handoff, epochs);
        if (!isServing()) {
            requireMembership().enter();
        }
        later(TICK_NANOS, () -> tick(timestamps, queries, coordinator));
    }

    private QueryProcessor queries(Catalog catalog, Coordinator coordinator) {
        return new QueryProcessor(
                catalog,
                catalog,
                new RoleStatements(
                        new Authorizer(AuthorizerOptions.ALLOW_ALL, catalog, ""),
                        catalog::current,
                        Set::of,
                        UnaryOperator.identity()),
                (_, _) -> {
                    throw new AssertionError("The simulation restores no tables");
                },
                coordinator,
                ClientPort.NOT_SAVED,
                new DescribeResult.Cluster("simulated", "", "", _ -> Map.of()),
                new TimeUuids(this::wallMicros, random),
                this::wallMicros,
                PREPARED_MAX,
                Long.MAX_VALUE,
                ReadLimits.defaults(),
                BatchLimits.defaults(),
                new Guardrails(GuardrailLimits.NONE, this::nanoTime),
                node.endpoint.socketAddress(),
                new NodeMetrics(
                        () -> storage.engine().tables().stream().map(TableStore::metrics),
                        0,
                        this::nanoTime));
    }

    /// Begins to talk to others.
    private void meet(Coordinator coordinator, Hints handoff, FollowedCluster epochs)
            throws IOException {
        MetadataFiles files = node.disk.metadata(METADATA);
        GenerationFile generations = new GenerationFile(files);
        Gossiper gossiper =
                new Gossiper(
                        cluster.gossipSettings(),
                        new ClusterIdentity(AgreedCluster.NAME, "", null),
                        node.endpoint,
                        node.hostId(),
                        generations.next(wallMicros()),
                        cluster.endpoints(),
                        random,
                        GossipRules.STANDARD);
        Messenger messages =
                new Messenger(
                        transport, this::nanoTime, this::later, epochs::epoch, _ -> true, random);
        GossipService service =
                new GossipService(
                        gossiper,
                        cluster.gossipSettings().intervalNanos(),
                        new GossipEnvironment(
                                messages,
                                inOrder(),
                                this::later,
                                this::nanoTime,
                                this::wallMicros,
                                generations,
                                _ -> {}));
        service.addListener(new Health());
        gossip = service;
        messenger = messages;
        coordinator.connect(messages);
        epochs.connect(messages);
        RangeMovements movements = startStreaming(coordinator, epochs);
        movements.connect(messages, service::isUp);
        TopologyChangeDriver steps =
                new TopologyChangeDriver(epochs, this::later, this::nanoTime, cluster.timeouts());
        ReplicationChangeDriver relocating =
                new ReplicationChangeDriver(
                        epochs, steps, threads, tasks, movements, service::isUp);
        relocations = relocating;
        relocating.changed(node.state());
        membership =
                new NodeMembership(
                        this,
                        epochs,
                        steps,
                        movements,
                        () -> coordinator.handOver(handoff),
                        threads);
        handoff.deliverWith(coordinator::deliver);
        startRepair(coordinator, handoff, messages);
        activation = new ActivationService(epochs, coordinator, handoff, threads);
        activation.connect(messages, transfers().throttle());
        activation.changed(node.state());
        messages.start();
        service.joined(AgreedCluster.ID);
        service.join(AgreedCluster.ID);
    }

    private RangeMovements startStreaming(Coordinator coordinator, FollowedCluster epochs) {
        StreamingServices services =
                new StreamingServices(
                        new TransferEnvironment(
                                epochs,
                                storage.engine(),
                                threads,
                                this::later,
                                this::nanoTime,
                                cluster.timeouts(),
                                0,
                                0,
                                tasks),
                        coordinator.sync(),
                        storage.compactions(),
                        node.disk.metadata(METADATA));
        streaming = services;
        return services.movements();
    }

    private void startRepair(Coordinator coordinator, Hints handoff, Messenger messages) {
        RepairSettings settings = cluster.repair();
        if (settings != null) {
            RepairEnvironment environment =
                    new RepairEnvironment(
                            storage.engine(),
                            topology,
                            coordinator.replicas(),
                            coordinator.sync(),
                            cluster.timeouts(),
                            threads,
                            this::later,
                            this::nanoTime,
                            random,
                            tasks);
            repair = new RepairService(environment, settings, node.disk.metadata(METADATA));
            repair.connect(messages);
            repair.start(handoff);
        }
    }

    PurgeLimits purgeLimits(TableStore table) {
        return cluster.repair() == null ? PurgeLimits.NONE : topology.purgeLimits(table);
    }

    /// Of a cluster with [DataCluster#enableRepair].
    public RepairService repair() {
        return Objects.requireNonNull(repair);
    }

    /// Who is up, for those who send.
    private final class Health implements GossipListener {
        @Override
        public void up(Endpoint endpoint) {
            set(endpoint, true);
        }

        @Override
        public void down(Endpoint endpoint, DownReason reason, double phi) {
            set(endpoint, false);
        }

        private void set(Endpoint endpoint, boolean isUp) {
            simulation.say(() ->
                    "%s sees %s %s".formatted(node, cluster.at(endpoint), isUp ? "up" : "down"));
            if (replicas != null && hints != null) {
                replicas.setUp(endpoint, isUp);
                UUID host = cluster.at(endpoint).hostId();
                if (node.state().node(host)
                        != null) { // else it is told when the node has heard of it
                    hints.isUp(host, isUp);
                }
            }
        }
    }

    private void tick(
            IssuedTimestamps timestamps, QueryProcessor queries, Coordinator coordinator) {
        storage.tick();
        coordinator.finishBatches();
        try {
            timestamps.save(queries.latestTimestamp());
        } catch (IOException e) {
            failed("the last timestamp is not saved", e);
        }
        later(TICK_NANOS, () -> tick(timestamps, queries, coordinator));
    }

    // ---- what others do with it

    /// The node has followed its cluster.
    ///
    /// @param before how far it was
    void follow(ClusterState before) {
        ClusterState now = node.state();
        if (before.schema().epoch() != now.schema().epoch()) {
            storage.alterTables();
        }
        if (!before.ring().equals(now.ring())
                || !before.ringChanges().equals(now.ringChanges())
                || !before.relocations().equals(now.relocations())) {
            storage.ownershipChanged();
        }
        if (followed != null) {
            followed.changed();
        }
        if (streaming != null) {
            streaming.changed(before, now);
        }
        if (relocations != null) {
            relocations.changed(now);
        }
        if (repair != null) {
            repair.clusterChanged();
        }
        if (activation != null) {
            activation.changed(now);
        }
        if (hints != null) {
            NodeHints.follow(this, hints, before, now);
        }
    }

    /// Whether it is part of its cluster, as far as it knows, so that clients may ask it.
    boolean isServing() {
        ClusterNode self = node.state().node(node.hostId());
        return self != null
                && !isClosed
                && self.state() != NodeState.JOINING
                && self.state() != NodeState.ARRIVED;
    }

    /// Takes a node out of the cluster, this one or one that is dead.
    public void leave(UUID hostId) {
        requireMembership().leave(hostId);
    }

    /// Answers what clients have asked, and takes no more of them.
    CompletableFuture<Void> endRequests() {
        isClosed = true;
        CompletableFuture<Void> end = new CompletableFuture<>();
        awaitAnswers(end);
        return end;
    }

    private void awaitAnswers(CompletableFuture<Void> end) {
        if (clients().isIdle()) {
            boolean _ = end.complete(null);
        } else {
            later(MILLI, () -> awaitAnswers(end));
        }
    }

    /// Whether clients are turned away.
    boolean isClosed() {
        return isClosed;
    }

    NodeMembership requireMembership() {
        return Objects.requireNonNull(membership);
    }

    void receive(Endpoint from, Message sent, byte[] payload, long deadlineNanos) {
        run(() -> {
            long left = deadlineNanos - simulation.nowNanos();
            if (left >= 0 && transport.isStarted() && transport.accepts(from, sent)) {
                Message message =
                        new Message(
                                sent.verb(),
                                sent.version(),
                                sent.kind(),
                                sent.id(),
                                sent.epoch(),
                                nanoTime() + left,
                                ByteBuffer.wrap(payload),
                                sent.route(),
                                null,
                                Message.NO_LEVEL);
                transport.receiver().onMessage(from, message, () -> {});
            }
        });
    }

    /// Lets a scenario send internode requests in an order of its choice.
    public Messenger messenger() {
        return Objects.requireNonNull(messenger);
    }

    public Transfers transfers() {
        return Objects.requireNonNull(streaming).movements().fetcher();
    }

    public Coordinator coordinator() {
        return Objects.requireNonNull(started);
    }

    public ClientPort clients() {
        if (clients == null) {
            throw new IllegalStateException(node + " has not started");
        }
        return clients;
    }

    /// What requests wait for.
    public String waiting() {
        return threads.told()
                + (membership == null ? "" : membership.told())
                + (hints == null ? "" : hints.pending());
    }

    /// Whether it sees a node up.
    public boolean sees(DataNode other) {
        return sees(other.endpoint);
    }

    boolean sees(Endpoint other) {
        return gossip != null && gossip.isUp(other);
    }

    /// What a replica does not take stays away from it.
    public void keepNoHints() {
        if (hints != null) {
            hints.rules().setEnabled(false);
        }
    }

    /// Hints are stored, but not replayed.
    public void pauseHints() {
        Objects.requireNonNull(hints).pause();
    }

    /// Whether it keeps writes for nobody.
    public boolean hasNoHints() {
        return hints != null && hints.pending().isEmpty();
    }

    public NodeStorage storage() {
        return storage;
    }
}
