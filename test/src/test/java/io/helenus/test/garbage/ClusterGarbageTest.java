package io.helenus.test.garbage;

import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.test.node.InEveryLayout;
import io.helenus.test.node.Layout;
import io.helenus.test.node.QueryCluster;
import io.helenus.test.where.Question;
import io.helenus.test.where.Server;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;

/// A member of a cluster goes on serving after it has received malformed frames from clients.
@Tag("ci")
final class ClusterGarbageTest {
    @InEveryLayout
    void malformedFramesEndOnlyTheirConnections(Layout layout, QueryCluster cluster)
            throws IOException {
        try (Server client = Server.of(cluster, layout)) {
            client.createKeyspace("garbage");
            client.ask(new Question("CREATE TABLE garbage.t (k int PRIMARY KEY)"));
            client.ask(new Question("INSERT INTO garbage.t (k) VALUES (1)"));

            for (long seed : layout.seeds()) {
                GarbageTest.sendRandomBytes(cluster.coordinator(layout), seed);
            }
            GarbageTest.sendCutFrames(cluster.coordinator(layout));

            client.ask(new Question("INSERT INTO garbage.t (k) VALUES (2)"));
            assertThat(client.ask(new Question("SELECT k FROM garbage.t")).rows())
                    .isEqualTo(List.of("k=00000001", "k=00000002"));
        }
    }
}
