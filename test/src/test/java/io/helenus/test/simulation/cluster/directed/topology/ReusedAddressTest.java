package io.helenus.test.simulation.cluster.directed.topology;

import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import io.helenus.test.simulation.machine.World;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// A node of an unrelated cluster with the same name has the address of a member that is gone.
@ExtendWith(Directed.class)
final class ReusedAddressTest {
    @Test
    void bothClustersKeepServing(Script script) {
        script.settings.put("seeds", "192.0.2.1");
        script.start(3);
        SimulatedNode member = script.node(0);
        SimulatedNode gone = script.node(2);
        script.cluster.forget(gone);
        SimulatedNode stranger = script.cluster.addReplacement(gone, true);
        stranger.settings.clear();
        stranger.settings.put("seeds", "");
        script.cluster.forget(stranger);

        stranger.startRetired();
        script.sleep(90 * World.SECOND);

        assertThat(stranger.process()).as(stranger.lastExit()).isNotNull();
        assertThat(script.execute(stranger, ConsistencyLevel.ONE, "SELECT * FROM system.peers"))
                .isEmpty();
        script.insert(member, ConsistencyLevel.QUORUM, 10);
    }
}
