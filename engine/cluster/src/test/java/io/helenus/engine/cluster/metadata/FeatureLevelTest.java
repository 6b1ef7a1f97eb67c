package io.helenus.engine.cluster.metadata;

import static io.helenus.engine.cluster.ClusterFixture.endpoint;
import static io.helenus.engine.cluster.ClusterFixture.host;
import static io.helenus.engine.cluster.metadata.ServiceCluster.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.cluster.ClusterCodec;
import io.helenus.engine.cluster.ClusterFixture;
import io.helenus.engine.cluster.ClusterPlans;
import io.helenus.engine.cluster.ClusterTransformation;
import io.helenus.engine.cluster.FeatureLevel;
import io.helenus.engine.cluster.Release;
import io.helenus.engine.cluster.agreement.Outcome;
import io.helenus.engine.cluster.messaging.MessagingVersion;
import io.helenus.engine.cluster.metadata.ServiceCluster.Member;
import io.helenus.engine.storage.metadatalog.MetadataLog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The feature level of three nodes that start with the previous release.
final class FeatureLevelTest {
    private static final String OLD = "5.0.6";
    private static final String PREVIOUS = new Release("2.0.0", FeatureLevel.OLDEST_SERVED).text();
    private static final String NEW = Release.CURRENT.text();

    @TempDir private Path directory;

    private static List<Member> threeNodes(ServiceCluster cluster) throws IOException {
        List<Member> nodes = List.of(cluster.create(), cluster.join(2), cluster.join(3));
        Member one = nodes.getFirst();
        for (int number = 1; number <= nodes.size(); number++) {
            var _ = announce(cluster, one, number, PREVIOUS);
        }
        assertThat(one.service.state().featureLevel()).isEqualTo(FeatureLevel.INITIAL);
        assertThat(ClusterCodec.encode(one.service.state())[0])
                .as("state format")
                .isEqualTo((byte) 2);
        assertThat(fileVersion(one)).isEqualTo(2);
        // Below the oldest served level, only a node's start barrier proposes this.
        var _ = cluster.await(one.service.propose(ClusterPlans.raiseFeatureLevel()));
        cluster.run(3 * SECOND);
        return nodes;
    }

    private static Outcome announce(
            ServiceCluster cluster, Member via, int number, String release) {
        Outcome outcome =
                cluster.await(
                        via.service.propose(_ ->
                                new ClusterTransformation.Update(
                                        host(number),
                                        endpoint(number),
                                        endpoint(number),
                                        release)));
        cluster.run(3 * SECOND);
        return outcome;
    }

    private static int fileVersion(Member member) throws IOException {
        return ByteBuffer.wrap(member.disk.read(MetadataLog.NAME)).getInt(4);
    }

    @Test
    void itRisesWithTheLastUpgradedNodeAndThenRefusesOlderReleases() throws IOException {
        try (ServiceCluster cluster = new ServiceCluster(directory)) {
            List<Member> nodes = threeNodes(cluster);
            Member one = nodes.getFirst();
            var _ = announce(cluster, one, 1, NEW);
            var _ = announce(cluster, one, 2, NEW);
            assertThat(one.service.state().featureLevel()).isEqualTo(FeatureLevel.OLDEST_SERVED);
            assertThat(fileVersion(one)).isEqualTo(11);

            var _ = announce(cluster, one, 3, NEW);

            for (Member node : nodes) {
                ByteBuffer stored = ByteBuffer.wrap(ClusterCodec.encode(node.service.state()));
                assertThat(ClusterCodec.decodeState(stored, List.of()).featureLevel())
                        .isEqualTo(FeatureLevel.CURRENT);
                assertThat(fileVersion(node)).isEqualTo(12);
            }
            assertThat(announce(cluster, one, 3, OLD).told("Refused"))
                    .contains(
                            "supports feature level 1, but the cluster requires level "
                                    + FeatureLevel.CURRENT);
            Outcome join =
                    cluster.await(
                            one.service.propose(_ ->
                                    new ClusterTransformation.Register(ClusterFixture.node(4))));
            assertThat(join.told("Refused")).contains("upgrade that node");
        }
    }

    @Test
    void itWaitsForANodeThatIsDown() throws IOException {
        try (ServiceCluster cluster = new ServiceCluster(directory)) {
            Member one = threeNodes(cluster).getFirst();
            var _ = announce(cluster, one, 3, NEW);
            cluster.down.add(endpoint(3));
            cluster.cutOff.add(endpoint(3));
            var _ = announce(cluster, one, 2, NEW);
            var _ = announce(cluster, one, 1, NEW);
            assertThat(one.service.state().featureLevel()).isEqualTo(FeatureLevel.OLDEST_SERVED);

            cluster.down.clear();
            cluster.cutOff.clear();
            cluster.run(3 * SECOND);

            assertThat(one.service.state().featureLevel()).isEqualTo(FeatureLevel.CURRENT);
        }
    }

    @Test
    void aNodeThatWasRolledBackIsNeverSentTheNewLevel() throws IOException {
        try (ServiceCluster cluster = new ServiceCluster(directory)) {
            List<Member> nodes = threeNodes(cluster);
            Member one = nodes.getFirst();
            Member three = nodes.getLast();
            var _ = announce(cluster, one, 3, NEW);
            three.version = MessagingVersion.OLDEST_PEER;
            var _ = announce(cluster, one, 2, NEW);
            var _ = announce(cluster, one, 1, NEW);
            assertThat(one.service.state().featureLevel()).isEqualTo(FeatureLevel.OLDEST_SERVED);

            // As if the rollback had happened while the proposal was in flight.
            var _ = cluster.await(one.service.propose(ClusterPlans.raiseFeatureLevel()));
            cluster.run(20 * SECOND);

            assertThat(one.service.state().featureLevel()).isEqualTo(FeatureLevel.CURRENT);
            assertThat(three.service.state().featureLevel()).isEqualTo(FeatureLevel.OLDEST_SERVED);
        }
    }

    @Test
    void theAnnouncedVersionIsThatOfTheBuild() throws IOException {
        assertThat(Files.readString(Path.of("pom.xml")))
                .contains("<version>" + Release.CURRENT.version() + "</version>");
    }
}
