package io.helenus.test.simulation.cluster.directed.items;

import static io.helenus.test.simulation.machine.World.MILLI;
import static io.helenus.test.simulation.machine.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import io.helenus.test.simulation.cluster.directed.StepCrashes;
import io.helenus.test.simulation.cluster.model.Residency;
import io.helenus.test.simulation.cluster.site.RegionItems;
import io.helenus.test.simulation.machine.Chance;
import io.helenus.test.simulation.machine.network.MessageFilter;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Kills a node at every step of adding a region to a table, and of removing it, while both regions write. A step is the request,
/// an entry of the metadata log, or the start of streaming.
@ExtendWith(Directed.class)
final class RegionChangeCrashTest {
    private static final String TABLE = "items";
    private static final List<String> TABLES = List.of(TABLE);

    enum Victim {
        /// It also receives the request.
        DRIVER,
        /// Another node of the region that stays.
        STAYING,
        /// A node of the region that is added and removed.
        CHANGING
    }

    private Script script;
    private RegionItems items;
    private String home;
    private String other;
    private SimulatedNode driver;

    @Tag("extended")
    @Test
    void aChangeSurvivesTheDeathOfItsDriver(Script script) {
        killAtEveryStep(Victim.DRIVER, script);
    }

    @ParameterizedTest
    @EnumSource(names = {"STAYING", "CHANGING"})
    @Tag("extended")
    void aChangeSurvivesTheDeathOfASourceOrATarget(Victim victim, Script script) {
        killAtEveryStep(victim, script);
    }

    /// The steps are those of streaming and of the erasure.
    @Test
    @Tag("extended")
    void aChangeSurvivesTheDeathOfItsTargetAtEachFileChange(Script script) {
        Markers markers = new Markers(script);
        GlobalItems table = GlobalItems.start(script, Map.of("dc1", 2, "dc2", 1));
        StreamConsumer consumer = new StreamConsumer(table, "dc1");
        StepCrashes crashes = new StepCrashes(script, table.nodes("dc2").getFirst());
        Map<String, String> expected = new TreeMap<>(Map.of("east/x", markers.of("east")));
        table.put("dc1", "east/x", markers.of("east"));
        script.postAll("/v1/flush");

        Set<String> points = crashes.atEachFileChange(table::makeGlobal);
        assertThat(points).anyMatch(point -> point.matches("CREATE .*/items.*"));
        script.startAll();
        assertThat(table.scan("dc2")).isEqualTo(expected);
        assertThat(table.scan("dc2", "'IndexName':'global'")).isEqualTo(expected);

        try (var _ = table.cut()) {
            table.put("dc2", "west/x", markers.of("west"));
            expected.put("west/x", markers.of("west"));
        }
        points =
                crashes.atEachFileChange(() -> {
                    table.update("'ReplicaUpdates':[{'Delete':{'RegionName':'dc2'}}]");
                    // After each restart, the erasure waits 10 s.
                    for (int i = 0; i < 100 && !markers.storedIn("dc2").isEmpty(); i++) {
                        script.sleep(10 * SECOND);
                    }
                });
        assertThat(markers.storedIn("dc2")).as("after crashes at %s", points).isEmpty();
        assertThat(points).anyMatch(point -> point.matches("DELETE .*/items.*"));
        assertThat(table.scan("dc1")).isEqualTo(expected);
        consumer.poll();
        assertThat(consumer.copy()).isEqualTo(expected);
    }

    private void killAtEveryStep(Victim victim, Script script) {
        this.script = script;
        Items.useScriptKeyspace(script);
        script.start(Map.of("dc1", 3, "dc2", 3));
        driver = Collections.min(script.nodes(), Comparator.comparing(SimulatedNode::hostId));
        home = driver.datacenter;
        other = home.equals("dc1") ? "dc2" : "dc1";
        SimulatedNode killed =
                switch (victim) {
                    case DRIVER -> driver;
                    case STAYING -> anotherNodeIn(home);
                    case CHANGING -> anotherNodeIn(other);
                };
        items = new RegionItems(script.scenario);
        items.create(TABLE, home);
        script.define();

        int kills = 0;
        for (int step = 0, before = -1; kills > before; step++) {
            before = kills;
            kills += change("Create", killed, step);
            assertComplete(home, other);
            kills += change("Delete", killed, step);
            assertComplete(home);
        }

        assertThat(kills).as("the steps of both changes").isGreaterThan(10);
        assertThat(items.acknowledged()).anyMatch(write -> write.region().equals(other));
        script.await(
                "the removed replica's rows are gone",
                120,
                () ->
                        script.nodes().stream()
                                .allMatch(node -> Residency.foreignRows(node) == null));
    }

    private SimulatedNode anotherNodeIn(String region) {
        return script.nodes().stream()
                .filter(node -> node.datacenter.equals(region) && !node.equals(driver))
                .findFirst()
                .orElseThrow();
    }

    /// Returns 1 if the change has the step, and 0 if it ends before.
    private int change(String action, SimulatedNode victim, int step) {
        AtomicBoolean isOver = new AtomicBoolean();
        List<CompletableFuture<?>> clients = List.of(write(home, isOver), write(other, isOver));
        AtomicInteger streams = new AtomicInteger();
        long epoch = script.cluster.state().epoch();
        boolean isKilled;
        try (var _ =
                script.faults.filter(frame -> {
                    if (frame.isResponseTo(Verb.FETCH_KEYSPACE)) {
                        streams.set(1);
                    }
                    return MessageFilter.DELIVER;
                })) {
            var request =
                    script.fork(() ->
                            new Items(script, driver)
                                    .send(RegionItems.replicaUpdate(TABLE, action, other)));
            script.sleep(MILLI / 10);
            script.awaitMoment(
                    "step " + step,
                    () ->
                            script.cluster.state().epoch() - epoch + streams.get() >= step
                                    || request.isDone() && isSettled());
            isKilled = script.cluster.state().epoch() - epoch + streams.get() >= step;
            if (isKilled) {
                victim.kill();
                script.sleep(SECOND);
                script.startAll();
            }
            var _ = request.join();
        }

        items.updateReplica(TABLE, home, action, other);
        isOver.set(true);
        clients.forEach(CompletableFuture::join);
        script.define();
        return isKilled ? 1 : 0;
    }

    private boolean isSettled() {
        ClusterState state = script.cluster.state();
        return state.relocations().isEmpty()
                && !state.schema().table("ks", TABLE).options().dynamodb().isChangingRegions();
    }

    private CompletableFuture<?> write(String region, AtomicBoolean isOver) {
        Chance chance = script.chance.split();
        return script.fork(() -> {
            while (!isOver.get()) {
                var _ = items.write(region, TABLES, chance);
                script.sleep(chance.nextLong(3 * SECOND));
            }
            return true;
        });
    }

    private void assertComplete(String... regions) {
        for (String region : regions) {
            var _ =
                    script.world.await(
                            60 * SECOND, () -> items.fault(region, TABLES, false) == null);
            assertThat(items.fault(region, TABLES, false)).isNull();
        }
    }
}
