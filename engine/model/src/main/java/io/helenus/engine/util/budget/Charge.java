package io.helenus.engine.util.budget;

import io.helenus.engine.error.CqlException;
import io.helenus.engine.util.metrics.Delay;
import io.helenus.sstable.model.ByteWriter;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/// Charges the [Account] of the current thread, if it has one. Any thread.
public final class Charge {
    private static final ThreadLocal<@Nullable Account> CURRENT = new ThreadLocal<>();

    private Charge() {}

    /// @return the account that was bound before
    static @Nullable Account bind(@Nullable Account account) {
        Account outer = CURRENT.get();
        CURRENT.set(account);
        return outer;
    }

    /// The account of the request on this thread, for another thread that works for that request; null if it has none.
    public static @Nullable RequestAccount requestAccount() {
        return CURRENT.get() instanceof RequestAccount account ? account : null;
    }

    /// The timer of the request on this thread; null on an event loop, and for other work than a client's.
    public static @Nullable WaitTimer waits() {
        return CURRENT.get() instanceof RequestAccount account ? account.waits() : null;
    }

    /// Times a wait of the request on this thread, for the slow query log.
    public static WaitTimer.Wait waitFor(Delay delay) {
        WaitTimer timer = waits();
        return timer == null ? WaitTimer.Wait.UNTIMED : timer.begin(delay);
    }

    /// Like [#waitFor], for a wait for other machines. Another request may be admitted to the processor meanwhile.
    public static WaitTimer.Wait waitForRemote(Delay delay) {
        WaitTimer.Wait timed = waitFor(delay);
        Admission admission =
                CURRENT.get() instanceof RequestAccount account ? account.admission() : null;
        if (admission == null) {
            return timed;
        }
        admission.pause();
        return () -> {
            admission.resume();
            timed.close();
        };
    }

    /// For long reads that charge no work.
    ///
    /// @throws CqlException if the read on this thread has been cancelled
    public static void requireReadNotCancelled() {
        RequestAccount account = requestAccount();
        CqlException error = account == null ? null : account.readCancellation();
        if (error != null) {
            throw error;
        }
    }

    public static boolean hasAccount() {
        return CURRENT.get() != null;
    }

    /// See [Account#memory].
    public static void memory(long bytes, String what) {
        Account account = CURRENT.get();
        if (account != null) {
            account.memory(bytes, what);
            account.work(bytes);
        }
    }

    /// Reserves memory for stored data that the request is about to hold, without adding it to later charges. Those are
    /// often for the same data, as a function's argument or a result.
    public static LongConsumer peakOf(String what) {
        return bytes -> {
            Account account = CURRENT.get();
            if (account != null) {
                account.memory(bytes, what);
                account.refund(bytes);
            }
        };
    }

    /// The most that the request on this thread has held at a time, roughly; 0 on an event loop.
    public static long peak() {
        return CURRENT.get() instanceof RequestAccount account ? account.granted() : 0;
    }

    /// See [RequestAccount#reserveUpTo].
    public static void reserveUpTo(long bytes, String what) {
        if (CURRENT.get() instanceof RequestAccount account) {
            account.reserveUpTo(bytes, what);
        } else {
            peakOf(what).accept(bytes);
        }
    }

    /// See [Account#refund].
    public static void refund(long bytes) {
        Account account = CURRENT.get();
        if (account != null) {
            account.refund(bytes);
        }
    }

    /// See [Account#work].
    public static void work(long units) {
        Account account = CURRENT.get();
        if (account != null) {
            account.work(units);
        }
    }

    /// Charges the growth of the writers that are given it.
    public static ByteWriter.GrowthListener growthOf(String what) {
        return bytes -> memory(bytes, what);
    }

    /// A writer that charges its growth to the request that is writing at the time.
    public static ByteWriter writer(int capacity, String what) {
        return new ByteWriter(capacity, growthOf(what));
    }
}
