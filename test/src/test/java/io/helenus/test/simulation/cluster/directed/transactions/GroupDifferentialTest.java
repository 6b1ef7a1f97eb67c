package io.helenus.test.simulation.cluster.directed.transactions;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.engine.coordinator.ConsistencyLevel.SERIAL;
import static io.helenus.test.simulation.machine.World.MILLI;
import static io.helenus.test.simulation.machine.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.engine.error.ErrorCode;
import io.helenus.engine.replication.transaction.TransactionStatistics.Event;
import io.helenus.test.simulation.cluster.client.Response;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import io.helenus.test.simulation.machine.network.MessageFilter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Random statements have the same results, rows, view rows and changes in groups as one by one.
@ExtendWith(Directed.class)
final class GroupDifferentialTest {
    private static final int ROUNDS = 3;
    private static final int WRITES = 16;
    private static final int READS = 4;
    private static final String FEED = "{'enabled': true, 'preimage': true, 'postimage': true}";
    private static final String COLUMNS = "a, b, s, t, v, l, e, m, u";

    /// In the templates, `#` is a number below 3, `~` one below 2, and `@` the table.
    private static final Pattern NUMBER = Pattern.compile("[#~]");

    private static final String ROW = " WHERE p = 0 AND a = ~ AND b = #";
    private static final List<String> ROW_WRITES =
            List.of(
                    "UPDATE @ SET v = #",
                    "UPDATE @ SET v = #, s = #",
                    "UPDATE @ SET v = v + #",
                    "UPDATE @ SET v = null, e = {#, #}",
                    "UPDATE @ SET l = l + [#, #], e = e + {#}",
                    "UPDATE @ SET l = [#, #] + l, e = e - {#}",
                    "UPDATE @ SET l = [#], m = {#: #}, u = {x: #}",
                    "UPDATE @ SET l = l - [#], m[#] = #, u.y = #",
                    "UPDATE @ SET l[~] = #",
                    "DELETE l[0] FROM @",
                    "DELETE m[#], e, u.x FROM @",
                    "DELETE FROM @");
    private static final List<String> OTHER_WRITES =
            List.of(
                    "INSERT INTO @ (p, a, b, v, l) VALUES (0, ~, #, #, [#, #])",
                    "INSERT INTO @ (p, a, b) VALUES (0, ~, #) USING TTL 9999#",
                    "UPDATE @ SET v = # WHERE p = 0 AND a IN (0, 1) AND b IN (#, #)",
                    "UPDATE @ SET t = t + [#] WHERE p = 0",
                    "UPDATE @ SET t = t - [#], s = # WHERE p = 0",
                    "DELETE s, t FROM @ WHERE p = 0",
                    "DELETE FROM @ WHERE p = 0 AND a = ~",
                    "DELETE FROM @ WHERE p = 0 AND a = ~ AND b >= # AND b <= #",
                    "DELETE FROM @ WHERE p = 0 AND (a, b) > (~, #)",
                    "DELETE FROM @ WHERE p = 0");
    private static final List<String> CONDITIONS =
            List.of("EXISTS", "v != #", "v != 9", "s != #", "e != {#} AND m[#] != #", "l = null");
    private static final List<String> SELECTS =
            List.of(
                    "SELECT * FROM @" + ROW,
                    "SELECT m[#], u.y, s FROM @" + ROW,
                    "SELECT * FROM @ WHERE p = 0",
                    "SELECT b, l FROM @ WHERE p = 0 ORDER BY a DESC LIMIT 3",
                    "SELECT * FROM @ WHERE p = 0 AND a IN (0, 1) AND b IN (#, #) ORDER BY a DESC",
                    "SELECT b, v FROM @ WHERE p = 0 AND a = ~ AND b >= # AND b <= #",
                    "SELECT a, b FROM @ WHERE p = 0 AND v = # ALLOW FILTERING",
                    "SELECT a, count(*), sum(v) FROM @ WHERE p = 0 GROUP BY a",
                    "SELECT DISTINCT s, t FROM @ WHERE p = 0");

    private static final String PADDING = "x".repeat(1_000);

    /// Has a recognisably large proposal, and changes no row.
    private static final String BLOCKER =
            "DELETE pad['%s'] FROM @ WHERE p = 0 AND a = 9 AND b = 9 IF v = null"
                    .formatted(PADDING);

    @Test
    void lwts(Script script) {
        compare(script, "off");
    }

    @Test
    void transactions(Script script) {
        compare(script, "full");
    }

    private static void compare(Script script, String mode) {
        script.settings.put("cas_contention_timeout", "60s");
        script.cluster.segmentBytes = 4 << 20; // a round fits one group
        script.start(3, "CREATE TYPE pair (x int, y int)");
        for (boolean hasFeed : List.of(false, true)) {
            String grouped = create(script, "grouped", mode, hasFeed);
            String single = create(script, "single", mode, hasFeed);
            for (int round = 0; round < ROUNDS; round++) {
                runRound(script, grouped, single, !mode.equals("off"));
            }
            script.awaitReplay();
            List<String> queries = new ArrayList<>(List.of("SELECT * FROM @"));
            if (hasFeed) {
                queries.add(
                        "SELECT operation(), deleted_columns(), last_in_change(), %s FROM CHANGES OF @"
                                .formatted(COLUMNS));
            }
            for (String query : queries) {
                assertThat(script.execute(ALL, query.replace("@", grouped)))
                        .as(query)
                        .isEqualTo(script.execute(ALL, query.replace("@", single)));
            }
        }
    }

    private static String create(Script script, String prefix, String mode, boolean hasFeed) {
        String table = prefix + "_" + hasFeed;
        script.define(
                """
                CREATE TABLE %s (p int, a int, b int, s int STATIC, t list<int> STATIC, v int CHECK v < 3, l list<int>,
                  e set<int>, m map<int, int>, u pair, pad map<text, int>, PRIMARY KEY (p, a, b))
                WITH CLUSTERING ORDER BY (a ASC, b DESC) AND transactional_mode = '%s' AND cdc = %s\
                """
                        .formatted(table, mode, hasFeed ? FEED : "false"),
                """
                CREATE MATERIALIZED VIEW %1$s_view AS SELECT v, p, a, b, l, m FROM %1$s
                WHERE v IS NOT NULL AND p IS NOT NULL AND a IS NOT NULL AND b IS NOT NULL PRIMARY KEY (v, p, a, b)\
                """
                        .formatted(table));
        return table;
    }

    /// One node executes writes in the order of their arrival. A read may come between any two of them.
    private static void runRound(Script script, String grouped, String single, boolean isFull) {
        List<String> writes =
                Stream.generate(() -> fill(script, write(script, isFull))).limit(WRITES).toList();
        List<String> reads =
                Stream.generate(() -> fill(script, script.chance.pick(SELECTS)))
                        .limit(READS)
                        .toList();
        List<CompletableFuture<Response>> responses = runGrouped(script, grouped, writes, reads);
        script.execute(ALL, BLOCKER.replace("@", single));
        List<String> seen = new ArrayList<>();
        for (int i = 0; i <= WRITES; i++) {
            for (String read : reads) {
                seen.add(
                        read
                                + outcome(
                                        script.attempt(
                                                script.node(0), ALL, read.replace("@", single))));
            }
            if (i < WRITES) {
                // Changing coordinators get no standing promise, and so read no cached rows.
                Response alone =
                        script.attempt(script.node(i % 2), ALL, writes.get(i).replace("@", single));
                assertThat(outcome(responses.get(READS + i).join()))
                        .as("the last of %s", writes.subList(0, i + 1))
                        .isEqualTo(outcome(alone));
            }
        }
        for (int i = 0; i < READS; i++) {
            assertThat(reads.get(i) + outcome(responses.get(i).join()))
                    .as("amid %s", writes)
                    .isIn(seen);
        }
        script.sleep(SECOND);
        for (String query : List.of("SELECT * FROM @_view", "SELECT * FROM @")) {
            assertThat(script.execute(ALL, query.replace("@", grouped)))
                    .as("%s after %s", query, writes)
                    .isEqualTo(script.execute(ALL, query.replace("@", single)));
        }
    }

    /// Delays a proposal, so that all statements queue behind it.
    private static List<CompletableFuture<Response>> runGrouped(
            Script script, String table, List<String> writes, List<String> reads) {
        var node = script.node(0);
        var statistics = node.node().transactions().statistics();
        long before = statistics.count(Event.GROUPED);
        List<CompletableFuture<Response>> responses = new ArrayList<>();
        AtomicBoolean isProposed = new AtomicBoolean();
        try (var _ =
                script.faults.filter(frame -> {
                    if (frame.isRequest(Verb.PAXOS) && frame.payloadBytes() > PADDING.length()) {
                        isProposed.set(true);
                        return 800 * MILLI;
                    }
                    return MessageFilter.DELIVER;
                })) {
            var _ = script.send(node, QUORUM, BLOCKER.replace("@", table));
            script.awaitMoment("the proposal", isProposed::get);
            script.sleep(50 * MILLI);
        }
        for (String read : reads) {
            responses.add(script.send(node, SERIAL, read.replace("@", table)));
        }
        for (String write : writes) {
            responses.add(script.send(node, QUORUM, write.replace("@", table)));
            script.sleep(30 * MILLI);
        }
        long succeeded =
                responses.stream().map(CompletableFuture::join).filter(Response::isOk).count();
        assertThat(statistics.count(Event.GROUPED) - before).as("grouped").isEqualTo(succeeded);
        return responses;
    }

    private static String write(Script script, boolean isFull) {
        String row = script.chance.pick(ROW_WRITES) + ROW;
        String other = script.chance.pick(OTHER_WRITES);
        String conditional = row + " IF " + script.chance.pick(CONDITIONS);
        return switch (script.chance.nextInt(isFull ? 8 : 5)) {
            case 0 -> "INSERT INTO @ (p, a, b, v, m) VALUES (0, ~, #, #, {#: #}) IF NOT EXISTS";
            case 1, 2 -> conditional;
            case 3 -> "BEGIN BATCH %s; %s; APPLY BATCH".formatted(conditional, other);
            case 4 ->
                    "BEGIN BATCH UPDATE @ SET s = # WHERE p = 0 IF s != #; %s; APPLY BATCH"
                            .formatted(other);
            case 5 -> row;
            case 6 -> other;
            default ->
                    "BEGIN TRANSACTION LET r = (SELECT * FROM @%s); SELECT r.v, r.l, r.s; %s; %s; COMMIT TRANSACTION"
                            .formatted(ROW, row, script.chance.pick(ROW_WRITES) + ROW);
        };
    }

    private static String fill(Script script, String template) {
        return NUMBER.matcher(template)
                .replaceAll(found ->
                        String.valueOf(script.chance.nextInt(found.group().equals("#") ? 3 : 2)));
    }

    private static String outcome(Response response) {
        if (response.failedWith(ErrorCode.INVALID)) {
            return response.failure().message().replace("grouped", "single");
        }
        assertThat(response.isOk()).as("%s", response).isTrue();
        return response.rows().stream()
                .map(row -> row.values().stream().toList())
                .toList()
                .toString();
    }
}
