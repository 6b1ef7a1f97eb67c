package io.helenus.test.simulation.data.scenario;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.engine.coordinator.ConsistencyLevel.ONE;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.engine.coordinator.ConsistencyLevel.SERIAL;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.commitlog.SyncMode;
import io.helenus.engine.storage.StorageEngine;
import io.helenus.engine.storage.TableStore;
import io.helenus.test.simulation.Simulation;
import io.helenus.test.simulation.data.Answer;
import io.helenus.test.simulation.data.BatchClients;
import io.helenus.test.simulation.data.DataCluster;
import io.helenus.test.simulation.data.DataNode;
import io.helenus.test.simulation.data.Operator;
import io.helenus.test.simulation.data.Query;
import io.helenus.test.simulation.data.QuietReader;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A node that joins simulated ones which have rows.
final class JoiningNodeTest {
    private static final int ROWS = 1_200;
    private static final int REPAIRED_ROWS = 20;

    /// The rows that it lacks are more than a record of its commit log can be.
    @Test
    void aNodeGetsAllRowsOfItsRanges() {
        DataCluster cluster =
                new DataCluster(
                        new Simulation(1, false), SyncMode.PERIODIC, List.of(BatchClients.TABLE));
        QuietReader client = new QuietReader(cluster);
        cluster.nodes.forEach(DataNode::start);
        cluster.await("all nodes see each other", 60, cluster::isWhole);
        for (int k = 0; k < ROWS; k++) {
            Answer _ = client.read(Query.of(ALL, "INSERT INTO halves (k, v) VALUES (?, ?)", k, k));
        }
        DataNode coming = cluster.add();
        coming.follow(cluster.agreed.latest());
        coming.start();
        cluster.await("the node has joined", 60, coming::isServing);
        int own = 0;
        for (int k = 0; k < ROWS; k++) {
            if (cluster.replicas(k).contains(coming)) {
                own++;
                Answer found =
                        client.read(coming, Query.of(ONE, "SELECT v FROM halves WHERE k = ?", k));
                assertThat(found.rows()).as("row %d", k).hasSize(1);
            }
        }
        assertThat(own).isGreaterThan(ROWS / 4);
    }

    /// It fetches no rows before writes have ended that do not know of it.
    @Test
    void whatAReadRepairsIsWrittenToItAsWell() {
        DataCluster cluster =
                new DataCluster(
                        new Simulation(1, false), SyncMode.PERIODIC, List.of(BatchClients.TABLE));
        QuietReader client = new QuietReader(cluster);
        cluster.nodes.forEach(DataNode::start);
        cluster.await("all nodes see each other", 60, cluster::isWhole);
        DataNode writer = cluster.nodes.getFirst();
        cluster.nodes.forEach(node -> requireNonNull(node.process()).keepNoHints());
        for (DataNode other : cluster.nodes) {
            if (other != writer) {
                cluster.network.block(writer.index, other.index);
            }
        }
        List<Integer> written = new ArrayList<>();
        for (int k = 0; k < REPAIRED_ROWS; k++) {
            if (cluster.replicas(k).contains(writer)) {
                client.read(writer, Query.of(ONE, "INSERT INTO halves (k, v) VALUES (?, ?)", k, k));
                written.add(k);
            }
        }
        cluster.network.healAll();
        cluster.await("all nodes see each other", 60, cluster::isWhole);
        DataNode coming = cluster.add();
        coming.follow(cluster.agreed.latest());
        coming.start();
        cluster.await(
                "all nodes see it and know that it comes",
                60,
                () -> cluster.isWhole() && cluster.agreed.isFollowed());
        assertThat(partitions(coming)).isZero();

        for (int k : written) {
            client.read(writer, Query.of(QUORUM, "SELECT v FROM halves WHERE k = ?", k));
        }
        long repaired = partitions(coming);

        cluster.await("the node has joined", 120, coming::isServing);
        long own = written.stream().filter(k -> cluster.replicas(k).contains(coming)).count();
        assertThat(repaired).isEqualTo(own).isPositive();
    }

    private static long partitions(DataNode node) {
        StorageEngine engine = requireNonNull(node.process()).storage().engine();
        return engine.tables().stream()
                .filter(table -> table.name().table().equals("halves"))
                .mapToLong(TableStore::memtablePartitions)
                .sum();
    }

    /// After the removal one of the two remaining nodes has the only copy.
    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aNodeThatJoinsAfterRemovenodeHidesNoQuorumWrite(int current) {
        Operator.Script script = new Operator.Script(1, 3);
        DataNode only = script.node(current);
        DataNode stale = script.node(1 - current);
        DataNode lost = script.node(2);
        script.disableHints();
        script.stop(stale);
        script.insert(only, QUORUM, REPAIRED_ROWS);
        for (int k = REPAIRED_ROWS; k < 2 * REPAIRED_ROWS; k++) {
            script.acceptWithoutCommit(lost, "halves", k);
        }
        script.startAll();

        script.beginRemovenode(lost);
        script.awaitMovement();
        script.beginBootstrap();
        script.awaitMovement();
        script.stop(only);

        assertThat(IntStream.range(0, REPAIRED_ROWS)).allMatch(k -> script.finds(stale, QUORUM, k));
        assertThat(IntStream.range(REPAIRED_ROWS, 2 * REPAIRED_ROWS))
                .allMatch(k -> script.finds(stale, SERIAL, k));
    }

    /// The node gains the same ranges of both keyspaces, from different nodes.
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void itStreamsThePaxosStateOfEveryKeyspace(long seed) {
        Operator.Script script =
                new Operator.Script(
                        seed,
                        5,
                        "CREATE KEYSPACE a WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 2}",
                        "CREATE TABLE a.t (k int PRIMARY KEY, v int)");
        script.beginAlter(1);
        script.awaitMovement();
        script.disableHints();
        int keys = 60;
        for (int k = 0; k < keys; k++) {
            script.acceptWithoutCommit(nonReplica(script.cluster, k), "halves", k);
        }

        DataNode joined = script.beginBootstrap();
        script.awaitMovement();

        assertThat(IntStream.range(0, keys))
                .anyMatch(k -> script.cluster.replicas(k).contains(joined))
                .allMatch(k -> script.finds(joined, SERIAL, k));
    }

    /// The replica that stays need not have been in the quorum that accepted the LWT.
    @Test
    void aLowerReplicationFactorKeepsAcceptedTransactions() {
        Operator.Script script = new Operator.Script(1, 4);
        script.disableHints();
        for (int k = 0; k < REPAIRED_ROWS; k++) {
            script.acceptWithoutCommit(nonReplica(script.cluster, k), "halves", k);
        }

        script.beginAlter(1);
        script.awaitMovement();

        assertThat(IntStream.range(0, REPAIRED_ROWS))
                .allMatch(k -> script.finds(script.node(0), SERIAL, k));
    }

    private static DataNode nonReplica(DataCluster cluster, int key) {
        List<DataNode> replicas = cluster.replicas(key);
        return cluster.nodes.stream()
                .filter(node -> !replicas.contains(node))
                .findFirst()
                .orElseThrow();
    }
}
