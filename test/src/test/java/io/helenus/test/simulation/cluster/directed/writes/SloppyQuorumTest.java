package io.helenus.test.simulation.cluster.directed.writes;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.test.simulation.machine.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Two of three replicas are down, but other nodes of their data centre are up.
@ExtendWith(Directed.class)
final class SloppyQuorumTest {
    @Test
    void otherNodesStandInAndHandTheWriteOver(Script script) {
        script.start(5, "ALTER KEYSPACE ks WITH sloppy_quorum = true");
        List<SimulatedNode> replicas = script.topology.replicas(0);
        List<SimulatedNode> down = replicas.subList(1, 3);
        down.forEach(script::stop);
        script.insert(replicas.getFirst(), QUORUM, 1);

        replicas.getFirst().kill(); // only the stand-ins have the write now
        down.forEach(SimulatedNode::start);
        script.sleep(60 * SECOND);
        assertThat(down).allMatch(node -> script.finds(node, QUORUM, 0));
        script.startAll();
        assertThat(script.execute(ALL, Script.SELECT, 0)).hasToString("[[0]]");
    }

    @Test
    void withASyncedCommitLogTheHintsSurviveAPowerLoss(Script script) {
        script.settings.put("commitlog_sync", "batch");
        script.start(3, "ALTER KEYSPACE ks WITH sloppy_quorum = true");
        script.topology.alter(1);
        script.stop(script.topology.replicas(0).getFirst());
        script.insert(script.topology.nonReplica(0), QUORUM, 1);

        script.cluster.serving().forEach(SimulatedNode::losePower);
        script.startAll();
        script.awaitReplay();

        assertThat(script.finds(script.node(0), ALL, 0)).isTrue();
    }

    @Test
    void withoutTheOptionTheWriteIsUnavailable(Script script) {
        script.start(5);
        List<SimulatedNode> replicas = script.topology.replicas(0);
        replicas.subList(1, 3).forEach(script::stop);

        assertThat(script.failure(replicas.getFirst(), QUORUM, Script.INSERT, 0, 0).message())
                .isEqualTo("Cannot achieve consistency level QUORUM");
    }
}
