package io.helenus.test.simulation.data;

import static io.helenus.test.simulation.Simulation.SECOND;

import io.helenus.commitlog.SyncMode;
import io.helenus.engine.maintenance.repair.RepairSettings;
import io.helenus.test.simulation.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.jspecify.annotations.Nullable;

/// What clients and fate do to some nodes, and the quiet end.
final class DataScenario {
    private static final long LENGTH_NANOS = 16 * SECOND;
    private static final long TIMEOUT_NANOS_MAX = 2 * SECOND;
    private static final int KINDS = 4; // of clients; a bit for each
    private static final int ROWS_ONLY = 0b0001;
    private static final int REGISTERS_ONLY = 0b0010;
    private static final int CLIENTS = 4;

    /// Until all have heard of the last restart: who does counts the node as down for a moment.
    private static final long RUMOUR_NANOS = 5 * SECOND;

    /// Some things happen only with every so many seeds: then the others have the scenarios that they had before.
    private static final int KINDS_OF_SEEDS = 8;

    private static final int RELOCATING = 0;
    private static final int REPAIRING = 2;
    private static final int DIFFERENT = 4;

    private static final int START_SECONDS_MAX = 60;
    private static final int END_SECONDS_MAX = 60;
    private static final int HINTS_SECONDS_MAX = 300;
    private static final int MOVES_SECONDS_MAX = 120;

    private final Simulation simulation;
    private final DataCluster cluster;
    private final List<Clients> clients;
    private final boolean areReplicasDifferent;
    private final Faults faults;
    private final @Nullable ClusterOperator operator; // null if all nodes stay
    private final @Nullable ReplicationChanges
            changes; // null if the keyspace keeps its replication
    private final QuietReader reader;

    /// @param isTold whether its text is kept
    DataScenario(long seed, boolean isTold) {
        this(seed, isTold, false);
    }

    /// A scenario whose nodes have one token each, and are replaced and moved. Those with corrupt files have no
    /// operator.
    static DataScenario withAbortingOperator(long seed, boolean isTold) {
        return new DataScenario(seed, isTold, true);
    }

    private DataScenario(long seed, boolean isTold, boolean aborts) {
        simulation = new Simulation(seed, isTold);
        areReplicasDifferent = seed % KINDS_OF_SEEDS == DIFFERENT;
        int some =
                simulation.happens(0.25)
                        ? REGISTERS_ONLY
                        : 1 + simulation.random.nextInt((1 << KINDS) - 1);
        int kinds = areReplicasDifferent ? ROWS_ONLY : some;
        SyncMode[] modes = SyncMode.values();
        cluster =
                new DataCluster(
                        simulation,
                        kinds == REGISTERS_ONLY
                                ? SyncMode.PERIODIC // which still forces what they need
                                : modes[simulation.random.nextInt(modes.length)],
                        List.of(
                                RowClients.TABLE,
                                RegisterClients.TABLE,
                                CounterClients.TABLE,
                                BatchClients.TABLE),
                        true,
                        aborts ? 1 : DataCluster.TOKENS);
        if (seed % KINDS_OF_SEEDS == REPAIRING) {
            cluster.enableRepair(new RepairSettings(true, 0, Duration.ofSeconds(5), 0));
        }
        clients = clients(cluster, kinds, areReplicasDifferent);
        faults = new Faults(cluster, forcesAll(clients), areReplicasDifferent);
        operator =
                cluster.hasOneReplica()
                                || !faults.damageFiles() && (aborts || simulation.happens(0.25))
                        ? aborts ? new AbortingOperator(cluster) : new Operator(cluster)
                        : null;
        changes =
                seed % KINDS_OF_SEEDS == RELOCATING && !faults.damageFiles() && !aborts
                        ? new ReplicationChanges(cluster, operator)
                        : null;
        reader = new QuietReader(cluster);
    }

    /// Not all kinds in all scenarios: so there are more of each.
    private static List<Clients> clients(
            DataCluster cluster, int kinds, boolean areReplicasDifferent) {
        List<Clients> all =
                List.of(
                        new RowClients(cluster, areReplicasDifferent),
                        new RegisterClients(cluster),
                        new CounterClients(cluster),
                        new BatchClients(cluster));
        List<Clients> some = new ArrayList<>();
        for (int i = 0; i < KINDS; i++) {
            if ((kinds >> i & 1) != 0) {
                some.add(all.get(i));
            }
        }
        return some;
    }

    /// On a thread of its own, which takes with it what nodes keep for their event loops.
    ///
    /// @return a hash of all that has happened
    long run() {
        FutureTask<Long> scenario = new FutureTask<>(this::tell);
        new Thread(scenario, "scenario").start();
        try {
            return scenario.get();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        } catch (ExecutionException e) {
            switch (e.getCause()) {
                case Error failure -> throw failure;
                case RuntimeException mistake -> throw mistake;
                case null, default -> throw new IllegalStateException(e);
            }
        }
    }

    private long tell() {
        cluster.nodes.forEach(DataNode::start);
        cluster.await("all nodes see each other", START_SECONDS_MAX, cluster::isWhole);
        clients.forEach(each -> each.prepare(reader));
        let(LENGTH_NANOS / 2);
        if (simulation.happens(0.2) && clients.getFirst() instanceof RowClients rows) {
            rows.truncate(reader);
        }
        let(LENGTH_NANOS / 2);
        faults.giveUpDamaged();
        clients.forEach(each -> each.settle(reader));
        cluster.await("hints are delivered", HINTS_SECONDS_MAX, this::hasNoHints);
        for (Clients each : clients) {
            if (operator == null && changes == null && faults.spareHints(each)) {
                each.requireEqualReplicas(reader, "after hints");
            }
        }
        clients.forEach(each -> each.checkEnd(reader));
        clients.forEach(each -> each.requireEqualReplicas(reader, "after reads of all"));
        return simulation.traceHash();
    }

    /// Lets clients and fate do what they want, until all is quiet again but for hints.
    private void let(long nanos) {
        clients.forEach(each -> each.begin(Math.ceilDiv(CLIENTS, clients.size())));
        faults.begin();
        if (operator != null) {
            operator.begin();
        }
        if (changes != null) {
            changes.begin();
        }
        simulation.runFor(nanos);
        clients.forEach(Clients::stop);
        faults.end();
        cluster.await(
                "clients have their answers",
                END_SECONDS_MAX,
                () -> clients.stream().allMatch(Clients::areIdle));
        if (operator != null) {
            operator.stop();
            cluster.await("nodes have come and gone", MOVES_SECONDS_MAX, operator::isIdle);
        }
        if (changes != null) {
            changes.stop();
            cluster.await("rows are where they belong", MOVES_SECONDS_MAX, changes::areDone);
        }
        simulation.runFor(RUMOUR_NANOS);
        cluster.await("all nodes see each other", START_SECONDS_MAX, cluster::isWhole);
        cluster.await("all have the schema", START_SECONDS_MAX, cluster.schema::isFollowed);
        simulation.runFor(TIMEOUT_NANOS_MAX); // then what a replica did not take is a hint
    }

    private boolean hasNoHints() {
        for (DataNode node : cluster.nodes) {
            NodeProcess process = node.process();
            if (process == null || !process.hasNoHints()) {
                return false;
            }
        }
        return true;
    }

    /// Whether nodes crash all the time under conditional writes, and nothing else happens.
    boolean isOfCrashes() {
        return forcesAll(clients) && faults.areCrashes();
    }

    /// Whether replicas miss many writes.
    boolean hasDifferentReplicas() {
        return areReplicasDifferent;
    }

    /// Whether the keyspace is replicated in other ways.
    boolean isOfRelocations() {
        return changes != null;
    }

    /// Whether nodes come and go.
    boolean isOfMoves() {
        return operator != null;
    }

    /// Whether clients only do what is forced in any case.
    private static boolean forcesAll(List<Clients> clients) {
        return clients.stream().allMatch(RegisterClients.class::isInstance);
    }

    int requests() {
        return clients.stream().mapToInt(Clients::requests).sum();
    }

    String lastLines() {
        return simulation.lastLines();
    }

    String told() {
        return String.join("\n", simulation.lines());
    }
}
