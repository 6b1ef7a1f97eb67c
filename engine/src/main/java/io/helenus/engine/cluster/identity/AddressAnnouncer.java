package io.helenus.engine.cluster.identity;

import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.ClusterPlans;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.ClusterTransformation;
import io.helenus.engine.cluster.PlaceholderAddress;
import io.helenus.engine.cluster.agreement.Outcome;
import io.helenus.engine.cluster.messaging.Timer;
import io.helenus.engine.cluster.metadata.ClusterMetadata;
import io.helenus.engine.error.Callbacks;
import io.helenus.gossip.Endpoint;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Proposes this node's addresses and release until the metadata log has them; see the package. Any
/// thread; never blocks.
public final class AddressAnnouncer {
    private static final Logger LOG = LoggerFactory.getLogger(AddressAnnouncer.class);
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final ClusterMetadata cluster;
    private final Supplier<ClusterPlans.Joining> local;
    private final Timer timer;
    private final Consumer<String> stopServing;
    private final AtomicBoolean proposing = new AtomicBoolean();

    /// Whether this process has committed its address. No proposal of an earlier process can follow that.
    private volatile boolean committed;

    /// @param local this node as it is now
    /// @param stopServing takes this node out of service, with the reason
    public AddressAnnouncer(
            ClusterMetadata cluster,
            Supplier<ClusterPlans.Joining> local,
            Timer timer,
            Consumer<String> stopServing) {
        this.cluster = cluster;
        this.local = local;
        this.timer = timer;
        this.stopServing = stopServing;
    }

    /// Starts a proposal if the log is out of date and none is in progress.
    public void announce() {
        boolean hadCommitted = committed; // before the state, which is then at least as recent
        ClusterState state = cluster.current();
        ClusterNode known = state == null ? null : state.node(cluster.hostId());
        if (state == null || known == null) {
            return;
        }
        ClusterPlans.Joining now = local.get();
        Endpoint registered = known.endpoint();
        if (hadCommitted
                && !registered.equals(now.endpoint())
                && !PlaceholderAddress.matches(registered)) {
            stopServing.accept(
                    ("Another node with this node's host id, %s, has registered at %s; one of the two"
                                    + " data directories is a copy. Start only one of them")
                            .formatted(known.hostId(), registered));
        } else if (nextStep(state, now) != null && proposing.compareAndSet(false, true)) {
            Callbacks.whenComplete(
                    cluster.propose(latest -> nextStep(latest, now)),
                    (outcome, failure) -> {
                        proposing.set(false);
                        if (failure == null) { // else the node is shutting down
                            onOutcome(outcome, now.endpoint());
                        }
                    });
        }
    }

    private static @Nullable ClusterTransformation nextStep(
            ClusterState state, ClusterPlans.Joining now) {
        ClusterTransformation update = ClusterPlans.update(now).plan(state);
        ClusterNode holder = state.node(now.endpoint());
        if (holder == null || holder.hostId().equals(now.hostId())) {
            return update;
        }
        Endpoint placeholder = PlaceholderAddress.of(holder.hostId());
        return new ClusterTransformation.Update(
                holder.hostId(), placeholder, placeholder, holder.release());
    }

    private void onOutcome(Outcome outcome, Endpoint self) {
        String failed = "Cannot register this node's address, " + self;
        switch (outcome) {
            case Outcome.Committed(long epoch, ClusterState after) -> {
                ClusterNode node = after.node(cluster.hostId());
                if (node != null && node.endpoint().equals(self)) {
                    committed = true;
                    LOG.info("Registered this node at {} (epoch {})", self, epoch);
                }
                announce();
            }
            case Outcome.Unchanged _ -> timer.after(RETRY_NANOS, this::announce);
            case Outcome.Refused _ -> stopServing.accept(outcome.told(failed));
            case Outcome.Unavailable _, Outcome.Unknown _ -> {
                if (cluster.halted() == null) {
                    LOG.warn("{}; retrying", outcome.told(failed));
                    timer.after(RETRY_NANOS, this::announce);
                }
            }
        }
    }
}
