package io.helenus.engine.replication.changefeed.horizon;

import io.helenus.engine.replication.write.MutationBatch;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// The change time of an LWT or a transaction. A quorum keeps the horizon below it until the hold is released or
/// resolved, so any node may write the changes later, any number of times. Any thread.
public final class ChangeHold {
    /// What is held. The ordinals are stored.
    public enum Kind {
        LWT,
        TRANSACTION
    }

    /// Determines the outcome of a held operation whose coordinator may be dead.
    @FunctionalInterface
    public interface Resolver {
        /// Blocks until the operation's changes are on a quorum or can never be written.
        ///
        /// @throws RuntimeException if that cannot be achieved now; the call is repeated
        void resolve(byte[] subject);
    }

    private final Consumer<MutationBatch> stamp;
    private final Runnable release;
    private final Supplier<CompletionStage<?>> resolve;

    ChangeHold(
            Consumer<MutationBatch> stamp, Runnable release, Supplier<CompletionStage<?>> resolve) {
        this.stamp = stamp;
        this.release = release;
        this.resolve = resolve;
    }

    /// Gives all changes of a batch one time, in place. Each call uses a later one.
    public void stamp(MutationBatch batch) {
        stamp.accept(batch);
    }

    /// To be called when the changes are on a quorum or can never be written.
    void release() {
        release.run();
    }

    /// To be called when the outcome is unknown. It resolves the hold now; the replicas would wait for some seconds.
    void abandon() {
        var _ = resolve.get().thenRun(release);
    }
}
