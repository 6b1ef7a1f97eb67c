package io.helenus.test.simulation.cluster.directed.trigger;

import static io.helenus.test.simulation.machine.World.MILLI;
import static io.helenus.test.simulation.machine.World.SECOND;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.helenus.test.simulation.cluster.directed.Script;
import io.helenus.test.simulation.machine.Chance;
import io.helenus.tools.command.trigger.Endpoint;
import io.helenus.tools.command.trigger.EventRecord;
import io.helenus.tools.command.trigger.Outcome;
import java.util.List;

/// The handler. It processes a request within 200 ms, even if the sender has been paused or killed meanwhile.
final class SimulatedHandler implements Endpoint {
    private static final long TIMEOUT_NANOS = 20 * SECOND;

    /// How all requests end.
    enum Health {
        UP,
        /// It throws, as when its own database is down.
        FAILING,
        /// Its process ends in each request.
        CRASHING,
        UNREACHABLE
    }

    Health health = Health.UP;

    /// Of a request failing after some of its records, or losing its response.
    double failureProbability;

    private final Script script;
    private final Chance chance;
    private final DeliveryChecker checker;

    SimulatedHandler(Script script, DeliveryChecker checker) {
        this.script = script;
        this.checker = checker;
        chance = script.chance.split();
    }

    @Override
    public Outcome post(List<EventRecord> batch) {
        return script.fork(() -> handle(batch)).join();
    }

    private Outcome handle(List<EventRecord> batch) {
        script.sleep(chance.spread(MILLI, 200 * MILLI));
        return switch (health) {
            case UNREACHABLE -> Outcome.unavailable("cannot connect");
            case FAILING -> respond(500, "", batch);
            case CRASHING -> crash(batch);
            case UP -> chance.happens(failureProbability) ? failHalfway(batch) : succeed(batch);
        };
    }

    private Outcome succeed(List<EventRecord> batch) {
        batch.forEach(checker::processed);
        return respond(204, "", batch);
    }

    private Outcome failHalfway(List<EventRecord> batch) {
        int done = chance.nextInt(batch.size());
        batch.subList(0, done).forEach(checker::processed);
        if (chance.happens(0.1)) {
            checker.processed(batch.get(done));
            script.sleep(TIMEOUT_NANOS);
            return Outcome.failed("no response");
        }
        String failures =
                "{\"batchItemFailures\": [{\"itemIdentifier\": \"%s\"}]}"
                        .formatted(batch.get(done).id());
        return chance.nextBoolean() ? crash(batch) : respond(200, failures, batch);
    }

    private static Outcome crash(List<EventRecord> batch) {
        return respond(502, "{\"errorType\": \"Runtime.ExitError\"}", batch);
    }

    private static Outcome respond(int status, String body, List<EventRecord> batch) {
        return Outcome.of(status, false, body.getBytes(UTF_8), batch);
    }

    @Override
    public String toString() {
        return "the handler";
    }
}
