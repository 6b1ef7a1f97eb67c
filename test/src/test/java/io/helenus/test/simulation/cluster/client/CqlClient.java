package io.helenus.test.simulation.cluster.client;

import static io.helenus.test.simulation.machine.World.SECOND;

import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.error.ErrorCode;
import io.helenus.test.simulation.cluster.Scenario;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.Violation;
import io.helenus.test.simulation.cluster.model.Access;
import io.helenus.test.simulation.cluster.model.Disturbance;
import io.helenus.test.simulation.machine.Chance;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Sends queries, and records their outcomes. Every request must get a response, and none may be a server error.
public final class CqlClient {
    /// Longer than any pause plus any timeout of a node.
    static final long TIMEOUT_NANOS = 400 * SECOND;

    private static final Set<ErrorCode> NEVER =
            EnumSet.of(ErrorCode.SERVER_ERROR, ErrorCode.PROTOCOL_ERROR, ErrorCode.SYNTAX_ERROR);

    public final NewNames newNames = new NewNames();
    public final KeyShape keys;

    private final Scenario scenario;
    private final Chance chance;
    private final Map<String, Deque<CqlConnection>> idle = new HashMap<>();
    private final Map<Long, Access> acknowledged = new HashMap<>(); // by client timestamp
    private long requests;

    public CqlClient(Scenario scenario) {
        this.scenario = scenario;
        chance = scenario.plan.chance("coordinators");
        keys = new KeyShape(scenario.plan);
    }

    /// One attempt.
    public Response execute(Query query) {
        String text = newNames.inStatement(keys.inStatement(query.text));
        SimulatedNode node =
                query.coordinator == null ? scenario.cluster.anyNode(chance) : query.coordinator;
        Response response = new Response(new ArrayList<>(), new ArrayList<>(), null);
        boolean isSent = false;
        try {
            byte[] pagingState = null;
            do {
                query.access.sentTo(node);
                CqlConnection connection = connectionTo(node);
                isSent = true;
                try {
                    pagingState = connection.fetch(query, text, pagingState, response);
                } finally {
                    idle.get(node.host.name).push(connection);
                }
                SimulatedNode next =
                        pagingState == null || query.coordinator != null
                                ? node
                                : scenario.cluster.anyNode(chance);
                node = next.datacenter.equals(node.datacenter) ? next : node;
            } while (pagingState != null);
        } catch (CqlConnection.Rejection e) {
            response = new Response(List.of(), response.warnings(), e.failure);
        } catch (IOException e) {
            if (isSent && e instanceof SocketTimeoutException) {
                throw new Violation("no response", query.access.toString(), e);
            }
            response =
                    new Response(
                            List.of(), List.of(), new Response.Failure(null, "", e.toString()));
        }
        return finish(query, response, isSent);
    }

    Response finish(Query query, Response response, boolean isSent) {
        requests++;
        boolean isRefused =
                !isSent
                        || response.failedWith(ErrorCode.UNAVAILABLE)
                        || response.failedWith(ErrorCode.IS_BOOTSTRAPPING);
        query.access.finish(
                response.isOk()
                        ? Access.Outcome.ACKNOWLEDGED
                        : isRefused ? Access.Outcome.REFUSED : Access.Outcome.UNKNOWN);
        if (response.isOk() && query.timestamp != null) {
            acknowledged.put(query.timestamp, query.access);
        }
        scenario.events.trace(() -> "request " + query.access + " -> " + response);
        if (!response.isOk()
                && NEVER.contains(response.failure().code())
                && !isFailedRestore(query, response)
                && !isDiskError(query, response)) {
            throw new Violation("server error", response + " for " + query.access);
        }
        return response;
    }

    /// The protocol has no other code for a schema change that its coordinator cannot store.
    private boolean isDiskError(Query query, Response response) {
        return response.failedWith(ErrorCode.SERVER_ERROR)
                && query.text.matches("(CREATE|ALTER|DROP|TRUNCATE) .*")
                && query.access.coordinators.stream()
                        .anyMatch(node ->
                                scenario.health.hadRecently(node, Disturbance.Kind.FAILING_DISK));
    }

    /// The protocol has no other code for a restore that cannot read the archive.
    private boolean isFailedRestore(Query query, Response response) {
        return response.failure()
                        .message()
                        .matches(
                                "(The archive cannot be read|RESTORE TABLE failed|.*whether the restore has begun).*")
                && scenario.health.had(
                        query.access.begin(), query.access.end(), Disturbance.Kind.values());
    }

    private CqlConnection connectionTo(SimulatedNode node) throws IOException {
        Deque<CqlConnection> pool = idle.computeIfAbsent(node.host.name, _ -> new ArrayDeque<>());
        pool.removeIf(connection -> !connection.isOpen());
        return pool.isEmpty()
                ? new CqlConnection(node.host.address, TIMEOUT_NANOS, keys)
                : pool.pop();
    }

    /// Repeats a query until it succeeds. For checks and for the operator: [Health] checks the availability of clients' requests.
    public Response insist(Supplier<Query> queries) {
        AtomicReference<Response> last = new AtomicReference<>();
        scenario.await(
                "lasting failure",
                () -> {
                    Query query = queries.get();
                    last.set(execute(query));
                    return last.get().isOk() ? null : last.get() + " for " + query.access;
                });
        return last.get();
    }

    /// Repeats an idempotent DDL statement until it succeeds. It uses coordinators that have the latest schema, because
    /// another may take `IF EXISTS` for done.
    public void define(String statement) {
        insist(() -> {
            SimulatedNode node = currentNode();
            return new Query(ConsistencyLevel.QUORUM, statement).via(node);
        });
    }

    /// Waits for a node that has the latest schema.
    SimulatedNode currentNode() {
        long epoch = scenario.cluster.state().epoch();
        Supplier<List<SimulatedNode>> current =
                () ->
                        scenario.cluster.serving().stream()
                                .filter(each -> each.node().cluster().epoch() >= epoch)
                                .toList();
        scenario.await(
                "lost metadata",
                () -> current.get().isEmpty() ? "no node reaches epoch " + epoch : null);
        return chance.pick(current.get());
    }

    /// The acknowledged write that had this client timestamp; null if there is none.
    public @Nullable Access acknowledgedWrite(long timestamp) {
        return acknowledged.get(timestamp);
    }

    public long requests() {
        return requests;
    }
}
