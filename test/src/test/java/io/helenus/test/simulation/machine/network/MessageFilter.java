package io.helenus.test.simulation.machine.network;

import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.test.simulation.machine.Host;
import java.nio.ByteBuffer;
import java.util.List;

/// Decides what happens to an internode message. Called by the sending thread, so it must not block.
@FunctionalInterface
public interface MessageFilter {
    long DELIVER = 0;
    long DROP = Long.MAX_VALUE;

    /// The request fails at once, without being served. A dropped one fails only at its timeout.
    long FAIL = DROP - 1;

    /// @param bytes the whole frame
    record Frame(Host from, Host to, Verb verb, boolean isResponse, ByteBuffer bytes) {
        private static final int PLAIN_LENGTH_AT = 4;
        private static final int FLAGS_AT = 11;
        private static final int ROUTE = 2;

        public boolean isRequest(Verb... verbs) {
            return !isResponse && List.of(verbs).contains(verb);
        }

        public boolean isResponseTo(Verb... verbs) {
            return isResponse && List.of(verbs).contains(verb);
        }

        /// Before compression.
        public int payloadBytes() {
            return bytes.getInt(PLAIN_LENGTH_AT);
        }

        /// Whether it goes to or comes from the forwarder of a data centre.
        public boolean hasRoute() {
            return (bytes.get(FLAGS_AT) & ROUTE) != 0;
        }
    }

    /// The nanoseconds for which later messages overtake it, or one of the constants.
    long delayOf(Frame message);
}
