package io.helenus.test.simulation.data;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.engine.coordinator.ConsistencyLevel.LOCAL_QUORUM;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;

import io.helenus.engine.error.CqlException;
import java.math.BigInteger;

/// Add to counters and read them. What was acknowledged counts once; what failed counts once or not at all.
public final class CounterClients extends Clients {
    public static final String TABLE = "CREATE TABLE counts (p int PRIMARY KEY, n counter)";
    private static final String SELECT = "SELECT n FROM counts WHERE p = ?";
    private static final int COUNTERS = 2;
    private static final int ADDED_MAX = 5;

    private final Count[] counts = new Count[COUNTERS];

    /// What clients know of one counter.
    private static final class Count {
        private long least; // acknowledged or seen
        private long most;
        private long acknowledged;
        private BigInteger sums = BigInteger.ONE; // a bit for each that failed writes may add up to

        void failed(int added) {
            sums = sums.or(sums.shiftLeft(added));
        }

        void refused(int added) {
            most -= added;
        }

        void acknowledged(int added) {
            acknowledged += added;
            least = Math.max(least, acknowledged);
        }
    }

    CounterClients(DataCluster cluster) {
        super(cluster);
        for (int i = 0; i < COUNTERS; i++) {
            counts[i] = new Count();
        }
    }

    @Override
    public void act() {
        int p = simulation.random.nextInt(COUNTERS);
        if (simulation.happens(0.7)) {
            add(p, 1 + simulation.random.nextInt(ADDED_MAX));
        } else {
            read(p);
        }
    }

    private void add(int p, int added) {
        Count count = counts[p];
        count.most += added;
        boolean isLocal = added % 2 == 0 && !cluster.hasTwoDatacenters(); // which is the same then
        cluster.ask(
                Query.of(
                        isLocal ? LOCAL_QUORUM : QUORUM,
                        "UPDATE counts SET n = n + %d WHERE p = ?".formatted(added),
                        p),
                new Reply() {
                    @Override
                    public void answered(Answer answer) {
                        count.acknowledged(added);
                        done();
                    }

                    @Override
                    public void failed(CqlException why) {
                        if (why instanceof CqlException.Unavailable) {
                            count.refused(added);
                            done();
                        } else {
                            lost();
                        }
                    }

                    @Override
                    public void lost() {
                        count.failed(added);
                        done();
                    }
                });
    }

    private static long value(Answer answer) {
        return answer.rows().isEmpty() ? 0 : answer.rows().getFirst()[0];
    }

    private void read(int p) {
        Count count = counts[p];
        long least = count.least;
        long placement = cluster.agreed.placement();
        Query query = Query.of(QUORUM, SELECT, p);
        cluster.ask(
                query,
                new Reply() {
                    @Override
                    public void answered(Answer answer) {
                        long value = value(answer);
                        if (value < least || value > count.most) {
                            throw failure(
                                    query,
                                    "it is %d, must be from %d to %d"
                                            .formatted(value, least, count.most));
                        }
                        if (cluster.agreed.isStill(placement)) {
                            count.least = Math.max(count.least, value);
                        }
                        done();
                    }

                    @Override
                    public void failed(CqlException why) {
                        done();
                    }

                    @Override
                    public void lost() {
                        done();
                    }
                });
    }

    /// One replica adds, whoever was asked.
    @Override
    public boolean leadThemselves() {
        return false;
    }

    @Override
    public void requireEqualReplicas(QuietReader quiet, String when) {
        quiet.requireEqualReplicas(SELECT, COUNTERS, when);
    }

    @Override
    public void checkEnd(QuietReader quiet) {
        for (int p = 0; p < COUNTERS; p++) {
            Query query = Query.of(ALL, SELECT, p);
            long value = value(quiet.read(query));
            long more = value - counts[p].acknowledged;
            if (more < 0 || !counts[p].sums.testBit((int) more)) {
                throw failure(
                        query,
                        "it is %d, %d was acknowledged, and no failed writes add up to the rest"
                                .formatted(value, counts[p].acknowledged));
            }
        }
    }
}
