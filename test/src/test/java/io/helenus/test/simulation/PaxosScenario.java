package io.helenus.test.simulation;

import io.helenus.engine.replication.paxos.PaxosRules;
import io.helenus.test.crash.Register;
import java.util.ArrayList;
import java.util.List;

/// Some clients change one partition at the same time, while replicas crash and messages are lost. In the end one order
/// has to explain all that they were told.
final class PaxosScenario {
    private static final int FIRST = 1;
    private static final long LENGTH_NANOS_MAX = 60 * Simulation.SECOND;

    private final Simulation simulation;
    private final List<PaxosReplica> replicas = new ArrayList<>();
    private final List<PaxosClient> clients = new ArrayList<>();
    private final Register register = new Register(FIRST);
    private int lastValue = FIRST;

    PaxosScenario(long seed, PaxosBug bug, boolean keepsLines) {
        simulation = new Simulation(seed, keepsLines);
        PaxosRules rules = bug.rules();
        int count = simulation.happens(0.8) ? 3 : 5;
        double crashRate = simulation.happens(0.5) ? 0 : 0.2;
        for (int i = 0; i < count; i++) {
            replicas.add(new PaxosReplica(simulation, rules, FIRST, crashRate));
        }
        int quorum = count / 2 + (bug.isMinorityEnough() ? 0 : 1);
        double lossRate = simulation.happens(0.3) ? 0 : simulation.random.nextDouble() / 4;
        int clientCount = 1 + simulation.random.nextInt(4);
        for (int i = 0; i <= clientCount; i++) {
            clients.add(
                    new PaxosClient(
                            simulation,
                            bug,
                            replicas,
                            quorum,
                            register,
                            () -> ++lastValue,
                            i == clientCount ? 0 : 2 + simulation.random.nextInt(6),
                            i == clientCount ? 0 : lossRate));
        }
    }

    /// @return changes that clients were told of
    int run() {
        clients.forEach(PaxosClient::start);
        if (simulation.happens(0.2)) { // the power is gone
            simulation.after(
                    simulation.between(0, 200 * Simulation.MILLI),
                    () -> replicas.forEach(replica -> replica.crash(10 * Simulation.MILLI)));
        }
        int crashes = simulation.random.nextInt(6);
        for (int i = 0; i < crashes; i++) {
            PaxosReplica replica = replicas.get(simulation.random.nextInt(replicas.size()));
            simulation.after(
                    simulation.between(0, 300 * Simulation.MILLI),
                    () -> replica.crash(simulation.between(1, 100 * Simulation.MILLI)));
        }
        while (!clients.stream().allMatch(PaxosClient::isDone)
                && simulation.nowNanos() < LENGTH_NANOS_MAX) {
            simulation.runFor(Simulation.SECOND);
        }
        simulation.runFor(Simulation.SECOND);
        PaxosClient last = clients.getLast();
        last.readLast();
        simulation.runFor(4 * Simulation.SECOND);
        String wrong = register.wrong(last.known());
        if (wrong != null) {
            throw simulation.failure(wrong);
        }
        return register.changes();
    }

    String trace() {
        return simulation.lastLines();
    }
}
