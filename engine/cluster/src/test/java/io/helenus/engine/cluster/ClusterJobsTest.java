package io.helenus.engine.cluster;

import static io.helenus.engine.cluster.ClusterFixture.apply;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.GoldenFile;
import io.helenus.engine.cluster.ClusterTransformation.ChangeJobs;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// The jobs in the cluster state, and their formats.
final class ClusterJobsTest {
    private static final ChangeJobs ADD = new ChangeJobs(Map.of("1", "{}", "2", "{}"), List.of());
    private static final ChangeJobs REPLACE = new ChangeJobs(Map.of("2", "[]"), List.of("1"));

    private static ClusterState cluster(int level) {
        ClusterNode node = ClusterFixture.node(1);
        return apply(
                ClusterFixture.first(),
                new ClusterTransformation.Update(
                        node.hostId(),
                        node.endpoint(),
                        node.nativeEndpoint(),
                        new Release("2.0.0", level).text()),
                new ClusterTransformation.RaiseFeatureLevel(level));
    }

    @Test
    void jobsOutliveOtherChangesAndAreThoseOfTheGoldenFiles() throws IOException {
        var pause = new ClusterTransformation.PauseAutomation(true);
        ClusterState state = apply(cluster(FeatureLevel.TEN), ADD, REPLACE, pause);
        byte[] stored = GoldenFile.requireSame("jobs-state-v9.bin", ClusterCodec.encode(state));
        byte[] change = GoldenFile.requireSame("change-jobs-v1.bin", ClusterCodec.encode(REPLACE));

        assertThat(ClusterCodec.decodeState(ByteBuffer.wrap(stored), List.of()).automation().jobs())
                .isEqualTo(Map.of("2", "[]"));
        assertThat(ClusterCodec.decode(ByteBuffer.wrap(change), state.schema())).isEqualTo(REPLACE);
    }
}
