package io.helenus.test.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.driver.api.core.DefaultConsistencyLevel;
import com.datastax.oss.driver.api.core.DriverException;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.servererrors.QueryConsistencyException;
import com.datastax.oss.driver.api.core.servererrors.ReadTimeoutException;
import com.datastax.oss.driver.api.core.servererrors.WriteTimeoutException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentSkipListMap;

/// What requests to a table with three replicas end with where one of them answers: the write type, the consistency
/// level, and how many have answered of how many.
final class TimeoutTable {
    private static final String LINES =
            """
            QUORUM | INSERT INTO late.t (k, v) VALUES (1, 1)                  | SIMPLE QUORUM 1 of 2
            QUORUM | INSERT INTO late.t (k, v) VALUES (2, 1) IF NOT EXISTS    | CAS SERIAL 1 of 2
            ANY    | UPDATE late.t SET v = 1 WHERE k = 3 IF v = null          | CAS SERIAL 1 of 2
            SERIAL | SELECT v FROM late.t WHERE k = 4                         | read SERIAL 0 of 2
            LOCAL_SERIAL | SELECT v FROM late.t WHERE k = 4                   | read LOCAL_SERIAL 0 of 2
            ONE    | BEGIN BATCH INSERT INTO late.t (k, v) VALUES (5, 1); INSERT INTO late.t (k, v) VALUES (6, 1); APPLY BATCH | BATCH_LOG TWO 0 of 2
            QUORUM | BEGIN BATCH INSERT INTO late.t (k, v) VALUES (7, 1); APPLY BATCH | SIMPLE QUORUM 1 of 2
            ONE    | BEGIN UNLOGGED BATCH INSERT INTO late.t (k, v) VALUES (8, 1); INSERT INTO late.t (k, v) VALUES (9, 1); APPLY BATCH | done
            ALL    | BEGIN UNLOGGED BATCH INSERT INTO late.t (k, v) VALUES (8, 1); INSERT INTO late.t (k, v) VALUES (9, 1); APPLY BATCH | UNLOGGED_BATCH ALL 1 of 3
            ONE    | BEGIN COUNTER BATCH UPDATE late.c SET n = n + 1 WHERE k = 1; UPDATE late.c SET n = n + 1 WHERE k = 2; APPLY BATCH | done
            QUORUM | BEGIN COUNTER BATCH UPDATE late.c SET n = n + 1 WHERE k = 3; UPDATE late.c SET n = n + 1 WHERE k = 4; APPLY BATCH | COUNTER QUORUM 1 of 2
            """;

    private TimeoutTable() {}

    /// Asks for all of it at once.
    static void check(NodeSessions sessions, int node) throws InterruptedException {
        var expected = new ConcurrentSkipListMap<String, String>();
        var answers = new ConcurrentSkipListMap<String, String>();
        List<Thread> clients = new ArrayList<>();
        for (String line : LINES.split("\n")) {
            String[] parts = line.split(" *\\| *");
            String request = parts[0] + " " + parts[1];
            expected.put(request, parts[2]);
            SimpleStatement statement =
                    SimpleStatement.newInstance(parts[1])
                            .setConsistencyLevel(DefaultConsistencyLevel.valueOf(parts[0]));
            clients.add(
                    Thread.ofVirtual()
                            .start(() -> answers.put(request, answer(sessions, node, statement))));
        }
        for (Thread client : clients) {
            client.join();
        }
        assertThat(answers).containsExactlyEntriesOf(expected);
    }

    private static String answer(NodeSessions sessions, int node, SimpleStatement statement) {
        try {
            var _ = sessions.execute(node, statement);
            return "done";
        } catch (WriteTimeoutException e) {
            return e.getWriteType() + " " + answers(e);
        } catch (ReadTimeoutException e) {
            return "read " + answers(e);
        } catch (DriverException e) {
            return e.toString();
        }
    }

    private static String answers(QueryConsistencyException e) {
        return "%s %d of %d".formatted(e.getConsistencyLevel(), e.getReceived(), e.getBlockFor());
    }
}
