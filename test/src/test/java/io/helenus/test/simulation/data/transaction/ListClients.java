package io.helenus.test.simulation.data.transaction;

import static io.helenus.engine.coordinator.ConsistencyLevel.ANY;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.test.simulation.Simulation.MILLI;

import io.helenus.engine.error.CqlException;
import io.helenus.engine.error.ErrorCode;
import io.helenus.engine.schema.Schema;
import io.helenus.engine.schema.options.TransactionalMode;
import io.helenus.test.history.ListAppendChecker;
import io.helenus.test.history.Operation;
import io.helenus.test.history.Operation.Append;
import io.helenus.test.history.Operation.Outcome;
import io.helenus.test.history.Operation.Read;
import io.helenus.test.simulation.data.Answer;
import io.helenus.test.simulation.data.Clients;
import io.helenus.test.simulation.data.DataCluster;
import io.helenus.test.simulation.data.DataNode;
import io.helenus.test.simulation.data.Query;
import io.helenus.test.simulation.data.QuietReader;
import io.helenus.test.simulation.data.Reply;
import io.helenus.test.simulation.data.transaction.ListRequest.Result;
import io.helenus.test.simulation.data.transaction.ListRequest.Version;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/// Send list-append requests to any node, and record the history. Its times are microseconds of the simulation.
final class ListClients extends Clients {
    private static final int ATTEMPTS_MAX = 5;
    private static final long FUTURE_MICROS = TimeUnit.DAYS.toMicros(400);

    private final List<ListRow> rows;
    private final ListRequests requests;
    private final List<Operation> history = new ArrayList<>();
    private final Map<ListRow, Version> lastRead = new HashMap<>(); // never iterated

    /// The appends to [ListRow#NARROW] that began before it accepted transactions, and their values.
    private final List<Operation> earlyWrites = new ArrayList<>();

    private final Set<Integer> earlyValues = new HashSet<>();
    private long activeSince = Long.MAX_VALUE;
    private int lastName;

    ListClients(DataCluster cluster, int partitions) {
        super(cluster);
        rows = ListRow.all(partitions);
        requests = new ListRequests(simulation, row -> lastRead.getOrDefault(row, Version.EMPTY));
    }

    static TransactionalMode narrowMode(Schema schema) {
        return Objects.requireNonNull(schema.table(DataCluster.KEYSPACE, ListRow.NARROW))
                .options()
                .transactionalMode();
    }

    private long now() {
        return TimeUnit.NANOSECONDS.toMicros(simulation.nowNanos());
    }

    @Override
    public void act() {
        List<DataNode> serving = cluster.nodes.stream().filter(DataNode::isServing).toList();
        if (serving.isEmpty()) {
            done();
            return;
        }
        DataNode node = requests.oneOf(serving);
        if (narrowMode(node.schema()) == TransactionalMode.FULL) {
            activeSince = Math.min(activeSince, now());
            send(node, requests.any(rows));
        } else if (simulation.happens(0.5)) {
            send(node, requests.any(rows.stream().filter(ListRow::isWide).toList()));
        } else {
            writeEarly(node, requests.oneOf(rows.stream().filter(row -> !row.isWide()).toList()));
        }
    }

    private void send(DataNode node, ListRequest request) {
        cluster.ask(node, request.query(), new Call(request));
    }

    /// Such a write has no place in real time, except before the activation if it is acknowledged.
    private void writeEarly(DataNode node, ListRow row) {
        ListRequest request = requests.append(row);
        Query query =
                simulation.happens(0.2)
                        ? request.query().at(node.wallMicros() + FUTURE_MICROS)
                        : request.query();
        earlyValues.add(requests.lastValue());
        cluster.ask(
                node,
                query,
                new Call(request) {
                    @Override
                    void record(Outcome outcome, List<Read> reads, List<Append> appends) {
                        // A hint does not survive a power cut.
                        boolean isDurable = outcome == Outcome.COMMITTED && query.level() != ANY;
                        earlyWrites.add(
                                new Operation(
                                        name,
                                        0,
                                        now(),
                                        isDurable ? Outcome.COMMITTED : Outcome.UNKNOWN,
                                        reads,
                                        appends));
                    }
                });
    }

    /// One request with its retries.
    private class Call implements Reply {
        final String name = "T" + ++lastName;
        private final ListRequest request;
        private final long begun = now();
        private int attempts = 1;
        private boolean isInDoubt;

        Call(ListRequest request) {
            this.request = request;
            simulation.say(() -> name + " is " + request.query());
        }

        void record(Outcome outcome, List<Read> reads, List<Append> appends) {
            history.add(new Operation(name, begun, now(), outcome, reads, appends));
        }

        @Override
        public void answered(Answer answer) {
            accept(answer);
            done();
        }

        void accept(Answer answer) {
            Result result = request.decoder().apply(answer);
            List<Read> reads = new ArrayList<>();
            result.reads().forEach((row, version) -> reads.add(observe(row, version)));
            if (result.isApplied()) {
                record(Outcome.COMMITTED, reads, request.appends());
            } else {
                record(Outcome.COMMITTED, reads, List.of());
                history.add(
                        new Operation(
                                "the THEN block of " + name,
                                begun,
                                now(),
                                Outcome.ABORTED,
                                List.of(),
                                request.appends()));
            }
        }

        private Read observe(ListRow row, Version version) {
            List<Integer> values = version.values();
            if (!values.isEmpty()
                    && !earlyValues.contains(values.getLast())
                    && version.last() != values.getLast()) {
                throw simulation.failure(
                        "%s read %s as %s: the last append has not set both columns"
                                .formatted(name, row, version));
            }
            lastRead.put(row, version);
            return new Read(row.toString(), values);
        }

        @Override
        public void failed(CqlException why) {
            isInDoubt |=
                    why.code() == ErrorCode.CAS_WRITE_UNKNOWN
                            || why instanceof CqlException.Request failure
                                    && failure.writeType().equals("SIMPLE");
            retryOrEnd();
        }

        @Override
        public void lost() {
            isInDoubt = true;
            retryOrEnd();
        }

        private void retryOrEnd() {
            if (request.hasToken() && attempts++ < ATTEMPTS_MAX) {
                simulation.after(
                        simulation.spread(MILLI, 500 * MILLI),
                        () -> cluster.ask(request.query(), this));
                return;
            }
            record(isInDoubt ? Outcome.UNKNOWN : Outcome.ABORTED, List.of(), request.appends());
            done();
        }
    }

    /// How many requests of several steps have committed.
    long committedTransactions() {
        return history.stream()
                .filter(each -> each.outcome() == Outcome.COMMITTED && each.appends().size() > 1)
                .count();
    }

    @Override
    public void checkEnd(QuietReader reader) {
        requireWholeTransactions(reader);
        activeSince = Math.min(activeSince, now());
        run(reader, requests.transaction(rows, rows, false, false));
        run(reader, requests.transaction(rows, List.of(), false, false));
        ListAppendChecker.check(wholeHistory())
                .ifPresent(anomaly -> {
                    throw simulation.failure(anomaly.toString());
                });
    }

    /// Scans take no locks and recover nothing, so they show what recovery has left half applied.
    private void requireWholeTransactions(QuietReader reader) {
        Set<Integer> scanned = new HashSet<>();
        for (String table : List.of(ListRow.WIDE, ListRow.NARROW)) {
            Answer answer = reader.read(Query.of(QUORUM, "SELECT l FROM " + table));
            for (int row = 0; row < answer.rows().size(); row++) {
                scanned.addAll(answer.list(row, 0));
            }
        }
        for (Operation operation : history) {
            List<Append> found =
                    operation.appends().stream()
                            .filter(append -> scanned.contains(append.value()))
                            .toList();
            if (!found.isEmpty() && !found.equals(operation.appends())) {
                throw simulation.failure("a scan found only %s of %s".formatted(found, operation));
            }
        }
    }

    private void run(QuietReader reader, ListRequest request) {
        simulation.runFor(MILLI);
        Call call = new Call(request);
        call.accept(reader.read(request.query()));
    }

    private List<Operation> wholeHistory() {
        List<Operation> all = new ArrayList<>(history);
        for (Operation write : earlyWrites) {
            all.add(
                    new Operation(
                            write.name(),
                            write.begun(),
                            Math.max(write.ended(), activeSince),
                            cluster.hasLostRows() ? Outcome.UNKNOWN : write.outcome(),
                            write.reads(),
                            write.appends()));
        }
        return all;
    }
}
