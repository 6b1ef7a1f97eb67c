package io.helenus.test.simulation.data;

import static io.helenus.engine.coordinator.ConsistencyLevel.ONE;
import static io.helenus.test.simulation.Simulation.SECOND;

import io.helenus.engine.error.CqlException;
import io.helenus.test.simulation.Simulation;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Reads when all is quiet, when every read has to succeed.
public final class QuietReader {
    private static final int SECONDS_MAX = 10;

    private final DataCluster cluster;
    private final Simulation simulation;

    public QuietReader(DataCluster cluster) {
        this.cluster = cluster;
        simulation = cluster.simulation;
    }

    /// Through any node.
    public Answer read(Query query) {
        return read(cluster.anyNode(), query);
    }

    public Answer read(DataNode node, Query query) {
        Waiting waiting = new Waiting(query);
        cluster.ask(node, query, waiting);
        boolean _ = simulation.runUntil(() -> waiting.answer != null, SECONDS_MAX * SECOND);
        if (waiting.answer == null) {
            cluster.tellWaiting();
            throw simulation.failure("there is no answer to " + query);
        }
        return waiting.answer;
    }

    /// Of a request that has to fail.
    public CqlException failure(DataNode node, Query query) {
        List<CqlException> failures = new ArrayList<>();
        cluster.ask(
                node,
                query,
                new Reply() {
                    @Override
                    public void answered(Answer given) {
                        throw simulation.failure("%s is answered: %s".formatted(query, given));
                    }

                    @Override
                    public void failed(CqlException why) {
                        failures.add(why);
                    }

                    @Override
                    public void lost() {
                        throw simulation.failure(query + " is lost when all is quiet");
                    }
                });
        if (!simulation.runUntil(() -> !failures.isEmpty(), SECONDS_MAX * SECOND)) {
            throw simulation.failure("there is no answer to " + query);
        }
        return failures.getFirst();
    }

    private final class Waiting implements Reply {
        private final Query query;
        @Nullable Answer answer;

        Waiting(Query query) {
            this.query = query;
        }

        @Override
        public void answered(Answer given) {
            answer = given;
        }

        @Override
        public void failed(CqlException why) {
            throw simulation.failure(
                    "%s fails when all is quiet: %s".formatted(query, why.getMessage()));
        }

        @Override
        public void lost() {
            throw simulation.failure(query + " is lost when all is quiet");
        }
    }

    /// Has each replica of some partitions tell what it has by itself, and compares.
    public void requireEqualReplicas(String select, int partitions, String when) {
        for (int p = 0; p < partitions; p++) {
            String first = null;
            DataNode firstNode = null;
            for (DataNode node : cluster.replicas(p)) {
                String has = read(node, Query.of(ONE, select, p)).toString();
                if (first == null) {
                    first = has;
                    firstNode = node;
                } else if (!first.equals(has)) {
                    throw simulation.failure(
                            "%s replicas differ: %s of %d: %s has %s, %s has %s"
                                    .formatted(when, select, p, firstNode, first, node, has));
                }
            }
        }
    }
}
