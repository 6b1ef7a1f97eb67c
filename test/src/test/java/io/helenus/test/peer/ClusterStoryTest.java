package io.helenus.test.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.Helenus;
import io.helenus.test.node.InEveryLayout;
import io.helenus.test.node.Layout;
import io.helenus.test.node.QueryCluster;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;

/// Random writes, deletions, conditional writes, counters, flushes and compactions leave a cluster with the same query
/// results as a single node.
@Tag("ci")
final class ClusterStoryTest {
    private static final int STATEMENTS = Layout.isFullRun() ? 150 : 30;

    @InEveryLayout
    void randomScenariosMatchASingleNode(Layout layout, QueryCluster cluster) throws IOException {
        Helenus reference = cluster.reference();
        try (Server ours =
                        new Server(
                                "cluster",
                                cluster.coordinator(layout),
                                layout,
                                HelenusUpkeep.of(cluster.nodes()));
                Server single =
                        new Server(
                                "single node",
                                reference.nativeAddress().orElseThrow(),
                                HelenusUpkeep.of(List.of(reference)))) {
            long now = Instant.now().getEpochSecond();
            Story.Tellers tellers = new Story.Tellers(ours, single, "stories", now);
            for (long seed : layout.seeds()) {
                for (Subject subject : Subject.values()) {
                    Story story = new Story(seed, subject, STATEMENTS, tellers);
                    Story.Difference found = story.tell();
                    assertThat(found).as(() -> story.title() + "\n" + story.text()).isNull();
                }
            }
        }
    }
}
