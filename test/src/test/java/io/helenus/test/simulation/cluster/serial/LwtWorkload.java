package io.helenus.test.simulation.cluster.serial;

import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.test.history.Operation.Outcome;
import io.helenus.test.simulation.cluster.Scenario;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.client.Response;
import io.helenus.test.simulation.cluster.model.Observation;
import io.helenus.test.simulation.machine.Chance;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Conditional writes and serial reads, which must be linearizable whatever the level of their commits.
public final class LwtWorkload extends ListWorkload {
    private static final String LOCAL_DATACENTER = "dc1";

    public LwtWorkload(Scenario scenario) {
        super(scenario, "lwt", 0.25);
    }

    @Override
    void request(Chance chance) {
        ListRow row = anyRow(main, chance);
        ConsistencyLevel commit = chance.happens(0.15) ? ConsistencyLevel.ANY : level(chance);
        Call call =
                switch (chance.nextInt(10)) {
                    case 0, 1, 2 -> read(row);
                    case 3 -> statements.serialAppend(commit, List.of(row));
                    case 4 ->
                            statements.serialAppend(
                                    commit, List.of(row, new ListRow(main, row.p(), row.c() + 1)));
                    default -> statements.compareAndAppend(commit, row);
                };
        route(call, chance);
    }

    @Override
    public void revisit(Chance chance, SimulatedNode coordinator, int round) {
        route(
                statements.serialAppend(ConsistencyLevel.QUORUM, List.of(longLivedRow(chance))),
                chance);
    }

    private Call read(ListRow row) {
        return statements.read(serialLevel(row), List.of(row));
    }

    /// Odd partitions belong to one data centre, if that keeps three replicas throughout.
    private ConsistencyLevel serialLevel(ListRow row) {
        boolean isLocal =
                row.p() % 2 == 1
                        && scenario.cluster.replications.getFirst().get(LOCAL_DATACENTER) == 3
                        && Stream.of(
                                        "replication",
                                        "retire-data-centre",
                                        "decommission",
                                        "remove",
                                        "dead-node")
                                .noneMatch(scenario.plan::has);
        return isLocal ? ConsistencyLevel.LOCAL_SERIAL : ConsistencyLevel.SERIAL;
    }

    private Response route(Call call, Chance chance) {
        call.serialLevel = serialLevel(call.rows.getFirst());
        SimulatedNode node = scenario.cluster.anyNode(chance);
        if (call.serialLevel.isLocal() && !node.datacenter.equals(LOCAL_DATACENTER)) {
            node =
                    chance.pick(
                            scenario.cluster.nodes().stream()
                                    .filter(each ->
                                            each.datacenter.equals(LOCAL_DATACENTER)
                                                    && each.hostId() != null)
                                    .toList());
        }
        return run(call, node, chance);
    }

    @Override
    Outcome outcomeOfFailedCommit() {
        return Outcome.COMMITTED;
    }

    /// Reads before repair can hide what a quorum lacks. This also finishes the last proposals.
    @Override
    public void settle() {
        lists.writtenRows().forEach(row -> insist(chance -> route(read(row), chance)));
        lists.checkSerializable(scenario);
    }

    @Override
    public void verify(Observation observation) {
        Map<ListRow, Version> content = main.decode(rowsOf(observation));
        lists.checkValues(observation.asOf(), content);
        lists.checkComplete(observation.asOf(), main, content, _ -> true);
        // Until replicas have converged, one may have a single row of a batch from read repair.
        if (observation.level() != ConsistencyLevel.ONE
                || observation.asOf().end() != Long.MAX_VALUE) {
            lists.checkWhole(observation.asOf(), List.of(main), content);
        }
    }
}
