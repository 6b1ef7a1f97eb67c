package io.helenus.engine.query.select;

import io.helenus.engine.cluster.fairness.ReadSlot;
import io.helenus.engine.query.Recipient;
import io.helenus.engine.replication.request.RequestDeadline;

/// How much a request may look at before it has to be asked whether it may go on: on an event loop it may not, so
/// that the loop is soon free again; elsewhere it may as long as its client waits. Reused; one thread.
final class ReadBudget {
    /// Rows that are looked at on an event loop.
    static final int LOOP_ROWS_MAX = 256;

    /// After so many, it looks whether the client is still there.
    private static final int ROWS_BETWEEN_LOOKS = 4_096;

    private Recipient recipient = Recipient.ANY;
    private boolean mayWait;
    private int left;

    void start(Recipient waiting, boolean ioAllowed) {
        recipient = waiting;
        mayWait = ioAllowed;
        left = ioAllowed ? ROWS_BETWEEN_LOOKS : LOOP_ROWS_MAX + 1; // and a range
    }

    boolean isOnLoop() {
        return !mayWait;
    }

    /// Doubles an event loop's budget if that completes the page: two thread switches cost more than those rows.
    void allowToFinish(int rowsWanted) {
        if (!mayWait && rowsWanted > LOOP_ROWS_MAX && rowsWanted <= 2 * LOOP_ROWS_MAX) {
            left += LOOP_ROWS_MAX;
        }
    }

    /// Takes a row, or a range in which there may be none.
    ///
    /// @return false if it is too much for here
    boolean take() {
        return --left >= 0 || mayGoOn();
    }

    /// Rows that may be taken before the next checkpoint.
    int left() {
        return left;
    }

    /// Takes no more rows than are [#left].
    void take(int rows) {
        left -= rows;
    }

    private boolean mayGoOn() {
        if (mayWait) {
            checkpoint();
        }
        return mayWait;
    }

    /// Lets other reads run. Off the event loops only.
    ///
    /// Throws like [Recipient#requireWaiting].
    @SuppressWarnings("ThreadPriorityCheck") // about platform threads
    void checkpoint() {
        recipient.requireWaiting(null); // before it queues for a slot again
        ReadSlot.checkpoint();
        recipient.requireWaiting(RequestDeadline.current());
        if (Thread.currentThread().isVirtual()) {
            Thread.yield(); // else it has a processor for itself until it waits
        }
        left = ROWS_BETWEEN_LOOKS;
    }
}
