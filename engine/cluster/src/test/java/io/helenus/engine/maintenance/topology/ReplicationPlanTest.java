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
import io.helenus.engine.cluster.NodeState;
import io.helenus.engine.cluster.health.Impairment;
import io.helenus.engine.maintenance.streaming.QuorumOverlap;
import io.helenus.engine.maintenance.streaming.SourceHealth;
import io.helenus.engine.schema.ReplicationParams;
import io.helenus.engine.schema.SchemaTransformation;
import io.helenus.gossip.Location;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Which dead nodes a replication change leaves out. Nodes 2 to 4 are in `west`, 5 to 7 in `east`, and 8 to 10 in `north`.
final class ReplicationPlanTest {
    private static final Map<String, Integer> TWO = Map.of("west", 3, "east", 3);
    private static final Map<String, Integer> THREE = Map.of("west", 3, "east", 3, "north", 3);
    private static final Map<String, Integer> WEST = Map.of("west", 3);

    private static ClusterState cluster(Map<String, Integer> factors) {
        ClusterState state = ClusterFixture.first();
        for (int number = 2; number <= 10; number++) {
            Location location =
                    new Location(List.of("west", "east", "north").get((number - 2) / 3), "rack1");
            ClusterNode node =
                    new ClusterNode(
                            host(number),
                            endpoint(number),
                            endpoint(number),
                            location,
                            NodeState.JOINING,
                            "",
                            List.of(number * 1_000_003L));
            state =
                    apply(
                            state,
                            new ClusterTransformation.Register(node),
                            new ClusterTransformation.FinishJoin(host(number)));
        }
        state =
                change(
                        state,
                        new SchemaTransformation.CreateKeyspace(
                                "ks", ReplicationParams.networkTopology(factors), true));
        return ClusterFixture.run(state, "CREATE TABLE ks.t (k int PRIMARY KEY)");
    }

    private static ClusterState change(ClusterState state, SchemaTransformation change) {
        return apply(state, new ClusterTransformation.ChangeSchema(change));
    }

    private static ReplicationPlan plan(
            ClusterState before, Map<String, Integer> factors, int... dead) {
        ClusterState state =
                change(
                        before,
                        new SchemaTransformation.AlterKeyspace(
                                "ks", ReplicationParams.networkTopology(factors), true));
        return new ReplicationPlan(
                state, Objects.requireNonNull(state.schema().group("ks")), hosts(dead));
    }

    private static Set<UUID> hosts(int... numbers) {
        return Arrays.stream(numbers).mapToObj(ClusterFixture::host).collect(Collectors.toSet());
    }

    private static Set<UUID> sourcesOf(int node, ReplicationPlan plan, int... dead) {
        SourceHealth health =
                new SourceHealth(
                        each -> hosts(dead).contains(each.hostId()) ? Impairment.DOWN : null,
                        _ -> QuorumOverlap.Copy.COMPLETE);
        return plan.of(host(node), 1, health).stream()
                .flatMap(part -> part.from().stream())
                .collect(Collectors.toSet());
    }

    private static Set<UUID> sourcesOfNewDatacenter(int... dead) {
        ReplicationPlan plan = plan(cluster(TWO), THREE, dead);
        return Stream.of(8, 9, 10)
                .flatMap(node -> sourcesOf(node, plan, dead).stream())
                .collect(Collectors.toSet());
    }

    @Test
    void deadSourcesAreLeftOutIfTheOthersOverlapEveryLocalQuorum() {
        assertThat(sourcesOfNewDatacenter()).isEqualTo(hosts(2, 3, 4, 5, 6, 7));
        assertThat(sourcesOfNewDatacenter(4, 7)).isEqualTo(hosts(2, 3, 5, 6));
        assertThatThrownBy(() -> sourcesOfNewDatacenter(3, 4)).hasMessageContaining("is down");
    }

    @Test
    void aRangeThatLosesAReplicaWaitsForAllOfThem() {
        assertThat(sourcesOf(2, plan(cluster(TWO), WEST))).isEqualTo(hosts(3, 4, 5, 6, 7));
        assertThatThrownBy(() -> sourcesOf(2, plan(cluster(TWO), WEST, 7), 7))
                .hasMessageContaining("is down");
        assertThat(plan(cluster(TWO), WEST, 4).targets(1)).containsKey(host(4));
    }

    @Test
    void aDeadReplicaThatStaysIsLeftOutIfNoCopyIsDeletedButANewOneIsNot() {
        assertThat(plan(withoutEast(), WEST, 4).targets(1).keySet()).isEqualTo(hosts(2, 3));
        assertThat(plan(cluster(Map.of("west", 2)), WEST, 4).targets(1)).containsKey(host(4));
    }

    private static ClusterState withoutEast() {
        ClusterState state = cluster(TWO);
        for (int number = 5; number <= 7; number++) {
            state = apply(state, new ClusterTransformation.Remove(host(number)));
        }
        return state;
    }

    @Test
    void theReplicasFetchFromEachOtherAfterTheOthersWereRemoved() {
        assertThat(sourcesOf(2, plan(withoutEast(), WEST))).isEqualTo(hosts(3, 4));
    }
}
