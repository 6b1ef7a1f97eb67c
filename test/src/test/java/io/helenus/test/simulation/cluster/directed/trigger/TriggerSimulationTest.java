package io.helenus.test.simulation.cluster.directed.trigger;

import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.test.simulation.machine.World.MILLI;
import static io.helenus.test.simulation.machine.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.client.Query;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import io.helenus.test.simulation.cluster.directed.trigger.SimulatedHandler.Health;
import io.helenus.test.simulation.machine.Host;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// `-Dhelenus.trigger.seeds=N` runs more seeds.
@Tag("ci")
@ExtendWith(Directed.class)
@SuppressWarnings("NullAway.Init")
final class TriggerSimulationTest {
    private static final int ROWS = 8;
    private static final int LEASE_SECONDS = 10;

    private enum Fault {
        HANDLER_OUTAGE,
        HANDLER_CRASHES,
        HANDLER_UNREACHABLE,
        INSTANCE_KILLED,
        INSTANCE_TERMINATED,
        INSTANCE_PAUSED,
        INSTANCE_CUT_OFF,
        NODE_KILLED,
        NODE_CUT_OFF,
        TRUNCATE
    }

    private final DeliveryChecker checker = new DeliveryChecker(ROWS);
    private final List<TriggerHost> instances = new ArrayList<>();
    private Script script;
    private SimulatedHandler handler;
    private List<String> arguments;
    private int statements;

    static IntStream seeds() {
        return IntStream.range(0, Integer.getInteger("helenus.trigger.seeds", 1));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void skipsNothingAndKeepsEachRowsOrder(int seed, Script given) {
        start(given, 3, 2 + given.chance.nextInt(2), 86_400);
        handler.failureProbability = 0.1;
        List<Fault> faults = new ArrayList<>(List.of(Fault.values()));
        Collections.shuffle(faults, script.chance);
        for (Fault fault : faults) {
            inject(fault);
            write(script.chance.nextInt(8));
            checker.checkOrder();
        }
        catchUp();
        checker.checkOrder();
        checker.checkFinalState();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aRedriveBesideInstancesLeavesTheNewestState(int seed, Script given) {
        start(given, 1, 1, 86_400, "--max-attempts=2");
        handler.health = Health.FAILING;
        write(10);
        handler.health = Health.UP;
        write(10);
        assertThatThrownBy(checker::checkOrder).hasMessageContaining("skips a change");

        TriggerHost operator = new TriggerHost(script, 9, handler, arguments);
        operator.redrive();
        while (operator.isRunning()) {
            write(1);
        }
        catchUp();
        if (!operator.failure().isEmpty()) {
            assertThat(operator.failure()).contains("may have an older state");
            redrive(operator);
            assertThat(operator.failure()).isEmpty();
        }
        checker.checkFinalState();
        assertThat(deadLetters()).isEmpty();
    }

    @Test
    void aRecordIsRetriedUntilItExpiresAndThenEndsTheTrigger(Script given) {
        start(given, 1, 1, 200);
        handler.health = Health.FAILING;
        write(1);
        script.sleep(180 * SECOND);
        TriggerHost instance = instances.getFirst();
        assertThat(instance.isRunning()).isTrue();
        script.await("the instance exits", 90, () -> !instance.isRunning());
        assertThat(instance.failure()).contains("position has expired");
        assertThat(deadLetters()).isEmpty();
    }

    @Test
    void aDeadLetterWhoseChangeHasExpiredIsNotSent(Script given) {
        start(given, 1, 1, 30, "--max-attempts=1");
        handler.health = Health.FAILING;
        write(1);
        script.await("a dead letter", 30, () -> !deadLetters().isEmpty());
        script.sleep(40 * SECOND);
        handler.health = Health.UP;
        int letters = deadLetters().size();
        TriggerHost operator = new TriggerHost(script, 9, handler, arguments);
        redrive(operator);
        assertThat(operator.failure()).contains("not sent and remain: " + letters);
        assertThat(deadLetters()).hasSize(letters);
    }

    private void start(Script given, int nodes, int instanceCount, int ttl, String... options) {
        script = given;
        script.start(
                nodes,
                "CREATE TABLE orders (k int PRIMARY KEY, v int) WITH cdc = {'enabled': true, 'ttl': %s}"
                        .formatted(ttl));
        handler = new SimulatedHandler(script, checker);
        arguments =
                new ArrayList<>(
                        List.of(
                                "ks.orders",
                                "--name=copy",
                                "--state-keyspace=ks",
                                "--poll-interval=700"));
        arguments.add("--lease=" + LEASE_SECONDS);
        arguments.add("--shards=" + script.chance.nextInt(2, 5));
        arguments.add("--batch-size=" + script.chance.oneOf(1, 3, 100));
        arguments.addAll(List.of(options));
        for (int i = 0; i < instanceCount; i++) {
            instances.add(new TriggerHost(script, i, handler, arguments));
        }
        IntStream.range(0, ROWS).forEach(this::writeRow);
        restartInstances();
        script.await("the first rows are delivered", 120, checker::hasProcessedAll);
    }

    /// As a supervisor would. Only a failed request to the cluster may end an instance.
    private void restartInstances() {
        for (TriggerHost instance : instances) {
            if (!instance.isRunning()) {
                assertThat(instance.failure())
                        .doesNotContain("CommandFailure", "InvalidQueryException");
                instance.deliver();
            }
        }
    }

    private void inject(Fault fault) {
        script.scenario.events.add("fault: " + fault);
        TriggerHost instance = script.chance.pick(instances);
        SimulatedNode node = script.chance.pick(script.nodes());
        int seconds = script.chance.nextInt(LEASE_SECONDS / 2, 2 * LEASE_SECONDS);
        switch (fault) {
            case HANDLER_OUTAGE -> writeDuring(Health.FAILING, seconds);
            case HANDLER_CRASHES -> writeDuring(Health.CRASHING, seconds);
            case HANDLER_UNREACHABLE -> writeDuring(Health.UNREACHABLE, seconds);
            case INSTANCE_KILLED -> {
                instance.kill();
                write(seconds);
            }
            case INSTANCE_TERMINATED -> {
                instance.terminate();
                write(seconds);
            }
            case INSTANCE_PAUSED -> {
                instance.pause(2 * LEASE_SECONDS * SECOND);
                write(2 * LEASE_SECONDS);
            }
            case INSTANCE_CUT_OFF -> {
                BiPredicate<Host, Host> cut =
                        (from, to) -> from.equals(instance.host) || to.equals(instance.host);
                script.world.network.partitions.add(cut);
                write(2 * LEASE_SECONDS);
                script.world.network.partitions.remove(cut);
            }
            case NODE_KILLED -> {
                node.kill();
                write(seconds);
                script.startAll();
            }
            case NODE_CUT_OFF -> {
                try (var _ = script.faults.isolate(node)) {
                    write(seconds);
                }
                script.awaitAllUp();
            }
            case TRUNCATE -> {
                checker.truncating(++statements);
                script.execute(QUORUM, "TRUNCATE orders");
            }
        }
        restartInstances();
    }

    private void writeDuring(Health health, int seconds) {
        handler.health = health;
        write(seconds);
        handler.health = Health.UP;
    }

    private void write(int seconds) {
        for (long end = script.world.now() + seconds * SECOND; script.world.now() < end; ) {
            writeRow(script.chance.nextInt(ROWS));
            script.sleep(script.chance.spread(20 * MILLI, 2 * SECOND));
        }
    }

    private void writeRow(int key) {
        int number = ++statements;
        if (script.attempt(
                        new Query(QUORUM, "INSERT INTO orders (k, v) VALUES (?, ?)", key, number))
                .isOk()) {
            checker.written(key, number);
        }
    }

    /// Waits until the stored checkpoints have passed the last write.
    private void catchUp() {
        handler.failureProbability = 0;
        long micros = script.node(0).host.wallTime().plusSeconds(1).toEpochMilli() * 1000;
        script.await(
                "the trigger catches up",
                600,
                () -> {
                    restartInstances();
                    return (Long)
                                    script.execute(QUORUM, "SELECT min(micros) FROM trigger_shards")
                                            .getFirst()
                                            .getFirst()
                            > micros;
                });
    }

    private void redrive(TriggerHost operator) {
        operator.redrive();
        script.await("the redrive ends", 300, () -> !operator.isRunning());
    }

    private List<List<Object>> deadLetters() {
        return script.execute(QUORUM, "SELECT id FROM trigger_dead_letters");
    }
}
