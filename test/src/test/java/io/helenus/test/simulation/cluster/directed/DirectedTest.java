package io.helenus.test.simulation.cluster.directed;

import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.error.ErrorCode;
import io.helenus.test.simulation.cluster.bugs.KnownBugs;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Checks the harness: a failure in the simulated JVM is reported, and an injected bug lasts for one test.
@ExtendWith(Directed.class)
final class DirectedTest {
    private static final String TEST = "aQuorumNeedsAMajority";

    @Test
    void aQuorumNeedsAMajority(Script script) {
        script.start(2);
        script.insert(script.node(0), QUORUM, 1);
        script.stop(script.node(1));
        assertThat(script.failure(script.node(0), QUORUM, Script.SELECT, 0).code())
                .isEqualTo(ErrorCode.UNAVAILABLE);
    }

    @Test
    void anInjectedBugFailsOneTest() throws IOException {
        Directed.assertExposes(
                KnownBugs.matching("half of the replicas are a quorum").getFirst(),
                "succeeds",
                getClass(),
                TEST);
        assertThat(DirectedJvm.run(getClass(), TEST, List.of(), null)).isEmpty();
    }
}
