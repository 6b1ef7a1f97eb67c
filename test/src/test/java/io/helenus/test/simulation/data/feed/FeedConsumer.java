package io.helenus.test.simulation.data.feed;

import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.error.CqlException;
import io.helenus.test.simulation.data.Answer;
import io.helenus.test.simulation.data.Clients;
import io.helenus.test.simulation.data.DataCluster;
import io.helenus.test.simulation.data.Query;
import io.helenus.test.simulation.data.QuietReader;
import io.helenus.test.simulation.data.Reply;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Follows a feed through any node. It takes the next page or resumes from its last position, at random.
final class FeedConsumer extends Clients {
    static final String HEARTBEAT = "heartbeat";
    private static final int POSITION = 5;

    private final String table;
    private final ConsistencyLevel level;
    private final String restriction;
    private final List<Change> changes = new ArrayList<>();
    private byte @Nullable [] position;
    private boolean isPolling;

    /// @param restriction a `WHERE` clause, or empty
    FeedConsumer(DataCluster cluster, String table, String restriction, ConsistencyLevel level) {
        super(cluster);
        this.level = level;
        this.table = table;
        this.restriction = restriction;
    }

    /// All rows so far, with heartbeats.
    List<Change> rows() {
        return changes;
    }

    List<Change> changes() {
        return changes.stream().filter(row -> !row.operation().equals(HEARTBEAT)).toList();
    }

    @Override
    public void act() {
        if (isPolling) { // a client from before the last stop
            done();
        } else {
            isPolling = true;
            resume();
        }
    }

    private void endPoll() {
        isPolling = false;
        done();
    }

    private void resume() {
        poll(query().page(1 + simulation.random.nextInt(12), null));
    }

    private Query query() {
        return Query.of(
                level,
                "SELECT operation(), p, c, v, write_timestamp(), position() FROM CHANGES OF %s %s SINCE %s WITH HEARTBEAT"
                        .formatted(
                                table,
                                restriction,
                                position == null
                                        ? "null"
                                        : "0x" + HexFormat.of().formatHex(position)));
    }

    private void poll(Query query) {
        cluster.ask(
                query,
                new Reply() {
                    @Override
                    public void answered(Answer answer) {
                        take(answer);
                        if (answer.next() == null) {
                            endPoll();
                        } else if (simulation.happens(0.8)) {
                            poll(query.page(query.pageSize(), answer.next()));
                        } else {
                            resume();
                        }
                    }

                    @Override
                    public void failed(CqlException why) {
                        endPoll();
                    }

                    @Override
                    public void lost() {
                        endPoll();
                    }
                });
    }

    private void take(Answer answer) {
        for (int i = 0; i < answer.rows().size(); i++) {
            long[] row = answer.rows().get(i);
            String operation = new String(answer.values().get(i)[0], StandardCharsets.UTF_8);
            Change change = new Change(operation, row[1], row[2], row[3], row[4]);
            byte[] next = answer.values().get(i)[POSITION];
            if (position != null && Arrays.compareUnsigned(next, position) < 0) {
                throw simulation.failure(
                        "%s: the position goes back at %s".formatted(this, change));
            }
            simulation.say(() -> "%s gets %s".formatted(this, change));
            // A node whose horizon is behind the consumer repeats its position as the heartbeat.
            if (!operation.equals(HEARTBEAT) || !Arrays.equals(next, position)) {
                changes.add(change);
            }
            position = next;
        }
    }

    /// Reads to the horizon with one query, when all is quiet.
    @Override
    public void checkEnd(QuietReader reader) {
        take(reader.read(query()));
    }

    @Override
    public void requireEqualReplicas(QuietReader reader, String when) {
        // A consumer writes nothing.
    }

    @Override
    public String toString() {
        return ("the consumer of " + table + " " + restriction).strip();
    }
}
