package io.helenus.test.simulation.cluster.serial;

import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.test.history.Operation.Outcome;
import io.helenus.test.simulation.cluster.Scenario;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.client.Response;
import io.helenus.test.simulation.cluster.model.Observation;
import io.helenus.test.simulation.machine.Chance;
import java.util.List;

/// Conditional writes and serial reads, which must be linearizable whatever the level of their commits.
public final class LwtWorkload extends ListWorkload {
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
        return statements.read(ConsistencyLevel.SERIAL, List.of(row));
    }

    private Response route(Call call, Chance chance) {
        return runLwt(call, scenario.cluster.anyNode(chance), chance);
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
        verifyLwts(observation);
    }
}
