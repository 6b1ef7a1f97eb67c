package io.helenus.test.simulation.data;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.engine.coordinator.ConsistencyLevel.ONE;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.test.simulation.Simulation.SECOND;

import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.error.CqlException;
import java.util.ArrayList;
import java.util.List;

/// Write logged batches to two partitions each. In the end both halves of one are there, or none.
public final class BatchClients extends Clients {
    public static final String TABLE = "CREATE TABLE halves (k int PRIMARY KEY, v int)";
    private static final String SELECT = "SELECT v FROM halves WHERE k = ?";
    private static final String BATCH =
            """
            BEGIN BATCH
            INSERT INTO halves (k, v) VALUES (?, ?);
            INSERT INTO halves (k, v) VALUES (?, ?);
            APPLY BATCH\
            """;
    private static final int COMPARED_MAX = 40;
    private static final int SECONDS_MAX = 60;

    /// What the client was told of a batch.
    private enum Told {
        NOTHING,
        WRITTEN,
        REFUSED
    }

    private final List<Told> batches = new ArrayList<>();
    private final List<ConsistencyLevel> levels = new ArrayList<>(); // by batch

    public BatchClients(DataCluster cluster) {
        super(cluster);
    }

    @Override
    public void act() {
        int batch = batches.size();
        batches.add(Told.NOTHING);
        ConsistencyLevel level =
                simulation.happens(0.6) ? QUORUM : simulation.happens(0.5) ? ONE : ALL;
        levels.add(level);
        cluster.ask(
                Query.of(level, BATCH, 2 * batch, batch, 2 * batch + 1, batch),
                new Reply() {
                    @Override
                    public void answered(Answer answer) {
                        batches.set(batch, Told.WRITTEN);
                        done();
                    }

                    @Override
                    public void failed(CqlException why) {
                        if (why instanceof CqlException.Unavailable) {
                            batches.set(batch, Told.REFUSED);
                        }
                        done();
                    }

                    @Override
                    public void lost() {
                        done();
                    }
                });
    }

    /// Waits until nodes have written what others have left.
    @Override
    public void settle(QuietReader quiet) {
        Query count = Query.of(ONE, "SELECT count(*) FROM system.batches");
        for (DataNode node : cluster.nodes) {
            int seconds = 0;
            while (quiet.read(node, count).rows().getFirst()[0] > 0) {
                if (++seconds > SECONDS_MAX) {
                    throw failure(count, "%s still keeps batches".formatted(node));
                }
                simulation.runFor(SECOND);
            }
        }
    }

    /// Whoever keeps a batch may write it at any time.
    @Override
    public boolean leadThemselves() {
        return false;
    }

    @Override
    public void requireEqualReplicas(QuietReader quiet, String when) {
        quiet.requireEqualReplicas(SELECT, Math.min(2 * batches.size(), COMPARED_MAX), when);
    }

    @Override
    public void checkEnd(QuietReader quiet) {
        Query query = Query.of(ALL, "SELECT k, v FROM halves");
        int[] found = new int[batches.size()];
        for (long[] row : quiet.read(query).rows()) {
            found[(int) row[1]]++;
        }
        for (int batch = 0; batch < batches.size(); batch++) {
            Told told = batches.get(batch);
            if (cluster.hasLostRows() && (levels.get(batch) == ONE || told == Told.NOTHING)) {
                continue; // it may have been on one node alone, with the hints for others
            }
            int halves = found[batch];
            if (halves == 1
                    || told == Told.WRITTEN && halves == 0
                    || told == Told.REFUSED && halves > 0) {
                throw failure(
                        query,
                        "%d halves of %d are there, told was %s".formatted(halves, batch, told));
            }
        }
    }
}
