package io.helenus.test.input;

import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.test.node.InEveryLayout;
import io.helenus.test.node.Layout;
import io.helenus.test.node.QueryCluster;
import io.helenus.test.where.Server;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;

/// On a cluster, too, no malformed statement or value causes a server error or closes the connection.
@Tag("ci")
final class ClusterMistakenInputTest {
    /// In a full run each script is used in one layout for each seed; else only one script is used in each layout.
    @InEveryLayout
    void everyMistakeHasItsError(Layout layout, QueryCluster cluster) throws IOException {
        List<Path> scripts = MistakenStatements.scripts();
        List<Layout> layouts = Layout.onCluster();
        List<String> failed = new ArrayList<>();
        for (long seed : layout.seeds()) {
            int first = (int) ((seed + layouts.indexOf(layout)) % layouts.size());
            int end = Layout.isFullRun() ? scripts.size() : first + 1;
            for (int i = first; i < end; i += layouts.size()) {
                try (Server server = Server.of(cluster, layout)) {
                    MistakenInputTest.ask(
                            server, new MistakenStatements(seed, scripts.get(i)), failed);
                }
            }
        }
        assertThat(failed).isEmpty();
    }
}
