package io.helenus.test.simulation.data.transaction;

import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.test.simulation.Simulation.MILLI;
import static io.helenus.test.simulation.Simulation.SECOND;

import io.helenus.engine.error.CqlException;
import io.helenus.engine.error.ErrorCode;
import io.helenus.test.simulation.data.Answer;
import io.helenus.test.simulation.data.Clients;
import io.helenus.test.simulation.data.DataCluster;
import io.helenus.test.simulation.data.Query;
import io.helenus.test.simulation.data.QuietReader;
import io.helenus.test.simulation.data.Reply;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/// Send transactions with request tokens to several tables, of which one is truncated now and then, and one is dropped
/// with its keyspace. They append a unique value, so a list shows how often a transaction was applied.
final class LifecycleClients extends Clients {
    private static final List<String> SURVIVORS = List.of("x", "y");
    private static final String TRUNCATED = "u";
    private static final String DROPPED = "a.t";
    private static final int ATTEMPTS_MAX = 5;
    private static final int PARTITIONS = 20;

    private final List<Call> calls = new ArrayList<>();
    private boolean isDropped;

    LifecycleClients(DataCluster cluster) {
        super(cluster);
    }

    /// To be called before the nodes start.
    void createTables() {
        cluster.schema.apply(
                "CREATE KEYSPACE a WITH replication = {'class': 'NetworkTopologyStrategy', 'dc0': 1}");
        Stream.concat(SURVIVORS.stream(), Stream.of(TRUNCATED, DROPPED))
                .forEach(table -> cluster.schema.apply(ListRow.create(table) + ListRow.FULL));
        cluster.nodes.forEach(node -> node.follow(cluster.agreed.latest()));
    }

    void dropKeyspace() {
        isDropped = true;
        cluster.schema.apply("DROP KEYSPACE a");
    }

    @Override
    public void act() {
        if (simulation.happens(0.1)) {
            cluster.ask(Query.of(QUORUM, "TRUNCATE " + TRUNCATED), new Truncation());
            return;
        }
        List<ListRow> rows = new ArrayList<>();
        for (String table : List.of("x", "y", TRUNCATED, DROPPED)) {
            int first = simulation.random.nextInt(PARTITIONS);
            int count = table.equals(DROPPED) && isDropped ? 0 : simulation.random.nextInt(3);
            for (int i = 0; i < count; i++) {
                rows.add(new ListRow(table, first + i, 0));
            }
        }
        if (rows.isEmpty()) {
            done();
            return;
        }
        Call call = new Call(rows, calls.size());
        calls.add(call);
        cluster.ask(call.query, call);
    }

    private final class Truncation implements Reply {
        private final List<Call> earlier =
                calls.stream().filter(call -> call.isAcknowledged).toList();

        @Override
        public void answered(Answer answer) {
            earlier.forEach(call -> call.isTruncated = true);
            done();
        }

        @Override
        public void failed(CqlException why) {
            done();
        }

        @Override
        public void lost() {
            done();
        }
    }

    /// One transaction with its retries.
    private final class Call implements Reply {
        final List<ListRow> rows;
        final int value;
        final Query query;
        int attempts = 1;
        boolean isAcknowledged;
        boolean isInDoubt;
        boolean isTruncated;

        Call(List<ListRow> rows, int value) {
            this.rows = rows;
            this.value = value;
            query = ScriptedTransaction.query(rows, value);
        }

        @Override
        public void answered(Answer answer) {
            isAcknowledged = true;
            done();
        }

        @Override
        public void failed(CqlException why) {
            retryOrEnd(why.code() == ErrorCode.CAS_WRITE_UNKNOWN);
        }

        @Override
        public void lost() {
            retryOrEnd(true);
        }

        private void retryOrEnd(boolean isUnknown) {
            isInDoubt |= isUnknown;
            if (attempts++ < ATTEMPTS_MAX) {
                simulation.after(
                        simulation.spread(MILLI, 2 * SECOND), () -> cluster.ask(query, this));
            } else {
                done();
            }
        }
    }

    @Override
    public void checkEnd(QuietReader reader) {
        List<Integer> survivors =
                SURVIVORS.stream()
                        .flatMap(table -> ListRow.scan(reader, cluster.anyNode(), table).stream())
                        .toList();
        List<Integer> truncated = ListRow.scan(reader, cluster.anyNode(), TRUNCATED);
        for (Call call : calls) {
            long written =
                    call.rows.stream().filter(row -> SURVIVORS.contains(row.table())).count();
            int found = Collections.frequency(survivors, call.value);
            boolean isWhole = found == written && (call.isAcknowledged || call.isInDoubt);
            if (!isWhole && (found > 0 || call.isAcknowledged)) {
                throw simulation.failure(
                        "the surviving tables have %d of %d writes of %s"
                                .formatted(found, written, call.query));
            }
            if (call.isTruncated && truncated.contains(call.value)) {
                throw simulation.failure("a write has outlived a TRUNCATE: " + call.query);
            }
        }
    }

    long committedTransactions() {
        return calls.stream().filter(call -> call.isAcknowledged).count();
    }
}
