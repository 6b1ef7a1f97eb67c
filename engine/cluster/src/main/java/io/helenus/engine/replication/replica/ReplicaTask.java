package io.helenus.engine.replication.replica;

import io.helenus.engine.cluster.barrier.WritesInFlight;
import org.jspecify.annotations.Nullable;

/// One request that this node serves as a replica, for another coordinator or for its own. [ReplicaBudget#run] starts it.
///
/// A subclass is also the callback of its work, so admission allocates nothing. It calls [#finish] when the work ends, and
/// reports the result only if that returns true. The requester thus gets exactly one of: the result, [#rejected], [#timedOut],
/// [#cancelled].
public abstract class ReplicaTask {
    /// An estimate of the heap that a waiting request takes beside its payload.
    static final int OVERHEAD_BYTES = 768;

    private final long deadlineNanos;
    private volatile boolean isFinished;

    /// Set when the task outlives [#start].
    volatile ReplicaBudget.@Nullable WaitingTasks budget;

    /// Written under the budget's lock.
    volatile boolean isTimedOut;

    /// Counts a write from before [#start] until it has finished or is rejected.
    WritesInFlight.@Nullable Ticket ticket;

    // The budget's list, guarded by its lock.
    @Nullable ReplicaTask previous;
    @Nullable ReplicaTask next;
    long chargedBytes; // 0 while not in the list

    /// @param deadlineNanos by this node's monotonic clock
    public ReplicaTask(long deadlineNanos) {
        this.deadlineNanos = deadlineNanos;
    }

    /// Starts the work, which may finish within this call. Must not block.
    public abstract void start();

    /// The budget is used up; [#start] is not called.
    public abstract void rejected();

    /// The deadline has passed. Work that cannot be dropped any more, such as an fsync, goes on and keeps its bytes in the
    /// budget until it calls [#finish].
    public abstract void timedOut();

    /// The read was cancelled, and counts as expired from now on. Another coordinator expects no response.
    void cancelled() {}

    /// The bytes that the task holds while it waits, without [#OVERHEAD_BYTES].
    public abstract long payloadBytes();

    public WriteOrigin origin() {
        return WriteOrigin.CLIENT;
    }

    final long deadlineNanos() {
        return deadlineNanos;
    }

    /// Whether the task has timed out, so that work that has not begun should be dropped.
    public final boolean isExpired() {
        return isTimedOut;
    }

    final boolean isFinished() {
        return isFinished;
    }

    final void endTicket() {
        if (ticket != null) {
            ticket.end();
        }
    }

    /// Releases the task's bytes. Any thread, one at a time.
    ///
    /// @return false if the task has timed out or finished before: the result must not be reported
    public final boolean finish() {
        if (isFinished) {
            return false;
        }
        // The budget sets its field and then reads isFinished, so at least one side sees the other.
        isFinished = true;
        endTicket();
        ReplicaBudget.WaitingTasks charged = budget;
        return charged == null || charged.release(this);
    }
}
