package io.helenus.test.where;

import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.test.node.InEveryLayout;
import io.helenus.test.node.Layout;
import io.helenus.test.node.QueryCluster;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;

/// Random WHERE clauses and conditional writes have the same results on a cluster as on a single node.
@Tag("ci")
final class ClusterWhereTest {
    private static final int SELECTS = Layout.isFullRun() ? 500 : 250;
    private static final int WRITES = 30;
    private static final int CONDITIONAL_WRITES = Layout.isFullRun() ? 200 : 50;

    @InEveryLayout
    void randomWhereClausesMatchTheModel(Layout layout, QueryCluster cluster) throws IOException {
        try (Server ours = Server.of(cluster, layout);
                Server single = new Server(cluster.reference().nativeAddress().orElseThrow())) {
            ours.createKeyspace(WhereProgram.KEYSPACE);
            single.createKeyspace(WhereProgram.KEYSPACE);
            for (long seed : layout.seeds()) {
                Trial trial =
                        new Trial(seed, WhereProgram.KEYSPACE + ".t" + seed, List.of(ours, single));
                trial.run(SELECTS, WRITES);
                assertThat(trial.differences()).as("seed %d", seed).isEmpty();
                assertThat(trial.words()).as("errors of seed %d", seed).isEmpty();
            }
        }
    }

    @InEveryLayout
    void randomConditionalWritesMatchASingleNode(Layout layout, QueryCluster cluster)
            throws IOException {
        try (Server ours = Server.of(cluster, layout);
                Server single = new Server(cluster.reference().nativeAddress().orElseThrow())) {
            ours.createKeyspace(WhereProgram.KEYSPACE);
            single.createKeyspace(WhereProgram.KEYSPACE);
            for (long seed : layout.seeds()) {
                ConditionalTrial trial =
                        new ConditionalTrial(seed, WhereProgram.KEYSPACE, ours, single);
                trial.run(CONDITIONAL_WRITES);
                assertThat(trial.differences()).as("seed %d", seed).isEmpty();
                assertThat(trial.words()).as("errors of seed %d", seed).isEmpty();
                assertThat(trial.asked())
                        .as("writes of seed %d", seed)
                        .isEqualTo(CONDITIONAL_WRITES);
            }
        }
    }
}
