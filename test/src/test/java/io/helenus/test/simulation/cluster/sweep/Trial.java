package io.helenus.test.simulation.cluster.sweep;

import static io.helenus.engine.coordinator.ConsistencyLevel.ONE;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.test.simulation.cluster.SimulatedCluster.KEYSPACE;
import static io.helenus.test.simulation.machine.World.MILLI;
import static io.helenus.test.simulation.machine.World.SECOND;

import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.util.json.Json;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.Violation;
import io.helenus.test.simulation.cluster.client.AdminClient;
import io.helenus.test.simulation.cluster.client.Response;
import io.helenus.test.simulation.cluster.directed.Script;
import io.helenus.test.simulation.cluster.model.Leftovers;
import io.helenus.test.simulation.machine.disk.Disk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// One run of an operation with at most one fault, in a world of its own.
final class Trial {
    static final String SCAN = "SELECT k, v FROM kv";
    static final List<String> TABLES = List.of("kv", "by_v", "kv$changes");

    private static final long DEADLINE = 150 * SECOND;

    /// For the follow-up work of an operation that has ended, such as a view build.
    private static final long FOLLOW_UP_NANOS = 300 * MILLI;

    final Script script;
    final Disk store;
    final ExpectedRows rows = new ExpectedRows(this);
    final FaultInjector injector;
    private final Operation operation;
    private final @Nullable Fault fault;
    private final FeedCopy copy = new FeedCopy();
    private boolean hasRestarted;

    Trial(Operation operation, long seed, FaultInjector.@Nullable Target target, boolean traces) {
        this.operation = operation;
        fault = target == null ? null : target.fault();
        script = new Script(seed, traces ? System.out::println : null);
        store = script.world.newDisk("store");
        injector = new FaultInjector(script, target);
        script.cluster.segmentBytes = 32 << 10;
        script.settings.put("num_tokens", "1");
        script.shortenTimeouts();
        operation.configure(this);
    }

    /// Creates the table with two SSTables, of which the second has a tombstone for a row of the first.
    Fixture prepare() throws IOException {
        script.start(
                operation.nodes(),
                "ALTER TABLE kv WITH cdc = {'enabled': true} AND compaction = {'class': 'SizeTieredCompactionStrategy'}",
                "CREATE INDEX ON kv (v) USING 'sai'",
                "CREATE MATERIALIZED VIEW by_v AS SELECT * FROM kv WHERE v IS NOT NULL AND k IS NOT NULL PRIMARY KEY (v, k)");
        operation.prepare(this);
        rows.insertInitial();
        script.sleep(10 * SECOND); // for the view build
        script.postAll("/v1/flush");
        rows.write(ExpectedRows.Round.FLUSHED);
        script.postAll("/v1/flush");
        operation.prepareLast(this);
        checkRows();
        script.nodes().forEach(SimulatedNode::shutDown);
        return new Fixture(
                script.world.now(), disks().stream().map(Disk::image).toList(), rows.values, copy);
    }

    private List<Disk> disks() {
        return Stream.concat(script.nodes().stream().map(node -> node.disk), Stream.of(store))
                .toList();
    }

    void run(Fixture fixture) {
        startFrom(fixture);
        rows.write(ExpectedRows.Round.BEFORE_OPERATION);
        operation.arrange(this);
        CompletableFuture<Boolean> command = runUntilFault();
        writeAfterFault(command);
        await("no response", () -> command.isDone() ? null : "to the command");
        operation.complete(this, command.join());
        await("unfinished operation", () -> operation.isFinished(this) ? null : "see --trace");
        rows.retryFailed();
        rows.write(ExpectedRows.Round.AFTER_RECOVERY);
        checkRows();
        operation.check(this);
        if (fault == null || !fault.isPowerLoss()) {
            losePower();
            checkRows();
            operation.check(this);
        }
        new Leftovers(script.scenario).check();
    }

    private void startFrom(Fixture fixture) {
        script.sleep(fixture.time() + 60 * SECOND);
        for (int i = 0; i < operation.nodes(); i++) {
            script.cluster.add("dc1");
        }
        for (int i = 0; i < fixture.disks().size(); i++) {
            disks().get(i).restore(fixture.disks().get(i), false);
        }
        rows.values.putAll(fixture.rows());
        copy.resumeFrom(fixture.copy());
        startAll();
    }

    private CompletableFuture<Boolean> runUntilFault() {
        injector.begin(operation.victims(this));
        CompletableFuture<Boolean> command = script.fork(() -> operation.run(this));
        BooleanSupplier hasFault = () -> injector.victim() != null;
        script.await("the response", 60, () -> hasFault.getAsBoolean() || command.isDone());
        if (!hasFault.getAsBoolean() && !command.join()) {
            throw new Violation("command fails", "without a fault");
        }
        script.await(
                "the operation ends",
                60,
                () -> hasFault.getAsBoolean() || operation.isFinished(this));
        script.world.await(FOLLOW_UP_NANOS, hasFault);
        injector.end();
        return command;
    }

    /// A node that has survived gets the writes before the operator helps it, and another after its restart.
    private void writeAfterFault(CompletableFuture<Boolean> command) {
        SimulatedNode node = Objects.requireNonNullElse(injector.victim(), first());
        if (node.process() != null) {
            script.world.await(SECOND, command::isDone);
            script.sleep(50 * MILLI);
        }
        if (!node.isServing()) {
            node.disk.setFull(false);
            if (hadDiskError()
                    && (injector.hasBrokenCommitLog() || injector.hasBrokenMetadataLog())) {
                node.kill(); // a joining node asks for a restart, as any other does
            }
            startAll();
        }
        operation.beforeWrites(this);
        rows.attempt(ExpectedRows.Round.AFTER_FAULT, node);
        node.disk.setFull(false);
        restartIfNeeded();
    }

    private void startAll() {
        script.nodes().forEach(SimulatedNode::start);
        for (SimulatedNode node : script.nodes()) {
            if (!script.world.await(DEADLINE, node::isServing)) {
                throw new Violation("node does not start", node + " " + node.lastExit());
            }
        }
    }

    private boolean hadDiskError() {
        return injector.victim() != null && fault.isDiskError();
    }

    /// After a disk error, the operator restarts a node once if it has stopped serving clients or a table, or cannot use
    /// its metadata log. Any other node must recover by itself.
    private void restartIfNeeded() {
        SimulatedNode node = injector.victim();
        if (hadDiskError()
                && !hasRestarted
                && (injector.hasBrokenMetadataLog() || !servesEverything(node))) {
            script.scenario.events.add("the operator restarts " + node);
            hasRestarted = true;
            node.kill();
            startAll();
        }
    }

    private boolean servesEverything(SimulatedNode node) {
        return attempt(node, ONE, "SELECT key FROM system.local").isOk()
                && node.isServing()
                && node.node().storage().tables().stream()
                        .map(table -> table.name().table())
                        .toList()
                        .containsAll(TABLES);
    }

    /// Shows whether the recovery has relied on anything that the fault left unsynced.
    private void losePower() {
        script.scenario.events.add("all nodes lose power");
        for (SimulatedNode node : script.nodes()) {
            node.disk.loseAllUnsynced();
            node.losePower();
        }
        startAll();
    }

    /// A replica serves a read at `ONE` itself, without read repair. Only the view and the feed may lag.
    private void checkRows() {
        for (SimulatedNode node : script.nodes()) {
            requireRows("table differs", node, SCAN);
            requireRows("index differs", node, SCAN + " WHERE v >= 0");
            await(
                    "view differs",
                    () -> rows.difference(insist(node, ONE, "SELECT k, v FROM by_v")));
        }
        await(
                "feed copy differs",
                () -> {
                    copy.poll(this);
                    return rows.difference(List.copyOf(copy.values.entrySet()));
                });
    }

    private void requireRows(String kind, SimulatedNode node, String query) {
        String difference = rows.difference(insist(node, ONE, query));
        if (difference != null) {
            throw new Violation(kind, node + " " + difference);
        }
    }

    // ---- for the operations

    /// The node that gets the commands.
    SimulatedNode first() {
        return script.node(0);
    }

    TableSchema table() {
        return script.cluster.state().schema().table(KEYSPACE, "kv");
    }

    /// Whether all nodes have applied the latest metadata.
    boolean hasAgreement() {
        long epoch = script.cluster.state().epoch();
        return script.nodes().stream()
                .allMatch(node -> node.isServing() && node.node().cluster().epoch() == epoch);
    }

    /// After a later schema change, one with an unknown outcome can no longer take effect.
    void decideMetadataChanges() {
        insist(first(), QUORUM, "CREATE TYPE IF NOT EXISTS barrier (v int)");
        await("lost metadata", () -> hasAgreement() ? null : "a node is behind");
    }

    AdminClient.Reply post(String path, Json.Members parameters) {
        return script.scenario.admin.post(first(), path, parameters.put("keyspace", KEYSPACE));
    }

    /// A request that may fail; after a disk error also with a server error.
    Response attempt(SimulatedNode node, ConsistencyLevel level, String text, Object... values) {
        try {
            return script.attempt(node, level, text, values);
        } catch (Violation e) {
            if (!e.kind.equals("server error") || !hadDiskError()) {
                throw e;
            }
            return new Response(
                    List.of(), List.of(), new Response.Failure(null, "", e.getMessage()));
        }
    }

    /// Repeats a request until it succeeds.
    Response insist(SimulatedNode node, ConsistencyLevel level, String text, Object... values) {
        List<Response> responses = new ArrayList<>();
        await(
                "lasting failure",
                () -> {
                    responses.add(attempt(node, level, text, values));
                    return responses.getLast().isOk() ? null : responses.getLast() + " for " + text;
                });
        return responses.getLast();
    }

    /// Repeats a check until it reports no problem.
    void await(String kind, Supplier<@Nullable String> check) {
        long start = script.world.now();
        for (String problem = check.get(); problem != null; problem = check.get()) {
            long waited = script.world.now() - start;
            if (waited > DEADLINE) {
                throw new Violation(kind, problem);
            }
            script.sleep(Math.clamp(waited / 2, 50 * MILLI, 5 * SECOND));
            restartIfNeeded();
        }
    }
}
