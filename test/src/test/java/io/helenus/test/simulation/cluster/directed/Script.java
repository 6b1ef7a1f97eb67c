package io.helenus.test.simulation.cluster.directed;

import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.test.simulation.machine.World.MILLI;
import static io.helenus.test.simulation.machine.World.SECOND;

import io.helenus.engine.cluster.messaging.MessagingVersion;
import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.node.Node;
import io.helenus.engine.node.options.ClusterOptions;
import io.helenus.engine.storage.TableStore;
import io.helenus.engine.util.json.Json;
import io.helenus.engine.util.shortcut.Shortcut;
import io.helenus.gossip.Endpoint;
import io.helenus.test.simulation.cluster.Part;
import io.helenus.test.simulation.cluster.Scenario;
import io.helenus.test.simulation.cluster.SimulatedCluster;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.client.AdminClient;
import io.helenus.test.simulation.cluster.client.Query;
import io.helenus.test.simulation.cluster.client.Response;
import io.helenus.test.simulation.machine.Chance;
import io.helenus.test.simulation.machine.SimulatedProcess;
import io.helenus.test.simulation.machine.World;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The cluster of one directed test. Its methods block in virtual time. Table names need no keyspace.
public final class Script {
    public static final String INSERT = "INSERT INTO kv (k, v) VALUES (?, ?)";
    public static final String SELECT = "SELECT v FROM kv WHERE k = ?";
    public static final String COUNTERS = "CREATE TABLE counts (p int PRIMARY KEY, n counter)";

    /// Of all nodes, at their next start. Automatic repair is off, because it would hide a missing write.
    public final Map<String, String> settings =
            new TreeMap<>(
                    Map.of(
                            "num_tokens",
                            "4",
                            "native_transport_event_loops",
                            "1",
                            "auto_snapshot",
                            "false",
                            "auto_repair_enabled",
                            "false"));

    /// The internode version of each node, at its next start. The feature level never falls, so an older node can join
    /// only while the cluster has another.
    public ToIntFunction<SimulatedNode> version = _ -> MessagingVersion.CURRENT;

    /// The rack of each node, at its first start.
    public Function<SimulatedNode, String> rack = node -> node.rack;

    public final Scenario scenario;
    public final World world;
    public final SimulatedCluster cluster;
    public final Chance chance;
    public final ScriptedFaults faults;
    public final ScriptedTopology topology;

    /// Begins a new [World], which the caller runs.
    public Script(long seed, @Nullable Consumer<String> trace) {
        scenario =
                new Scenario(
                        seed,
                        trace,
                        new Part() {
                            @Override
                            public void configure(SimulatedNode node, Map<String, String> values) {
                                values.put("rack", rack.apply(node));
                                values.putAll(settings);
                                world.network.versions.put(node.host, version.applyAsInt(node));
                            }
                        });
        world = scenario.world;
        cluster = scenario.cluster;
        chance = scenario.plan.chance("script");
        faults = new ScriptedFaults(scenario);
        topology = new ScriptedTopology(this);
    }

    /// Replaces the component of [ClusterOptions] that has this type, to go beyond what settings allow.
    public void override(Record component) {
        UnaryOperator<ClusterOptions> earlier = cluster.options;
        cluster.options = options -> replace(earlier.apply(options), component);
    }

    private static ClusterOptions replace(ClusterOptions options, Record component) {
        RecordComponent[] all = ClusterOptions.class.getRecordComponents();
        Class<?>[] types = Stream.of(all).map(RecordComponent::getType).toArray(Class<?>[]::new);
        Object[] values = new Object[all.length];
        try {
            for (int i = 0; i < all.length; i++) {
                values[i] = all[i].getAccessor().invoke(options);
            }
            values[List.of(types).indexOf(component.getClass())] = component;
            return ClusterOptions.class.getConstructor(types).newInstance(values);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    /// From the next start of each node.
    public void disableHints() {
        settings.put("hinted_handoff_enabled", "false");
    }

    /// From the next start of each node, a write is synced only if the code under test requests that. With the default, the
    /// sync of any other write would hide a missing request.
    public void usePeriodicCommitLog() {
        settings.put("commitlog_sync", "periodic");
    }

    /// Makes the running nodes send their rows even if they agree, so that a response's size shows what was read.
    public void disableResponseHashes() {
        for (SimulatedNode node : nodes()) {
            node.node().storage().shortcuts().setEnabled(Shortcut.RESPONSE_HASHES, false);
        }
    }

    /// From the next start of each node, a write times out after 500 ms and a read after 900 ms.
    public void shortenTimeouts() {
        settings.put("write_request_timeout", "500ms");
        settings.put("counter_write_request_timeout", "700ms");
        settings.put("cas_contention_timeout", "800ms");
        settings.put("read_request_timeout", "900ms");
        settings.put("range_request_timeout", "1500ms");
    }

    /// Starts nodes in `dc1`.
    public void start(int nodes, String... schema) {
        start(Map.of("dc1", nodes), schema);
    }

    /// Starts nodes, and creates the keyspace with up to three replicas in each data centre and the table `kv`.
    public void start(Map<String, Integer> sizes, String... schema) {
        Map<String, Integer> factors = new TreeMap<>(sizes);
        cluster.found(factors);
        factors.replaceAll((_, size) -> Math.min(size, 3));
        cluster.replications.set(0, factors);
        awaitAllUp();
        define(
                "CREATE KEYSPACE "
                        + SimulatedCluster.KEYSPACE
                        + SimulatedCluster.replicationClause(factors),
                "CREATE TABLE kv (k int PRIMARY KEY, v int)");
        define(schema);
    }

    // ---- nodes

    public List<SimulatedNode> nodes() {
        return cluster.nodes();
    }

    public SimulatedNode node(int index) {
        return nodes().get(index);
    }

    /// Starts the nodes that are down.
    public void startAll() {
        nodes().forEach(SimulatedNode::start);
        cluster.awaitServing();
        sleep(3 * SECOND); // until all have noticed the restarts
        awaitAllUp();
    }

    public void awaitAllUp() {
        await(
                "all nodes see each other",
                60,
                () ->
                        nodes().stream()
                                .allMatch(each ->
                                        nodes().stream().allMatch(other -> sees(each, other))));
    }

    /// Kills a node, and waits until the others see it down.
    public void stop(SimulatedNode node) {
        node.kill();
        await(
                node + " is seen down",
                60,
                () -> nodes().stream().noneMatch(each -> sees(each, node)));
    }

    /// Waits while the observer is paused.
    public boolean sees(SimulatedNode observer, SimulatedNode other) {
        if (!observer.isServing() || !other.isMember()) {
            return false;
        }
        Node node = observer.node();
        Endpoint endpoint = cluster.state().node(other.hostId()).endpoint();
        return inside(observer, () -> node.gossip().toCompletableFuture().join().isUp(endpoint));
    }

    /// Runs code on a thread of the node. Any call into a node that does more than read a field needs this.
    public <T> T inside(SimulatedNode node, Callable<T> code) {
        return fork(node.process(), code).join();
    }

    /// The local storage of a table.
    public TableStore table(SimulatedNode node, String name) {
        return node.node().storage().tables().stream()
                .filter(table -> table.name().table().equals(name))
                .findFirst()
                .orElseThrow();
    }

    // ---- time

    /// Runs code beside the caller. What it throws fails the test.
    public <T> CompletableFuture<T> fork(Callable<T> code) {
        return fork(world.outside, code);
    }

    private static <T> CompletableFuture<T> fork(SimulatedProcess process, Callable<T> code) {
        CompletableFuture<T> result = new CompletableFuture<>();
        process.start("script", () -> result.complete(code.call()));
        return result;
    }

    public void sleep(long nanos) {
        world.sleep(nanos);
    }

    public void await(String what, long secondsMax, BooleanSupplier condition) {
        require(
                world.await(secondsMax * SECOND, condition),
                () -> "Not within %d s: %s".formatted(secondsMax, what));
    }

    /// The sweep runs without the test libraries.
    private static void require(boolean holds, Supplier<String> failure) {
        if (!holds) {
            throw new AssertionError(failure.get());
        }
    }

    /// Returns within a millisecond of a condition coming true.
    public void awaitMoment(String what, BooleanSupplier condition) {
        long end = world.now() + 120 * SECOND;
        while (!condition.getAsBoolean()) {
            if (world.now() > end) {
                throw new AssertionError("Not within 120 s: " + what);
            }
            sleep(MILLI);
        }
    }

    // ---- CQL

    /// Runs DDL statements, and waits until all serving nodes have applied them.
    public void define(String... statements) {
        for (String statement : statements) {
            execute(cluster.serving().getFirst(), QUORUM, statement);
        }
        long epoch = cluster.state().epoch();
        await(
                "schema agreement",
                30,
                () ->
                        cluster.serving().stream()
                                .allMatch(each -> each.node().cluster().epoch() >= epoch));
    }

    /// A request that may fail.
    public Response attempt(Query query) {
        return scenario.cql.execute(query.keyspace(SimulatedCluster.KEYSPACE));
    }

    public Response attempt(
            SimulatedNode node, ConsistencyLevel level, String text, Object... values) {
        return attempt(new Query(level, text, values).via(node));
    }

    /// Does not wait for the response.
    public CompletableFuture<Response> send(
            SimulatedNode node, ConsistencyLevel level, String text, Object... values) {
        return fork(() -> attempt(node, level, text, values));
    }

    /// Returns the rows of a request that must succeed.
    public List<List<Object>> execute(Query query) {
        Response response = attempt(query);
        require(response.isOk(), () -> "%s for %.300s".formatted(response, query.access));
        return response.rows().stream().map(row -> row.values().stream().toList()).toList();
    }

    public List<List<Object>> execute(
            SimulatedNode node, ConsistencyLevel level, String text, Object... values) {
        return execute(new Query(level, text, values).via(node));
    }

    /// Through any serving node.
    public List<List<Object>> execute(ConsistencyLevel level, String text, Object... values) {
        return execute(new Query(level, text, values));
    }

    /// The first column of the first row, such as `[applied]`.
    public Object value(SimulatedNode node, ConsistencyLevel level, String text, Object... values) {
        List<List<Object>> rows = execute(node, level, text, values);
        require(
                !rows.isEmpty(),
                () -> "No row for %s %s through %s".formatted(text, Arrays.toString(values), node));
        return rows.getFirst().getFirst();
    }

    /// Of a request that must fail.
    public Response.Failure failure(
            SimulatedNode node, ConsistencyLevel level, String text, Object... values) {
        Response response = attempt(node, level, text, values);
        require(!response.isOk(), () -> "%.300s succeeds: %.300s".formatted(text, response));
        return response.failure();
    }

    /// Writes the rows of `kv` from 0 on, each with its key as its value.
    public void insert(SimulatedNode node, ConsistencyLevel level, int rows) {
        for (int k = 0; k < rows; k++) {
            execute(node, level, INSERT, k, k);
        }
    }

    /// The other replicas miss the write, until they get a hint.
    public void writeOnlyTo(SimulatedNode replica, String text, Object... values) {
        try (var _ = faults.drop(Verb.WRITE);
                var _ = faults.failEarlyCommits()) {
            execute(replica, ConsistencyLevel.ONE, text, values);
            sleep(20 * MILLI);
        }
    }

    /// Waits until unacknowledged writes have timed out, and then until no node has hints or batchlog entries.
    public void awaitReplay() {
        sleep(3 * SECOND);
        await("hint and batchlog replay", 300, () -> nodes().stream().allMatch(this::hasReplayed));
    }

    private boolean hasReplayed(SimulatedNode node) {
        return execute(node, ConsistencyLevel.ONE, "SELECT id FROM system.batches").isEmpty()
                && get(node, "/v1/hints").items("pending").isEmpty();
    }

    /// Whether a read finds a row of `kv`. At `ONE` a replica reads its own copy, unless it awaits hints.
    public boolean finds(SimulatedNode node, ConsistencyLevel level, int key) {
        return !execute(node, level, SELECT, key).isEmpty();
    }

    /// Whether a replica's own copy has a row of `kv`, even while it awaits hints.
    public boolean stores(SimulatedNode replica, int key) {
        try (var _ =
                faults.fail(
                        frame -> frame.verb() == Verb.READ && frame.from().equals(replica.host))) {
            return finds(replica, ConsistencyLevel.ONE, key);
        }
    }

    /// Runs an LWT that its replicas accept, and whose commit no other node receives.
    public void acceptWithoutCommit(SimulatedNode node, String table, int key) {
        try (var _ = faults.drop(Verb.WRITE);
                var _ = faults.failEarlyCommits()) {
            Response.Failure failure =
                    failure(
                            node,
                            QUORUM,
                            "INSERT INTO " + table + " (k, v) VALUES (?, ?) IF NOT EXISTS",
                            key,
                            key);
            require(
                    failure.writeType().equals("SIMPLE"),
                    () -> "The LWT fails before its commit: " + failure);
        }
    }

    // ---- admin requests that must succeed

    public Json.Members get(SimulatedNode node, String path) {
        return bodyOf(scenario.admin.get(node, path));
    }

    /// The notices of `nodetool status`, but for the one that every simulated cluster has.
    public List<String> notices(SimulatedNode node) {
        return get(node, "/v1/status").texts("notices").stream()
                .filter(line -> !line.startsWith("Nodes with allow_unauthenticated_access"))
                .toList();
    }

    public Json.Members post(SimulatedNode node, String path, Json.Members parameters) {
        return bodyOf(scenario.admin.post(node, path, parameters));
    }

    public Json.Members post(SimulatedNode node, String path) {
        return post(node, path, Json.object());
    }

    /// To each serving node in turn.
    public void postAll(String path) {
        cluster.serving().forEach(node -> post(node, path));
    }

    private static Json.Members bodyOf(AdminClient.Reply reply) {
        require(reply.isOk(), reply::error);
        return reply.body();
    }
}
