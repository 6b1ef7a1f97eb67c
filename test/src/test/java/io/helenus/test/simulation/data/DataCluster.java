package io.helenus.test.simulation.data;

import static io.helenus.test.simulation.Simulation.MILLI;
import static io.helenus.test.simulation.Simulation.SECOND;

import io.helenus.commitlog.SyncMode;
import io.helenus.cql.CqlParser;
import io.helenus.cql.ast.SchemaStatement;
import io.helenus.engine.cluster.messaging.Message;
import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.engine.cluster.placement.RequestTimeouts;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.error.ErrorCode;
import io.helenus.engine.maintenance.repair.RepairSettings;
import io.helenus.engine.query.plan.ViewWhere;
import io.helenus.engine.query.value.TimeUuids;
import io.helenus.engine.schema.KeyspaceSchema;
import io.helenus.engine.schema.Schema;
import io.helenus.engine.schema.SchemaTransformation;
import io.helenus.engine.schema.ddl.DdlAnalyzer;
import io.helenus.engine.schema.ddl.DdlContext;
import io.helenus.engine.schema.ddl.FunctionSupport;
import io.helenus.engine.schema.system.SystemSchema;
import io.helenus.engine.udf.FunctionRuntime;
import io.helenus.gossip.Endpoint;
import io.helenus.gossip.Location;
import io.helenus.gossip.exchange.GossipSettings;
import io.helenus.gossip.ring.Member;
import io.helenus.gossip.ring.Murmur3Token;
import io.helenus.gossip.ring.Placement;
import io.helenus.test.simulation.SimulatedNetwork;
import io.helenus.test.simulation.Simulation;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/// The nodes of a scenario, what all of them know, and the network between them.
public final class DataCluster {
    public static final String KEYSPACE = "k";
    public static final int REPLICAS = 3;
    static final int TOKENS = 2;
    private static final int RACKS = 3;
    private static final int NODES_MAX = 5;
    private static final int JOINS_MAX = 2;

    public final Simulation simulation;
    public final SimulatedNetwork network;
    public final List<DataNode> nodes = new ArrayList<>();
    final VoteAmbush ambush;
    final int tokens;
    public final AgreedCluster agreed;
    public final AgreedSchema schema;
    private final TreeMap<Endpoint, DataNode> byEndpoint = new TreeMap<>();
    private final List<Observer> observers = new ArrayList<>();
    private final SyncMode syncMode;
    private final long flushMillis;
    private boolean keepsHints;
    private @Nullable RepairSettings repair;
    private final boolean hasTwoDatacenters;
    private final boolean hasOneReplica;
    private int placesLeft; // for nodes that come later
    private boolean hasLostRows;
    private double brokenConnections;
    private BiPredicate<DataNode, Message> breaking = (_, _) -> false;
    private ToLongFunction<Message> delays = _ -> 0;
    private double lostWrites;
    private @Nullable Verb lostRequests;
    private int messageBytesMax = Integer.MAX_VALUE;
    private int requests;
    private @Nullable DataNode avoided;
    private @Nullable DataNode watched;
    private @Nullable DataNode garbling;
    private int unsent;
    private Runnable onSent = () -> {};

    public DataCluster(Simulation simulation, SyncMode syncMode, List<String> tables) {
        this(simulation, syncMode, tables, false);
    }

    /// @param mayHaveOneReplica whether there may be no second one that has what the first one loses
    public DataCluster(
            Simulation simulation,
            SyncMode syncMode,
            List<String> tables,
            boolean mayHaveOneReplica) {
        this(simulation, syncMode, tables, mayHaveOneReplica, TOKENS);
    }

    /// @param tokens of each node
    DataCluster(
            Simulation simulation,
            SyncMode syncMode,
            List<String> tables,
            boolean mayHaveOneReplica,
            int tokens) {
        this.tokens = tokens;
        this.simulation = simulation;
        this.syncMode = syncMode;
        ambush = new VoteAmbush(simulation);
        flushMillis = simulation.happens(0.4) ? simulation.spread(200, 4_000) : 0;
        keepsHints = !simulation.happens(0.15);
        int count = (int) simulation.between(REPLICAS, NODES_MAX + 1);
        hasOneReplica = mayHaveOneReplica && simulation.happens(0.15);
        hasTwoDatacenters = !hasOneReplica && simulation.happens(0.3);
        network = new SimulatedNetwork(simulation, count + JOINS_MAX);
        for (int i = 0; i < count; i++) {
            DataNode _ = add();
        }
        placesLeft = JOINS_MAX;
        Map<String, Integer> replicas =
                hasTwoDatacenters
                        ? Map.of("dc0", 1, "dc1", REPLICAS - 1)
                        : Map.of("dc0", hasOneReplica ? 1 : REPLICAS);
        agreed =
                new AgreedCluster(
                        this,
                        nodes.stream().map(DataNode::registration).toList(),
                        schema(replicas, tables));
        schema =
                new AgreedSchema(
                        agreed,
                        simulation,
                        (before, cql) ->
                                define(
                                        before,
                                        replicas,
                                        cql,
                                        DataNode.EPOCH_MICROS
                                                + (simulation.nowNanos() + AgreedSchema.AHEAD_NANOS)
                                                        / 1_000));
        nodes.forEach(node -> node.follow(agreed.latest()));
    }

    /// Whether each row is on one node alone.
    public boolean hasOneReplica() {
        return hasOneReplica;
    }

    public boolean hasTwoDatacenters() {
        return hasTwoDatacenters;
    }

    /// Whether a node can still come.
    boolean hasRoom() {
        return placesLeft > 0;
    }

    /// A node that is not in the cluster yet, and knows how far that is.
    public DataNode add() {
        int index = byEndpoint.size();
        String datacenter = hasTwoDatacenters && index > 0 ? "dc1" : "dc0";
        return add(new Location(datacenter, "rack" + index % RACKS));
    }

    DataNode add(Location location) {
        DataNode node = new DataNode(this, byEndpoint.size(), location);
        nodes.add(node);
        byEndpoint.put(node.endpoint, node);
        placesLeft--;
        return node;
    }

    /// A node that never comes back, with all that it alone had.
    void lose(DataNode node) {
        loseRows();
        remove(node);
    }

    /// What one node alone has may be lost from now on.
    void loseRows() {
        hasLostRows = true;
    }

    public boolean hasLostRows() {
        return hasLostRows;
    }

    /// A node is gone for good.
    public void remove(DataNode node) {
        nodes.remove(node);
    }

    /// Whether a node is there, be it that it does not run at the moment.
    public boolean has(DataNode node) {
        return nodes.contains(node);
    }

    private static Schema schema(Map<String, Integer> replicas, List<String> tables) {
        StringBuilder keyspace = new StringBuilder("CREATE KEYSPACE " + KEYSPACE);
        keyspace.append(" WITH replication = {'class':'NetworkTopologyStrategy'");
        new TreeMap<>(replicas)
                .forEach((name, factor) -> keyspace.append(", '%s': %d".formatted(name, factor)));
        Schema made = SystemSchema.initial(List.of());
        made = made.apply(define(made, replicas, keyspace + "}", DataNode.EPOCH_MICROS));
        for (String table : tables) {
            made = made.apply(define(made, replicas, table, DataNode.EPOCH_MICROS));
        }
        return made;
    }

    private static SchemaTransformation define(
            Schema before, Map<String, Integer> nodes, String cql, long micros) {
        AtomicLong ids = new AtomicLong(7); // a table with a change feed takes two
        DdlContext context =
                new DdlContext(
                        nodes,
                        REPLICAS,
                        () -> micros,
                        () -> new UUID(ids.getAndIncrement(), before.epoch()),
                        false,
                        FunctionSupport.NONE,
                        new ViewWhere(
                                true,
                                () -> micros,
                                new TimeUuids(() -> micros, new SplittableRandom(0)),
                                FunctionRuntime.OFF));
        SchemaTransformation change =
                new DdlAnalyzer(before, context, KEYSPACE)
                        .analyze((SchemaStatement) CqlParser.parse(cql))
                        .transformation();
        if (change == null) {
            throw new IllegalArgumentException("Nothing comes of " + cql);
        }
        return change;
    }

    /// How often tables are flushed whatever they hold, so that there is something to compact; 0 for never.
    long flushMillis() {
        return flushMillis;
    }

    /// Whether a replica gets later what it has not taken; else replicas differ until they are read.
    public boolean keepsHints() {
        return keepsHints;
    }

    /// Before the nodes start.
    public void setKeepsHints(boolean keeps) {
        keepsHints = keeps;
    }

    /// Before the nodes start. Without it they run no repair and purge tombstones by timeout, so that repair does not
    /// hide what another mechanism loses.
    public void enableRepair(RepairSettings settings) {
        repair = settings;
    }

    @Nullable RepairSettings repair() {
        return repair;
    }

    SyncMode syncMode() {
        return syncMode;
    }

    List<Endpoint> endpoints() {
        return List.copyOf(byEndpoint.keySet());
    }

    DataNode at(Endpoint endpoint) {
        DataNode node = byEndpoint.get(endpoint);
        if (node == null) {
            throw simulation.failure(endpoint + " is no node");
        }
        return node;
    }

    /// Short, so that a scenario has many of them.
    RequestTimeouts timeouts() {
        return new RequestTimeouts(
                Duration.ofMillis(900),
                Duration.ofMillis(1_500),
                Duration.ofMillis(500),
                Duration.ofMillis(700),
                Duration.ofMillis(800),
                Duration.ofSeconds(5));
    }

    /// More often than usual, so that a node that is back soon takes part again.
    GossipSettings gossipSettings() {
        GossipSettings usual = GossipSettings.DEFAULT;
        return new GossipSettings(
                SECOND / 4,
                usual.digestsMax(),
                usual.deltaBytesMax(),
                usual.nodesMax(),
                usual.echoTimeoutNanos(),
                usual.quarantineNanos(),
                usual.discoveryNanos(),
                usual.generationAheadSecondsMax(),
                usual.clockSkewMicrosMax(),
                usual.detector());
    }

    /// Those that have a partition, by its key.
    public List<DataNode> replicas(int partition) {
        byte[] key = ByteBuffer.allocate(Integer.BYTES).putInt(0, partition).array();
        KeyspaceSchema keyspace =
                Objects.requireNonNull(agreed.latest().schema().keyspace(KEYSPACE));
        Placement placement = Placement.of(agreed.latest().ring(), keyspace.replication().onRing());
        List<DataNode> found = new ArrayList<>();
        for (Member member : placement.natural(Murmur3Token.of(key, 0, key.length))) {
            found.add(at(member.endpoint()));
        }
        return found;
    }

    public DataNode anyNode() {
        return nodes.get(simulation.random.nextInt(nodes.size()));
    }

    /// Has clients ask others.
    void setAvoided(@Nullable DataNode node) {
        avoided = node;
    }

    boolean hasAvoided() {
        return avoided != null;
    }

    /// Does something when a node has sent so many messages, not counting gossip and clock probes.
    public void onceSent(DataNode node, int messages, Runnable action) {
        watched = node;
        unsent = messages;
        onSent = action;
    }

    /// Sees each message when it is sent.
    @FunctionalInterface
    public interface Observer {
        void sent(DataNode by, DataNode to, Message message);
    }

    public void observe(Observer added) {
        observers.add(added);
    }

    void sent(DataNode by, DataNode to, Message message) {
        observers.forEach(each -> each.sent(by, to, message));
        ambush.sent(by, to, message);
        if (by == watched
                && message.verb() != Verb.GOSSIP
                && message.verb() != Verb.CLOCK
                && --unsent == 0) {
            watched = null;
            onSent.run();
        }
    }

    /// Has a client ask any node that runs.
    public void ask(Query query, Reply reply) {
        List<DataNode> running =
                nodes.stream().filter(node -> node.isServing() && node != avoided).toList();
        if (running.isEmpty()) {
            simulation.after(latencyNanos(), reply::lost);
            return;
        }
        ask(running.get(simulation.random.nextInt(running.size())), query, reply);
    }

    public void ask(DataNode node, Query query, Reply reply) {
        int number = ++requests;
        simulation.after(
                latencyNanos(),
                () -> {
                    simulation.say(() -> "%s gets #%d: %s".formatted(node, number, query));
                    Told told = new Told(this, node, number, reply, latencyNanos());
                    NodeProcess process = node.process();
                    if (process == null || process.isClosed()) {
                        told.lost();
                    } else {
                        process.clients().ask(query, told);
                    }
                });
    }

    /// Takes what a node says to its client.
    private record Told(
            DataCluster cluster, DataNode node, int number, Reply client, long latencyNanos)
            implements Reply {
        @Override
        public void answered(Answer answer) {
            cluster.ambush.answered(node);
            cluster.simulation.say(() -> "#%d is answered: %s".formatted(number, answer));
            cluster.simulation.after(latencyNanos, () -> client.answered(answer));
        }

        @Override
        public void failed(CqlException why) {
            cluster.simulation.say(
                    () -> "#%d fails: %s %s".formatted(number, why.code(), why.getMessage()));
            boolean isOfSchema = cluster.schema.explains(String.valueOf(why.getMessage()));
            if (why.code() == ErrorCode.INVALID && !isOfSchema
                    || why.code() == ErrorCode.SERVER_ERROR) {
                throw cluster.simulation.failure(
                        "#%d fails: %s".formatted(number, why.getMessage()));
            }
            cluster.simulation.after(latencyNanos, () -> client.failed(why));
        }

        @Override
        public void lost() {
            cluster.simulation.say(() -> "#%d is lost".formatted(number));
            cluster.simulation.after(latencyNanos, client::lost);
        }
    }

    long latencyNanos() {
        return simulation.between(MILLI / 10, 2 * MILLI);
    }

    /// How often a sender is told that a connection broke, whether the message arrives or not.
    void setBrokenConnections(double rate) {
        brokenConnections = rate;
    }

    /// How often a replica never hears of a write, so that each has others than the next.
    public void setLostWrites(double rate) {
        lostWrites = rate;
    }

    /// Larger messages are not sent.
    public void setMessageBytesMax(int bytes) {
        messageBytesMax = bytes;
    }

    int messageBytesMax() {
        return messageBytesMax;
    }

    /// Has the network lose every request of a verb; null for none.
    public void setLostRequests(@Nullable Verb verb) {
        lostRequests = verb;
    }

    boolean loses(Message message) {
        if (message.verb() == lostRequests && message.kind() == Message.Kind.REQUEST) {
            return true;
        }
        return lostWrites > 0
                && message.kind() == Message.Kind.REQUEST
                && message.verb() == Verb.WRITE
                && simulation.happens(lostWrites);
    }

    /// Has a node answer questions about rows and ballots with bytes that mean nothing.
    public void setGarbling(DataNode node) {
        garbling = node;
    }

    boolean garbles(DataNode by, Message message) {
        return by == garbling
                && message.kind() == Message.Kind.RESPONSE
                && (message.verb() == Verb.READ || message.verb() == Verb.PAXOS);
    }

    /// Chooses, by recipient and message, further sends that fail with a broken connection.
    public void breakConnections(BiPredicate<DataNode, Message> chosen) {
        breaking = chosen;
    }

    boolean breaksConnection(DataNode to, Message message) {
        return brokenConnections > 0 && simulation.happens(brokenConnections)
                || breaking.test(to, message);
    }

    /// Sets by how many nanoseconds each message is delayed beyond the network's latency.
    public void setDelays(ToLongFunction<Message> nanos) {
        delays = nanos;
    }

    long delayNanos(Message message) {
        return delays.applyAsLong(message);
    }

    /// Whether all run and see each other.
    public boolean isWhole() {
        for (DataNode node : nodes) {
            NodeProcess process = node.process();
            if (process == null || !nodes.stream().allMatch(process::sees)) {
                return false;
            }
        }
        return true;
    }

    /// Lets time pass until something holds.
    public void await(String what, long secondsMax, BooleanSupplier done) {
        for (int i = 0; i < 4 * secondsMax; i++) {
            if (done.getAsBoolean()) {
                return;
            }
            simulation.runFor(SECOND / 4);
        }
        tellWaiting();
        throw simulation.failure("after " + secondsMax + " s it does not hold: " + what);
    }

    /// What requests wait for, for the scenario.
    void tellWaiting() {
        for (DataNode node : nodes) {
            NodeProcess process = node.process();
            if (process != null) {
                simulation.say(() -> "%s: %s".formatted(node, process.waiting()));
            }
        }
    }
}
