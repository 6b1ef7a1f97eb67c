package io.helenus.test.simulation.cluster.serial;

import static io.helenus.test.simulation.machine.World.MILLI;
import static io.helenus.test.simulation.machine.World.SECOND;

import io.helenus.engine.error.ErrorCode;
import io.helenus.test.history.Operation.Outcome;
import io.helenus.test.simulation.cluster.Scenario;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.Violation;
import io.helenus.test.simulation.cluster.client.Query;
import io.helenus.test.simulation.cluster.client.Response;
import io.helenus.test.simulation.cluster.model.Access;
import io.helenus.test.simulation.cluster.model.Workload;
import io.helenus.test.simulation.machine.Chance;
import java.util.EnumSet;
import java.util.Set;
import java.util.function.Function;

/// Sends requests on lists, records their outcomes, and requires success from those that meet neither faults nor contention.
abstract class ListWorkload extends Workload {
    /// A few are hot. The others keep their last Paxos state for long.
    private static final int PARTITIONS = 8;

    /// Clients move on to new rows, which keeps the lists short.
    private static final int APPENDS_PER_ROW = 100;

    private static final int IN_FLIGHT_MAX = 16;
    private static final int ATTEMPTS_MAX = 5;

    /// The longest lease of a lock, and the time to notice its end.
    private static final long RECOVERY_NANOS = 7 * SECOND;

    private static final Set<ErrorCode> CONTENTION_ERRORS =
            EnumSet.of(
                    ErrorCode.WRITE_TIMEOUT, ErrorCode.READ_TIMEOUT, ErrorCode.CAS_WRITE_UNKNOWN);

    final ListTable main = new ListTable(table, history);
    final ListHistory lists = new ListHistory();
    final Statements statements = new Statements();
    private final int hotPartitions;
    private int inFlight;

    ListWorkload(Scenario scenario, String name, double probability) {
        super(scenario, name, probability);
        history.requireReplicas();
        hotPartitions = scenario.plan.chance(name + " contention").oneOf(1, 2, 2, 4);
    }

    /// Sends one random request.
    abstract void request(Chance chance);

    /// What a timeout or failure of write type `SIMPLE` says about a write.
    abstract Outcome outcomeOfFailedCommit();

    @Override
    protected final String columns() {
        return ListTable.COLUMNS;
    }

    @Override
    public final int partitions() {
        return PARTITIONS;
    }

    /// Spends half of the requests on races, which random arrivals would rarely produce.
    @Override
    public final void act(Chance chance) {
        if (inFlight >= IN_FLIGHT_MAX) {
            return;
        }
        if (chance.happens(0.08)) {
            race(chance);
        } else if (chance.happens(0.4)) {
            request(chance);
        }
    }

    /// Starts a few requests at nearly the same time.
    final void race(Chance chance) {
        long length = chance.spread(MILLI, 100 * MILLI);
        for (int left = chance.nextInt(3, 8); left > 0; left--) {
            Chance own = chance.split();
            scenario.start(
                    name + " request",
                    () -> {
                        scenario.world.sleep(own.nextLong(length));
                        asClient(() -> request(own));
                    });
        }
    }

    /// One of the first rows, from which the other clients move on.
    final ListRow longLivedRow(Chance chance) {
        return new ListRow(main, PARTITIONS - 1 - chance.nextInt(longLivedPartitions()), 0);
    }

    final ListRow anyRow(ListTable of, Chance chance) {
        return new ListRow(
                of,
                chance.nextInt(chance.happens(0.8) ? hotPartitions : PARTITIONS),
                statements.appendedValues() / APPENDS_PER_ROW + (chance.happens(0.2) ? 1 : 0));
    }

    /// Sends a request. With a request token, it is retried after a failure and sometimes after a success.
    final Response run(Call call, SimulatedNode coordinator, Chance chance) {
        lists.add(call);
        inFlight++;
        Outcome failed = Outcome.ABORTED;
        Response response;
        boolean isRetry = false;
        int attemptsLeft = call.hasToken ? ATTEMPTS_MAX : 1;
        do {
            if (isRetry) {
                scenario.world.sleep(chance.spread(MILLI, 2 * SECOND));
            }
            SimulatedNode node = isRetry ? scenario.cluster.anyNode(chance) : coordinator;
            Query query = call.query().via(node);
            call.access.sentTo(node);
            response = scenario.cql.execute(query);
            if (!response.isOk() && !isRetry) {
                checkAvailability(call, query.access, response);
            }
            if (failed == Outcome.ABORTED && !query.access.isRefused()) {
                failed =
                        response.isOk() || call.isEarly
                                ? Outcome.UNKNOWN
                                : outcomeOf(response.failure());
            }
            isRetry = true;
        } while (--attemptsLeft > 0 && (!response.isOk() || chance.happens(0.2)));
        inFlight--;
        finish(call, response, failed);
        return response;
    }

    private void finish(Call call, Response response, Outcome ifFailed) {
        call.access.finish(response.isOk() ? Access.Outcome.ACKNOWLEDGED : Access.Outcome.UNKNOWN);
        if (!response.isOk()) {
            call.outcome = ifFailed;
            return;
        }
        boolean isApplied = call.decoder.test(response.rows());
        call.outcome =
                isApplied
                        ? Outcome.COMMITTED
                        : call.mayApplyAgain() ? Outcome.UNKNOWN : Outcome.ABORTED;
        lists.checkValues(call.access, call.reads);
        statements.learn(call, isApplied);
    }

    private Outcome outcomeOf(Response.Failure failure) {
        if (failure.code() == null || failure.code() == ErrorCode.CAS_WRITE_UNKNOWN) {
            return Outcome.UNKNOWN;
        }
        return failure.writeType().equals("SIMPLE") ? outcomeOfFailedCommit() : Outcome.ABORTED;
    }

    private void checkAvailability(Call call, Access attempt, Response response) {
        Access paxos = Access.during(attempt.begin(), attempt.end(), call.serialLevel, "Paxos");
        paxos.coordinators.addAll(attempt.coordinators);
        if (scenario.health.promises(this, paxos, false)
                && scenario.health.promises(this, attempt, false)
                && !(CONTENTION_ERRORS.contains(response.failure().code()) && isContended(call))) {
            throw new Violation("unavailable", response + " for " + attempt);
        }
    }

    private boolean isContended(Call call) {
        return lists.calls.stream()
                .filter(other ->
                        !other.equals(call)
                                && other.access.end()
                                        >= call.access.begin()
                                                - (other.access.isAcknowledged()
                                                        ? 0
                                                        : RECOVERY_NANOS))
                .flatMap(other -> other.rows.stream())
                .anyMatch(row -> call.rows.stream().anyMatch(row::sharesPartition));
    }

    /// Sends new requests until one succeeds.
    final void insist(Function<Chance, Response> request) {
        Chance chance = scenario.plan.chance(name + " request " + lists.calls.size());
        scenario.await("lasting failure", () -> request.apply(chance).failure());
    }
}
