package io.helenus.test.simulation.data.incarnation;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.engine.coordinator.ConsistencyLevel.SERIAL;

import io.helenus.engine.error.CqlException;
import io.helenus.test.simulation.data.Answer;
import io.helenus.test.simulation.data.Clients;
import io.helenus.test.simulation.data.DataCluster;
import io.helenus.test.simulation.data.Query;
import io.helenus.test.simulation.data.QuietReader;
import io.helenus.test.simulation.data.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/// Clients that write each key of one table once, and now and then end the table's incarnation. A write that had its
/// response before that must be gone, and one that began after it must stay.
final class IncarnationClients extends Clients {
    private static final double ENDINGS = 0.04;
    private static final int OTHER_KEY = 1_000_000;

    /// @param write a statement with the table's key as `%1$d`, and another key as `%2$d`
    record Table(String name, String definition, String write, boolean usesPaxos) {}

    private static final class Write {
        boolean hasEnded;
        boolean mustStay;
        boolean mustBeGone;
    }

    static final String VIEW =
            "CREATE MATERIALIZED VIEW by_v AS SELECT * FROM plain WHERE k IS NOT NULL AND v IS NOT NULL PRIMARY KEY (v, k)";

    static final List<Table> TABLES =
            List.of(
                    new Table(
                            "plain",
                            "CREATE TABLE plain (k int PRIMARY KEY, v int)",
                            "INSERT INTO plain (k, v) VALUES (%1$d, %2$d) USING TIMESTAMP 9000000000000000",
                            false),
                    new Table(
                            "batched",
                            "CREATE TABLE batched (k int PRIMARY KEY)",
                            "BEGIN BATCH INSERT INTO batched (k) VALUES (%1$d) INSERT INTO batched (k) VALUES (%2$d) APPLY BATCH",
                            false),
                    new Table(
                            "counts",
                            "CREATE TABLE counts (k int PRIMARY KEY, n counter)",
                            "UPDATE counts SET n = n + 1 WHERE k = %1$d",
                            false),
                    new Table(
                            "conditional",
                            "CREATE TABLE conditional (k int PRIMARY KEY)",
                            "INSERT INTO conditional (k) VALUES (%1$d) IF NOT EXISTS",
                            true),
                    new Table(
                            "ledger",
                            "CREATE TABLE ledger (k int PRIMARY KEY) WITH transactional_mode = 'full'",
                            "BEGIN TRANSACTION INSERT INTO ledger (k) VALUES (%1$d); INSERT INTO ledger (k) VALUES (%2$d); COMMIT TRANSACTION",
                            true));

    private final Table table;
    private final List<Write> writes = new ArrayList<>(); // by key
    private int endings;
    private boolean isEnding;
    private boolean isIncarnationKnown = true; // to a node of every quorum

    IncarnationClients(DataCluster cluster, Table table) {
        super(cluster);
        this.table = table;
    }

    @Override
    public void act() {
        isIncarnationKnown |= !isEnding && laggingNodes() == 0;
        if (isEnding || !simulation.happens(ENDINGS)) {
            write();
            return;
        }
        List<Write> earlier = writes.stream().filter(write -> write.hasEnded).toList();
        writes.forEach(write -> write.mustStay = false);
        endings++;
        isIncarnationKnown = false;
        if (table.name().equals("plain") || simulation.happens(0.7)) {
            truncate(earlier);
        } else {
            cluster.schema.recreate(table.name());
            earlier.forEach(write -> write.mustBeGone = true);
            done();
        }
    }

    private void truncate(List<Write> earlier) {
        isEnding = true;
        ask(
                "TRUNCATE " + table.name(),
                isDone -> {
                    isEnding = false;
                    isIncarnationKnown = isDone && laggingNodes() <= 1;
                    earlier.forEach(write -> write.mustBeGone |= isDone);
                });
    }

    private long laggingNodes() {
        long epoch = cluster.agreed.latest().epoch();
        return cluster.nodes.stream().filter(node -> node.state().epoch() < epoch).count();
    }

    private void write() {
        int key = writes.size();
        Write write = new Write();
        writes.add(write);
        boolean followsEndings = isIncarnationKnown;
        int endingsBefore = endings;
        ask(
                table.write().formatted(key, key + OTHER_KEY),
                isDone -> {
                    write.hasEnded = true;
                    write.mustStay = isDone && followsEndings && endings == endingsBefore;
                });
    }

    /// @param end receives whether the statement has succeeded
    private void ask(String statement, Consumer<Boolean> end) {
        cluster.ask(
                Query.of(QUORUM, statement),
                new Reply() {
                    @Override
                    public void answered(Answer answer) {
                        end.accept(true);
                        done();
                    }

                    @Override
                    public void failed(CqlException why) {
                        lost();
                    }

                    @Override
                    public void lost() {
                        end.accept(false);
                        done();
                    }
                });
    }

    @Override
    public void checkEnd(QuietReader reader) {
        for (int key = 0;
                table.usesPaxos() && key < writes.size();
                key++) { // finishes the last proposals
            Answer _ =
                    reader.read(
                            Query.of(
                                    SERIAL,
                                    "SELECT k FROM %s WHERE k = %d".formatted(table.name(), key)));
        }
        Set<Integer> found = keys(reader, table.name());
        for (int key = 0; key < writes.size(); key++) {
            if (writes.get(key).mustStay && !found.contains(key)) {
                throw simulation.failure(
                        "the acknowledged write of key %d to %s is lost"
                                .formatted(key, table.name()));
            }
        }
        if (table.name().equals("plain")) {
            found.addAll(keys(reader, "by_v"));
        }
        for (int key : found) {
            if (writes.get(key % OTHER_KEY).mustBeGone) {
                throw simulation.failure(
                        "key %d of an earlier incarnation of %s has returned"
                                .formatted(key, table.name()));
            }
        }
    }

    private static Set<Integer> keys(QuietReader reader, String table) {
        Set<Integer> keys = new TreeSet<>();
        reader.read(Query.of(ALL, "SELECT k FROM " + table))
                .rows()
                .forEach(row -> keys.add((int) row[0]));
        return keys;
    }
}
