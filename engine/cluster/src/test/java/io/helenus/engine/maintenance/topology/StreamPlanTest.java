package io.helenus.engine.maintenance.topology;

import static io.helenus.engine.cluster.ClusterFixture.apply;
import static io.helenus.engine.cluster.ClusterFixture.endpoint;
import static io.helenus.engine.cluster.ClusterFixture.host;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.helenus.engine.cluster.ClusterFixture;
import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.ClusterTransformation;
import io.helenus.engine.cluster.LevelThreeFixture;
import io.helenus.engine.cluster.NodeState;
import io.helenus.engine.cluster.health.Impairment;
import io.helenus.engine.maintenance.streaming.QuorumOverlap.Copy;
import io.helenus.engine.maintenance.streaming.RangeFetch;
import io.helenus.engine.maintenance.streaming.SourceHealth;
import io.helenus.engine.schema.ReplicationParams;
import io.helenus.engine.schema.SchemaTransformation;
import io.helenus.gossip.Location;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// The sources of a node that joins a data centre with fewer nodes than replicas. Nodes 2 to 4 are in `west`, 5 and 6
/// in `east`; both have replication factor 3, and node 7 joins `east`.
final class StreamPlanTest {
    private final StreamPlan plan = plan();

    private static ClusterNode node(int number) {
        return new ClusterNode(
                host(number),
                endpoint(number),
                endpoint(number),
                new Location(number < 5 ? "west" : "east", "rack1"),
                NodeState.JOINING,
                "",
                List.of(number * 1_000_003L));
    }

    private static StreamPlan plan() {
        ClusterState state = ClusterFixture.first();
        for (int number = 2; number <= 6; number++) {
            state = apply(state, new ClusterTransformation.Register(node(number)));
            state = apply(state, new ClusterTransformation.FinishJoin(host(number)));
        }
        ReplicationParams replication =
                ReplicationParams.networkTopology(Map.of("west", 3, "east", 3));
        state =
                apply(
                        state,
                        new ClusterTransformation.ChangeSchema(
                                new SchemaTransformation.CreateKeyspace("ks", replication, true)));
        state = ClusterFixture.run(state, "CREATE TABLE ks.t (k int PRIMARY KEY)");
        return new StreamPlan(apply(state, new ClusterTransformation.Register(node(7))), node(7));
    }

    private List<RangeFetch.Part> partsWithout(int... down) {
        return plan.of(host(7), health(Impairment.DOWN, down));
    }

    private static SourceHealth health(Impairment impairment, int... impaired) {
        List<UUID> hostIds = Arrays.stream(impaired).mapToObj(ClusterFixture::host).toList();
        return new SourceHealth(
                each -> hostIds.contains(each.hostId()) ? impairment : null, _ -> Copy.COMPLETE);
    }

    @Test
    void allLiveReplicasAreSources() {
        assertThat(partsWithout(2, 3))
                .isNotEmpty()
                .allSatisfy(part ->
                        assertThat(part.from())
                                .containsExactlyInAnyOrder(host(4), host(5), host(6)));
    }

    @Test
    void aLiveReplicaThatCannotStreamIsLeftOut() {
        assertThat(plan.of(host(7), health(Impairment.BEHIND, 2)))
                .isNotEmpty()
                .allSatisfy(part -> assertThat(part.from()).hasSize(4).doesNotContain(host(2)));
    }

    @Test
    void theyMustOverlapEveryLocalQuorum() {
        assertThatThrownBy(() -> partsWithout(5)).hasMessageContaining("is down");
    }

    @Test
    void theyMustOverlapEveryQuorum() {
        assertThatThrownBy(() -> partsWithout(2, 3, 4)).hasMessageContaining("is down");
    }

    /// Token 6500 exchanges all three replicas, and a quorum may have been any two of the old ones.
    @Test
    void eachNodeOfAGroupStreamsFromADifferentOldReplica() {
        List<ClusterNode> group =
                Stream.of(7, 8, 9).map(number -> LevelThreeFixture.node(number, "a1")).toList();
        ClusterState state =
                apply(
                        LevelThreeFixture.withTable(
                                LevelThreeFixture.cluster("a1 a1 a1"), "'a': 3"),
                        new ClusterTransformation.StartGroupJoin(group));
        StreamPlan together = new StreamPlan(state, group.getFirst());
        assertThat(
                        group.stream()
                                .flatMap(node ->
                                        together
                                                .of(node.hostId(), health(Impairment.DOWN))
                                                .stream())
                                .filter(part ->
                                        part.ranges().stream()
                                                .anyMatch(range -> range.contains(6500)))
                                .flatMap(part -> part.from().stream()))
                .containsExactlyInAnyOrder(host(1), host(2), host(3));
    }
}
