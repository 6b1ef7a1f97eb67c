package io.helenus.test.simulation.machine.network;

import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.test.simulation.machine.Host;
import java.nio.ByteBuffer;

/// Decides what happens to an internode message. Called by the sending thread, so it must not block.
@FunctionalInterface
public interface MessageFilter {
    long DELIVER = 0;
    long DROP = Long.MAX_VALUE;

    /// @param bytes the whole frame
    record Frame(Host from, Host to, Verb verb, boolean isResponse, ByteBuffer bytes) {}

    /// The nanoseconds for which later messages overtake it, or one of the constants.
    long delayOf(Frame message);
}
