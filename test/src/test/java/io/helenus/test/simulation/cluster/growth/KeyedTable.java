package io.helenus.test.simulation.cluster.growth;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;

import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.test.simulation.cluster.Scenario;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.Violation;
import io.helenus.test.simulation.cluster.client.Query;
import io.helenus.test.simulation.cluster.client.Response;
import io.helenus.test.simulation.cluster.model.Access;
import io.helenus.test.simulation.machine.Chance;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// A table whose rows are inserted once and deleted at most once, so that no later write hides a lost one. The keys count from 0.
abstract sealed class KeyedTable permits CqlTable, ItemTable {
    /// With its keyspace.
    final String name;

    /// Whether its factor has always been automatic.
    boolean isAutomatic;

    final Scenario scenario;
    private final List<Access> insertions = new ArrayList<>();
    private final Map<Integer, Access> deletions = new HashMap<>();

    /// The operator has given up the writes and deletions from before this time, with the last replica that had them.
    private long givenUpUntil = -1;

    /// Until the final repair, quorums may miss what was written before this time.
    private long excusedUntil = -1;

    /// Whether a data centre may have had fewer nodes than replicas.
    private boolean hasLackedNodes;

    KeyedTable(Scenario scenario, String name, boolean isAutomatic) {
        this.scenario = scenario;
        this.name = name;
        this.isAutomatic = isAutomatic;
    }

    abstract void create();

    abstract Query insertion(int key, ConsistencyLevel level);

    abstract Query deletion(int key, ConsistencyLevel level);

    /// At `QUORUM`.
    abstract Query lookup(int key);

    abstract Response execute(Query query);

    abstract boolean hasRow(Response lookup);

    /// Repeats the scan until it succeeds.
    abstract Set<Integer> scanAll();

    void giveUpRowsUntil(long time) {
        givenUpUntil = time;
    }

    void excuseQuorumsUntil(long time) {
        excusedUntil = time;
    }

    void mayLackNodes() {
        hasLackedNodes = true;
    }

    void insert(ConsistencyLevel level, Chance chance) {
        insertVia(scenario.cluster.anyNode(chance), level);
    }

    void delete(ConsistencyLevel level, Chance chance) {
        int key = chance.nextInt(insertions.size());
        if (insertions.get(key).isAcknowledged() && !deletions.containsKey(key)) {
            Query query = deletion(key, level);
            deletions.put(key, query.access);
            send(query, chance);
        }
    }

    void read(Chance chance) {
        read(chance.nextInt(insertions.size()), chance);
    }

    void read(int key, Chance chance) {
        Query query = lookup(key);
        Response response = send(query, chance);
        if (response.isOk()) {
            check(key, query.access, hasRow(response));
        }
    }

    void insertVia(SimulatedNode coordinator, ConsistencyLevel level) {
        Query query = insertion(insertions.size(), level);
        insertions.add(query.access);
        send(query, coordinator);
    }

    private Response send(Query query, Chance chance) {
        return send(query, scenario.cluster.anyNode(chance));
    }

    private Response send(Query query, SimulatedNode coordinator) {
        Response response = execute(query.via(coordinator));
        boolean hasReplicas = isAutomatic || !hasLackedNodes;
        if (!response.isOk() && hasReplicas && scenario.health.wasUndisturbed(query.access, true)) {
            throw new Violation("unavailable", response + " for " + query.access);
        }
        return response;
    }

    /// Call it after a repair.
    void verify() {
        Access read = Access.during(scenario.world.now(), Long.MAX_VALUE, ALL, "the final read");
        Set<Integer> keys = scanAll();
        for (int key = 0; key < insertions.size(); key++) {
            check(key, read, keys.contains(key));
        }
    }

    private void check(int key, Access read, boolean isFound) {
        Access insertion = insertions.get(key);
        Access deletion = deletions.get(key);
        if (isFound && insertion.isRefused()) {
            throw violation("forbidden value", key, read, insertion);
        }
        if (isFound
                && deletion != null
                && deletion.begin() > givenUpUntil
                && mustSee(read, deletion)) {
            throw violation("deleted data returns", key, read, deletion);
        }
        boolean mayBeDeleted = deletion != null && !deletion.isRefused();
        if (!isFound
                && !mayBeDeleted
                && insertion.begin() > givenUpUntil
                && mustSee(read, insertion)) {
            throw violation("lost write", key, read, insertion);
        }
    }

    /// A write at `ONE` may be lost with a node. One at `QUORUM` has two copies, or the node's removal must be refused.
    private boolean mustSee(Access read, Access write) {
        if (!write.isAcknowledged() || write.end() >= read.begin()) {
            return false;
        }
        return write.level == QUORUM
                ? read.level == ALL || write.begin() > excusedUntil
                : read.level == ALL && scenario.losses.nodesSince(write.begin()) == 0;
    }

    private Violation violation(String kind, int key, Access read, Access write) {
        return new Violation(
                kind, "row %d of %s in %s%n    despite %s".formatted(key, name, read, write));
    }

    @Override
    public String toString() {
        return name;
    }
}
