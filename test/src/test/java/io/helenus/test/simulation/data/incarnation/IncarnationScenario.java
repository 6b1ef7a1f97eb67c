package io.helenus.test.simulation.data.incarnation;

import static io.helenus.test.simulation.Simulation.SECOND;

import io.helenus.commitlog.SyncMode;
import io.helenus.test.simulation.Simulation;
import io.helenus.test.simulation.data.Clients;
import io.helenus.test.simulation.data.DataCluster;
import io.helenus.test.simulation.data.DataNode;
import io.helenus.test.simulation.data.Faults;
import io.helenus.test.simulation.data.QuietReader;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;

/// Runs [IncarnationClients] on tables of every kind under faults, and checks them after hint and batchlog replay.
public final class IncarnationScenario implements LongConsumer {
    private static final long LENGTH_NANOS = 12 * SECOND;
    private static final long REPLAY_NANOS = 15 * SECOND;

    @Override
    public void accept(long seed) {
        Simulation simulation = new Simulation(seed, true);
        List<String> schema = new ArrayList<>();
        IncarnationClients.TABLES.forEach(table -> schema.add(table.definition()));
        schema.add(IncarnationClients.VIEW);
        DataCluster cluster = new DataCluster(simulation, SyncMode.GROUP, schema);
        List<IncarnationClients> clients =
                IncarnationClients.TABLES.stream()
                        .map(table -> new IncarnationClients(cluster, table))
                        .toList();
        Faults faults = new Faults(cluster, true, simulation.happens(0.3));
        cluster.nodes.forEach(DataNode::start);
        cluster.await("all nodes see each other", 60, cluster::isWhole);

        clients.forEach(each -> each.begin(2));
        faults.begin();
        simulation.runFor(LENGTH_NANOS);
        clients.forEach(Clients::stop);
        faults.end();
        cluster.await(
                "clients have their responses",
                60,
                () -> clients.stream().allMatch(Clients::areIdle));
        simulation.runFor(REPLAY_NANOS);
        cluster.await("all nodes see each other", 60, cluster::isWhole);

        QuietReader reader = new QuietReader(cluster);
        clients.forEach(each -> each.checkEnd(reader));
    }
}
