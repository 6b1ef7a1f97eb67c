package io.helenus.test.simulation.cluster.feed;

import static io.helenus.test.simulation.machine.World.MILLI;

import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.test.simulation.cluster.Scenario;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.Violation;
import io.helenus.test.simulation.cluster.client.Query;
import io.helenus.test.simulation.cluster.client.Response;
import io.helenus.test.simulation.cluster.model.Access;
import io.helenus.test.simulation.machine.Chance;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Follows a token range of a feed through any node. It starts again when its feed has been dropped or disabled.
final class FeedConsumer {
    private static final int FAILURES_MAX = 5;
    private final Scenario scenario;
    private final FeedWorkload workload;
    private final String restriction;
    private final List<Integer> partitions;
    private final ConsistencyLevel level;
    private final Chance nodes;
    private @Nullable FeedChecker checker;
    private byte @Nullable [] position;
    private @Nullable Access lastPoll;
    private boolean isPolling;

    /// Of a consumer at a local level, which has to stay there.
    private @Nullable String datacenter;

    private @Nullable SimulatedNode coordinator;
    private int failures;

    /// @param restriction a `WHERE` clause that selects the partitions, or empty
    FeedConsumer(
            Scenario scenario,
            FeedWorkload workload,
            String restriction,
            List<Integer> partitions,
            ConsistencyLevel level) {
        this.scenario = scenario;
        this.workload = workload;
        this.restriction = restriction;
        this.partitions = partitions;
        this.level = level;
        nodes = scenario.plan.chance("feed coordinators" + restriction);
    }

    /// Does nothing during another poll. A `LIMIT` makes the next one resume from a position other than a heartbeat's.
    void poll(Chance chance) {
        if (isPolling) {
            return;
        }
        isPolling = true;
        chooseCoordinator();
        if (position == null && workload.takesSnapshots() && chance.nextBoolean()) {
            takeSnapshot();
        } else {
            Query query = query(chance.happens(0.2) ? 1 + chance.nextInt(4) : Integer.MAX_VALUE);
            boolean isPaged = chance.nextBoolean();
            Response response = execute(isPaged ? query.pageSize(1 + chance.nextInt(12)) : query);
            if (response.isOk()) {
                if (take(query.access, response) && mustReachPresent(query.access)) {
                    checker.checkComplete(query.access);
                }
            } else if (!startsAgain(query, response)) {
                // A silent node keeps the coordinator of a later page from confirming the horizon.
                workload.checkAvailable(query, response, isPaged);
            }
        }
        isPolling = false;
    }

    /// Between data centres, an LWT can keep its hold for longer than a drain waits.
    private boolean mustReachPresent(Access poll) {
        return workload.wasCalm(poll.begin())
                && (!scenario.plan.has("data-centres") || poll.end() - poll.begin() < 250 * MILLI);
    }

    /// Only for a new consumer.
    void startFromSnapshot() {
        isPolling = true;
        takeSnapshot();
        isPolling = false;
    }

    /// Reads the rest of the feed with one query, in a healthy cluster.
    void catchUp() {
        scenario.await(
                "lasting failure",
                () -> {
                    chooseCoordinator();
                    Query query = query(Integer.MAX_VALUE);
                    Response response = execute(query);
                    if (!response.isOk()) {
                        startsAgain(query, response);
                        return response + " for " + query.access;
                    }
                    if (!take(query.access, response)) {
                        throw new Violation("no heartbeat", query.access.toString());
                    }
                    checker.checkComplete(query.access);
                    return null;
                });
    }

    /// After [#catchUp].
    void checkCopy(List<Map<String, @Nullable Object>> rows) {
        checker.checkCopy(lastPoll, rows);
    }

    /// A consumer at a local level starts again in another data centre if its own is gone or keeps failing.
    private void chooseCoordinator() {
        if (!level.isLocal()) {
            return;
        }
        List<SimulatedNode> own =
                scenario.cluster.serving().stream()
                        .filter(node -> node.datacenter.equals(datacenter))
                        .toList();
        coordinator =
                own.isEmpty() || failures >= FAILURES_MAX
                        ? scenario.cluster.anyNode(nodes)
                        : nodes.pick(own);
        if (!coordinator.datacenter.equals(datacenter)) {
            datacenter = coordinator.datacenter;
            position = null;
        }
    }

    private Response execute(Query query) {
        Response response =
                scenario.cql.execute(coordinator == null ? query : query.via(coordinator));
        failures = response.isOk() ? 0 : failures + 1;
        return response;
    }

    private Query query(int limit) {
        return new Query(
                level,
                "SELECT %s, position(), last_in_change() FROM CHANGES OF %s%s SINCE ? WITH HEARTBEAT LIMIT ?"
                        .formatted(Change.SELECTORS, workload.table, restriction),
                position == null ? null : ByteBuffer.wrap(position),
                limit);
    }

    private boolean startsAgain(Query query, Response response) {
        if (!response.failure().message().startsWith("Change feed position belongs to")) {
            return false;
        }
        if (!workload.feeds.mayBeWiped(query.access, position == null ? query.access : lastPoll)) {
            throw new Violation("rejected position", response + " for " + query.access);
        }
        position = null;
        return true;
    }

    private void takeSnapshot() {
        Query now =
                new Query(
                        level,
                        "SELECT position() FROM CHANGES OF "
                                + workload.table
                                + " SINCE now() WITH HEARTBEAT");
        Response end = execute(now);
        workload.checkAvailable(now, end, true);
        if (end.isOk()) {
            Response scan =
                    execute(
                            new Query(
                                    level,
                                    "SELECT p, c, writetime(v) AS written FROM " + workload.table));
            if (scan.isOk()) {
                checker =
                        workload.newChecker(
                                partitions,
                                new FeedWorkload.Snapshot(
                                        now.access, scenario.world.now(), scan.rows()));
                position = positionOf(end.rows().getLast());
                lastPoll = now.access;
            }
        }
    }

    /// Returns whether the result ends with a heartbeat.
    private boolean take(Access poll, Response response) {
        if (position == null) {
            checker = workload.newChecker(partitions, null);
        }
        lastPoll = poll;
        boolean hasHeartbeat = false;
        for (var row : response.rows()) {
            Change change = Change.of(row);
            hasHeartbeat = change.isHeartbeat();
            int order = Arrays.compareUnsigned(positionOf(row), position);
            // A node whose horizon is behind the consumer repeats its position as the heartbeat.
            if (order > 0) {
                checker.accept(poll, change, !Boolean.FALSE.equals(row.get("last_in_change")));
            } else if (order < 0 || !hasHeartbeat) {
                throw new Violation("position goes back", change + " in " + poll);
            }
            position = positionOf(row);
        }
        return hasHeartbeat;
    }

    private static byte[] positionOf(Map<String, @Nullable Object> row) {
        ByteBuffer value = (ByteBuffer) row.get("position");
        byte[] bytes = new byte[value.remaining()];
        value.get(0, bytes);
        return bytes;
    }
}
