package io.helenus.engine.replication.paxos;

import io.helenus.engine.error.CqlException;
import io.helenus.engine.error.ErrorCode;
import io.helenus.engine.replication.request.BlockingWaiter;
import io.helenus.engine.replication.request.ResponseWaiter;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/// Opens a node's [RegisterSession]s, and ends their waits when the node closes. Any thread.
public final class RegisterSessions {
    private final PaxosRequests paxos;
    private final Predicate<byte[]> isDecodable;
    private final Set<Waiter> parked = ConcurrentHashMap.newKeySet(); // iterated only to close
    private volatile boolean isClosed;

    /// @param isDecodable whether the registers' user can read a value
    public RegisterSessions(PaxosRequests paxos, Predicate<byte[]> isDecodable) {
        this.paxos = paxos;
        this.isDecodable = isDecodable;
    }

    /// For the calling thread.
    public RegisterSession open(long timeoutNanos) {
        return new RegisterSession(paxos, isDecodable, new Waiter(), timeoutNanos);
    }

    /// From now on, a session throws a [CqlException] instead of waiting.
    public void close() {
        isClosed = true;
        parked.forEach(Waiter::wake);
    }

    private final class Waiter implements ResponseWaiter {
        private final BlockingWaiter thread = new BlockingWaiter();

        @Override
        public void wake() {
            thread.wake();
        }

        @Override
        public boolean mayTakeTime() {
            return true;
        }

        @Override
        public void await(BooleanSupplier done) {
            if (done.getAsBoolean()) {
                return;
            }
            parked.add(this);
            try {
                thread.await(() -> isClosed || done.getAsBoolean());
            } finally {
                parked.remove(this);
            }
            if (isClosed) {
                throw new CqlException(ErrorCode.OVERLOADED, "The node is shutting down");
            }
        }
    }
}
