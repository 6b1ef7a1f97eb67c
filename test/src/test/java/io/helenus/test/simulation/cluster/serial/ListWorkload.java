package io.helenus.test.simulation.cluster.serial;

import static io.helenus.test.simulation.machine.World.MILLI;
import static io.helenus.test.simulation.machine.World.SECOND;

import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.error.ErrorCode;
import io.helenus.test.history.Operation.Outcome;
import io.helenus.test.simulation.cluster.Scenario;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.Violation;
import io.helenus.test.simulation.cluster.client.Query;
import io.helenus.test.simulation.cluster.client.Response;
import io.helenus.test.simulation.cluster.client.SdkHeaders;
import io.helenus.test.simulation.cluster.model.Access;
import io.helenus.test.simulation.cluster.model.Disturbance;
import io.helenus.test.simulation.cluster.model.Observation;
import io.helenus.test.simulation.cluster.model.Workload;
import io.helenus.test.simulation.machine.Chance;
import io.helenus.test.simulation.machine.World;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Sends requests on lists, records their outcomes, and checks their availability.
abstract class ListWorkload extends Workload {
    /// A few are hot. The others keep their last Paxos state for long.
    private static final int PARTITIONS = 8;

    /// Clients move on to new rows, which keeps the lists short.
    private static final int APPENDS_PER_ROW = 100;

    private static final String LOCAL_DATACENTER = "dc1";
    private static final int IN_FLIGHT_MAX = 16;
    private static final int ATTEMPTS_MAX = 5;

    /// The longest lease of a lock, and the time to notice its end.
    private static final long RECOVERY_NANOS = 7 * SECOND;

    private static final long RECOVERY_NANOS_MAX = 20 * SECOND;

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
    protected String columns() {
        return ListTable.COLUMNS;
    }

    @Override
    public final int partitions() {
        return PARTITIONS;
    }

    /// Spends half of the requests on races, which random arrivals would rarely produce.
    @Override
    public void act(Chance chance) {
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
    void race(Chance chance) {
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

    /// Odd partitions belong to one data centre, if that keeps three replicas throughout.
    private ConsistencyLevel serialLevel(ListRow row) {
        boolean isLocal =
                row.p() % 2 == 1
                        && scenario.cluster.replications.getFirst().get(LOCAL_DATACENTER) == 3
                        && Stream.of(
                                        "replication",
                                        "own-replication",
                                        "table-replication",
                                        "retire-data-centre",
                                        "decommission",
                                        "remove",
                                        "dead-node")
                                .noneMatch(scenario.plan::has);
        return isLocal ? ConsistencyLevel.LOCAL_SERIAL : ConsistencyLevel.SERIAL;
    }

    /// Sends an LWT or a serial read to a plain table, at the serial level of its partition.
    final Response runLwt(Call call, SimulatedNode coordinator, Chance chance) {
        call.serialLevel = serialLevel(call.rows.getFirst());
        call.level = call.level.isSerial() ? call.serialLevel : call.level;
        SimulatedNode node = coordinator;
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

    /// Sends a request. With a request token or an invocation id, it is retried after a failure and sometimes after a success.
    final Response run(Call call, SimulatedNode coordinator, Chance chance) {
        lists.add(call);
        inFlight++;
        Outcome failed = Outcome.ABORTED;
        Response response;
        boolean isRetry = false;
        int attemptsLeft = call.isRetried() ? ATTEMPTS_MAX : 1;
        do {
            if (isRetry) {
                scenario.world.sleep(chance.spread(MILLI, 2 * SECOND));
            }
            SimulatedNode node =
                    route(call, isRetry ? scenario.cluster.anyNode(chance) : coordinator, chance);
            Query query = call.query().via(node);
            if (call.invocationId != null) {
                int attempt = ATTEMPTS_MAX - attemptsLeft + 1;
                query.invokedAs(
                        SdkHeaders.of(
                                call.invocationId,
                                attempt,
                                "",
                                World.instantOf(scenario.world.now())));
            }
            call.access.sentTo(node);
            response = execute(query);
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

    /// The coordinator of one attempt.
    SimulatedNode route(Call call, SimulatedNode drawn, Chance chance) {
        return drawn;
    }

    Response execute(Query query) {
        return scenario.cql.execute(query);
    }

    private void finish(Call call, Response response, Outcome ifFailed) {
        call.access.finish(response.isOk() ? Access.Outcome.ACKNOWLEDGED : Access.Outcome.UNKNOWN);
        if (!response.isOk()) {
            call.outcome = ifFailed;
            call.isInDoubt = !call.isRetried() && response.failedWith(ErrorCode.CAS_WRITE_UNKNOWN);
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

    ConsistencyLevel neededByPaxos(Call call) {
        return call.serialLevel;
    }

    private void checkAvailability(Call call, Access attempt, Response response) {
        Access paxos = Access.during(attempt.begin(), attempt.end(), neededByPaxos(call), "Paxos");
        paxos.coordinators.addAll(attempt.coordinators);
        if (scenario.health.promises(this, paxos, false)
                && scenario.health.promises(this, attempt, false)
                && !(CONTENTION_ERRORS.contains(response.failure().code())
                        && mayLoseToContention(call))) {
            throw new Violation("unavailable", response + " for " + attempt);
        }
    }

    /// Statements that cannot share a group wait for each other, so slow rounds can add up to a timeout.
    private boolean mayLoseToContention(Call call) {
        boolean areRoundsSlow =
                scenario.plan.has("thread-stalls")
                        || scenario.cluster.nodes().stream()
                                .anyMatch(node -> !node.datacenter.equals(LOCAL_DATACENTER))
                        || scenario.health.had(
                                call.access.begin(), call.access.end(), Disturbance.Kind.values());
        return areRoundsSlow && isContended(call);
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

    final void awaitRecovery() {
        Supplier<List<SimulatedNode>> holders =
                () ->
                        scenario.cluster.serving().stream()
                                .filter(node -> node.node().transactions().watchedPartitions() > 0)
                                .toList();
        scenario.world.sleep(
                5 * SECOND); // for the failure detector, and a restarted node's search for locks
        if (!scenario.world.await(RECOVERY_NANOS_MAX, () -> holders.get().isEmpty())) {
            throw new Violation("left-over lock", "on " + holders.get());
        }
    }

    Map<ListRow, Version> contentOf(Observation observation) {
        return main.decode(rowsOf(observation));
    }

    final void verifyLwts(Observation observation) {
        Map<ListRow, Version> content = contentOf(observation);
        lists.checkValues(observation.asOf(), content);
        lists.checkComplete(observation.asOf(), main, content, _ -> true);
        // Until replicas have converged, one may have a single row of a batch from read repair.
        if (observation.level() != ConsistencyLevel.ONE
                || observation.asOf().end() != Long.MAX_VALUE) {
            lists.checkWhole(observation.asOf(), List.of(main), content);
        }
    }

    final void verifyTransactions(Observation observation) {
        Access asOf = observation.asOf();
        Map<ListRow, Version> content = contentOf(observation);
        lists.checkValues(asOf, content);
        // A restore has whole transactions if it has all nodes, whose clocks were close enough.
        boolean isRestored = asOf.end() != Long.MAX_VALUE;
        if (isRestored
                ? asOf.level != ConsistencyLevel.ALL || scenario.health.clockError() >= 10 * SECOND
                : observation.level() == ConsistencyLevel.ONE) {
            // Under faults, an acknowledged transaction may have left its rows to a recovery after
            // the repair.
            lists.checkComplete(
                    asOf,
                    main,
                    content,
                    call ->
                            !scenario.health.had(
                                    call.access.begin(),
                                    call.access.end(),
                                    Disturbance.Kind.values()));
        } else {
            lists.checkComplete(asOf, main, content, _ -> true);
            lists.checkWhole(asOf, List.of(main), content);
        }
    }

    /// A read by partition key would be a transaction on a quorum.
    final Object scanPartition(SimulatedNode node, Number partition) {
        String select =
                "SELECT * FROM %1$s WHERE token(%2$s) >= token(?) AND token(%2$s) <= token(?)"
                        .formatted(table, partitionColumn());
        return scenario.cql
                .insist(() ->
                        new Query(ConsistencyLevel.ONE, select, partition, partition).via(node))
                .rows();
    }
}
