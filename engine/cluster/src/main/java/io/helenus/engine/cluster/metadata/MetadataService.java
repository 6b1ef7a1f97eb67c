package io.helenus.engine.cluster.metadata;

import io.helenus.engine.cluster.ClusterFormatException;
import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.ClusterPlanner;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.FeatureLevel;
import io.helenus.engine.cluster.LogEntry;
import io.helenus.engine.cluster.NodeOperation;
import io.helenus.engine.cluster.agreement.Agreement;
import io.helenus.engine.cluster.agreement.AgreementCodec;
import io.helenus.engine.cluster.agreement.AgreementEffect;
import io.helenus.engine.cluster.agreement.AgreementMessage;
import io.helenus.engine.cluster.agreement.AgreementRecord;
import io.helenus.engine.cluster.agreement.AgreementRules;
import io.helenus.engine.cluster.agreement.AgreementSettings;
import io.helenus.engine.cluster.agreement.Outcome;
import io.helenus.engine.cluster.messaging.Message;
import io.helenus.engine.cluster.messaging.Messenger;
import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.engine.error.Callbacks;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.storage.metadatalog.MetadataHistory;
import io.helenus.engine.storage.metadatalog.MetadataLog;
import io.helenus.engine.storage.metadatalog.NodeIdentity;
import io.helenus.gossip.Endpoint;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The metadata log, running; see the package. Any thread.
///
/// It begins with [#restore], [#create] or [#join], and talks to others once it is connected.
public final class MetadataService implements ClusterMetadata {
    private static final Logger LOG = LoggerFactory.getLogger(MetadataService.class);
    private static final long WAKE_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long WRITE_AGAIN_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final int WARNED_MAX = 1_000;
    private static final int BAD_REQUEST = 256;

    /// Limits of the epoch requests that wait here. A node sends one for each change that it makes.
    private static final int EPOCH_REQUESTS_MAX = 1_024;

    private static final long EPOCH_REQUEST_NANOS_MAX = TimeUnit.MINUTES.toNanos(1);

    /// Who is there to talk to.
    private record Network(Messenger messenger, Predicate<Endpoint> isUp) {}

    public final PendingSchemaChanges pendingSchemaChanges = new PendingSchemaChanges();
    public final EpochFence fence = new EpochFence(this::epoch);
    private final NodeIdentity identity;
    private final MetadataEnvironment environment;
    private final List<ClusterListener> listeners = new CopyOnWriteArrayList<>();
    private final FeatureLevelUpgrade upgrade;
    private final AtomicInteger epochRequests = new AtomicInteger();
    private volatile @Nullable ClusterState current;

    /// Up to which nothing that follows from a change is left to be done. Written by the applier.
    private volatile @Nullable ClusterState settled;

    private volatile long appliedEpoch;
    private volatile long announcedEpoch;
    private volatile @Nullable String halted;
    private volatile @Nullable Network network;
    private volatile Consumer<String> onFork = _ -> {};

    // Of the owner.
    private final AgreementLog log;
    private final Agreement agreement;
    private final NavigableMap<UUID, CompletableFuture<Outcome>> proposals = new TreeMap<>();
    private final TreeSet<Endpoint> warned = new TreeSet<>();
    private Runnable onRecovered = () -> {};
    private long durableEpoch;
    private boolean wakes;
    private long wakeAtNanos;
    private boolean closed;

    // Of the applier.
    private boolean cleansUp; // what an earlier process has left to be done
    private final EpochWaiters waiting = new EpochWaiters();

    /// @param log belongs to the owner from now on; it is closed by who opened it
    /// @param self where other nodes reach this one
    /// @param views tables of `system_views`, which are code and not in the log
    public MetadataService(
            MetadataLog log,
            NodeIdentity identity,
            Endpoint self,
            Collection<TableSchema> views,
            AgreementSettings settings,
            MetadataEnvironment environment) {

        this.identity = identity;
        this.environment = environment;
        agreement =
                new Agreement(
                        settings,
                        AgreementRules.STANDARD,
                        identity.hostId(),
                        self,
                        environment.random(),
                        views);
        this.log = new AgreementLog(log, identity, agreement, environment, this::retryWriteLater);
        upgrade = new FeatureLevelUpgrade(this, environment.tasks(), this::runsAtLevel);
        listeners.add(upgrade);
    }

    private boolean runsAtLevel(ClusterNode node, int level) {
        Network known = network;
        return known != null
                && known.isUp.test(node.endpoint())
                && known.messenger.versionOf(node.endpoint())
                        >= FeatureLevel.messagingVersion(level);
    }

    private void refuseOlderNodes() {
        Network known = network;
        ClusterState state = current;
        if (known != null && state != null) {
            known.messenger.requireVersion(FeatureLevel.messagingVersion(state.featureLevel()));
        }
    }

    // ---- beginnings

    /// Takes up what the log had. In the thread that made this object, before others use it.
    ///
    /// @throws io.helenus.engine.storage.metadatalog.CorruptMetadataException if that makes no sense
    public void restore(MetadataHistory history) {
        settled = log.restore(history);
        current = agreement.state();
        cleansUp = true;
        durableEpoch = agreement.epoch();
        appliedEpoch = durableEpoch;
        post(() -> run(List::of)); // wakes it up from now on
        upgrade.check();
    }

    /// Declares, after [#restore], that the log is from a copy. The node does not vote
    /// until it has rebuilt its votes from the other members.
    ///
    /// @param recovered runs on the applier once that is durable
    public void recoverVotes(Runnable recovered) {
        post(() -> {
            onRecovered = recovered;
            run(() -> agreement.recoverVotes(now()));
        });
    }

    /// Sets what stops the node when its log has forked from that of the others. It must not block.
    public void whenForked(Consumer<String> stop) {
        onFork = stop;
    }

    /// What an earlier process had not done of what follows from its changes is done now.
    public void cleanedUp() {
        toApplier(() -> {
            cleansUp = false;
            settled = current;
        });
    }

    /// Keeps the changes from now on in the log, for the next process to finish what follows from them. On the applier, or on
    /// the starting thread instead of [#cleanedUp].
    public void leaveCleanup() {
        cleansUp = true;
    }

    /// Makes a cluster of this node alone. Complete when that is durable.
    public CompletionStage<ClusterState> create(ClusterState first, long timeoutNanos) {
        return begin(() -> agreement.create(first, now()), first.epoch(), timeoutNanos);
    }

    /// Gets the state of a cluster from these nodes. Complete when it is durable.
    ///
    /// @param others of whom one is enough
    public CompletionStage<ClusterState> join(Collection<Endpoint> others, long timeoutNanos) {
        return begin(() -> agreement.join(others, null, now()), 1, timeoutNanos);
    }

    private CompletionStage<ClusterState> begin(
            Supplier<List<AgreementEffect>> action, long epoch, long timeoutNanos) {
        CompletableFuture<ClusterState> result = new CompletableFuture<>();
        post(() -> {
            try {
                run(action);
            } catch (RuntimeException e) {
                boolean _ = result.completeExceptionally(e);
                return;
            }
            String why = halted;
            if (why != null) {
                boolean _ = result.completeExceptionally(new IOException(why));
                return;
            }
            await(epoch, timeoutNanos, result);
        });
        return result;
    }

    /// Talks to other nodes from now on. Once, when the messenger starts.
    ///
    /// @param isUp whether it is worth waiting for a node
    public void connect(Messenger messenger, Predicate<Endpoint> isUp) {
        messenger.register(Verb.METADATA, environment.owner(), this::onMessage);
        messenger.register(Verb.METADATA_EPOCH, environment.owner(), this::onEpochAsked);
        fence.connect(messenger);
        network = new Network(messenger, isUp);
        refuseOlderNodes();
    }

    /// See [Agreement#locateWith]. The function is called on the owner.
    public void locateWith(Function<ClusterNode, Endpoint> currentAddress) {
        post(() -> agreement.locateWith(currentAddress));
    }

    /// Takes no part any more: proposals that wait fail. Complete when the owner has nothing to do.
    public CompletionStage<Boolean> close() {
        CompletableFuture<Boolean> result = new CompletableFuture<>();
        try {
            environment
                    .owner()
                    .execute(() -> {
                        closed = true;
                        List<CompletableFuture<Outcome>> left = List.copyOf(proposals.values());
                        proposals.clear();
                        toApplier(() -> left.forEach(each -> each.completeExceptionally(ended())));
                        boolean _ = result.complete(true);
                    });
        } catch (RejectedExecutionException e) {
            boolean _ = result.complete(false); // it was closed before
        }
        return result;
    }

    private static IllegalStateException ended() {
        return new IllegalStateException("The node is shutting down");
    }

    // ---- what others see

    @Override
    public UUID hostId() {
        return identity.hostId();
    }

    @Override
    public @Nullable ClusterState current() {
        return current;
    }

    @Override
    public long epoch() {
        return appliedEpoch;
    }

    /// The epoch that this node's messages carry, and that their receivers must reach first.
    public long messageEpoch() {
        return Math.max(appliedEpoch, announcedEpoch);
    }

    /// Makes messages carry the epoch that is being applied, before its listeners have finished. On the applier.
    public void announce(long epoch) {
        announcedEpoch = epoch;
    }

    @Override
    public @Nullable String halted() {
        return halted;
    }

    @Override
    public void addListener(ClusterListener listener) {
        listeners.add(listener);
    }

    @Override
    public void removeListener(ClusterListener listener) {
        listeners.remove(listener);
    }

    /// From now on entries are only stored. The next start applies them.
    public void removeListeners() {
        listeners.clear();
    }

    @Override
    public CompletionStage<Outcome> propose(ClusterPlanner planner) {
        CompletableFuture<Outcome> result = new CompletableFuture<>();
        try {
            environment.owner().execute(() -> begin(planner, result));
        } catch (RejectedExecutionException e) {
            boolean _ = result.completeExceptionally(ended());
        }
        return result;
    }

    private void begin(ClusterPlanner planner, CompletableFuture<Outcome> result) {
        UUID id = new UUID(environment.random().nextLong(), environment.random().nextLong());
        String wrong = null;
        if (closed) {
            wrong = "The node is shutting down";
        } else if (agreement.state() == null) {
            wrong = "The node has not joined a cluster yet";
        } else if (proposals.containsKey(id)) {
            wrong = "Proposal %s is already pending".formatted(id);
        }
        if (wrong != null) {
            boolean _ = result.completeExceptionally(new IllegalStateException(wrong));
            return;
        }
        proposals.put(id, result);
        try {
            run(() -> agreement.propose(id, planner, now()));
        } catch (RuntimeException e) {
            LOG.error("A proposal failed", e);
            proposals.remove(id);
            boolean _ = result.completeExceptionally(e);
        }
    }

    @Override
    public CompletionStage<ClusterState> reached(long epoch, long timeoutNanos) {
        CompletableFuture<ClusterState> result = new CompletableFuture<>();
        await(epoch, timeoutNanos, result);
        return result;
    }

    private void await(long epoch, long timeoutNanos, CompletableFuture<ClusterState> result) {
        toApplier(() -> {
            ClusterState present = current;
            if (present != null && appliedEpoch >= epoch) {
                boolean _ = result.complete(present);
                return;
            }
            waiting.add(epoch, result);
            Runnable timeOut = () -> waiting.timeOut(epoch, appliedEpoch, result);
            environment.timer().after(timeoutNanos, () -> toApplier(timeOut));
        });
    }

    @Override
    public List<ClusterNode> membersDown() {
        ClusterState state = current;
        if (network == null || state == null) {
            return List.of();
        }
        return state.nodes().values().stream()
                .filter(node -> state.members().contains(node.hostId()) && !isUp(node))
                .toList();
    }

    @Override
    public CompletionStage<List<ClusterNode>> agreed(long epoch, long timeoutNanos) {
        Network known = network;
        ClusterState state = current;
        List<ClusterNode> others =
                state == null
                        ? List.of()
                        : state.nodes().values().stream()
                                .filter(node -> !node.hostId().equals(hostId()) && isUp(node))
                                .toList();
        if (known == null || others.isEmpty()) {
            return CompletableFuture.completedStage(List.of());
        }
        // The stage completes on the applier, because its dependents may block.
        return EpochPoll.unconfirmed(known.messenger, others, epoch, timeoutNanos)
                .thenApplyAsync(silent -> silent, this::toApplier);
    }

    @Override
    public List<ClusterNode> nodesUnreached() {
        ClusterState state = state();
        return state.nodes().values().stream()
                .filter(node -> !isUp(node) && !state.operations().isWrittenOff(node.hostId()))
                .filter(node ->
                        !(state.operations().of(node.hostId()) instanceof NodeOperation.Removal))
                .toList();
    }

    @Override
    public CompletionStage<List<ClusterNode>> maybeCutOff(List<ClusterNode> nodes, long epoch) {
        Network known = network;
        return known == null || nodes.isEmpty()
                ? CompletableFuture.completedStage(nodes)
                : EpochPoll.maybeCutOff(known.messenger, nodes, epoch)
                        .thenApplyAsync(silent -> silent, this::toApplier);
    }

    /// Whether a node is reachable; this one is.
    public boolean isUp(ClusterNode node) {
        Network known = network;
        return node.hostId().equals(hostId())
                || (known != null && known.isUp.test(node.endpoint()));
    }

    /// The epoch that another node has reported last; 0 if it has not.
    long epochOf(ClusterNode node) {
        Network known = network;
        return known == null ? 0 : known.messenger.epochOf(node.endpoint());
    }

    /// See [Agreement#force].
    void force(LogEntry entry) {
        post(() -> run(() -> agreement.force(entry, now())));
    }

    /// Somebody was heard to be at this epoch.
    public void onPeerEpoch(Endpoint peer, long epoch) {
        if (epoch > appliedEpoch) {
            post(() -> run(() -> agreement.onPeerEpoch(peer, epoch, now())));
        }
    }

    // ---- on the owner

    private long now() {
        return environment.nanoTime().getAsLong();
    }

    private void post(Runnable task) {
        execute(environment.owner(), task);
    }

    private void toApplier(Runnable task) {
        execute(environment.applier(), task);
    }

    private static void execute(Executor executor, Runnable task) {
        Callbacks.executeUnlessClosed(
                executor,
                () -> {
                    try {
                        task.run();
                    } catch (RuntimeException | Error e) {
                        LOG.error("A task of the metadata service failed", e);
                    }
                });
    }

    private void onMessage(Endpoint from, Message message) {
        AgreementMessage decoded;
        try {
            decoded = AgreementCodec.decode(message.payload());
        } catch (ClusterFormatException e) {
            if (warned.size() < WARNED_MAX && warned.add(from)) {
                LOG.warn("Malformed metadata message from {}: {}", from, e.getMessage());
            }
            return;
        }
        run(() -> agreement.onMessage(from, decoded, now()));
    }

    private void onEpochAsked(Endpoint from, Message message) {
        Network known = network;
        if (known == null) {
            return;
        }
        Long epoch = EpochPoll.decode(message.payload());
        if (epoch == null) {
            known.messenger.fail(from, message, BAD_REQUEST, "an epoch has 8 bytes");
            return;
        }
        run(() -> agreement.onPeerEpoch(from, epoch, now()));
        if (epoch > appliedEpoch && epochRequests.get() >= EPOCH_REQUESTS_MAX) {
            known.messenger.reject(from, message);
            return;
        }
        epochRequests.incrementAndGet();
        Callbacks.whenComplete(
                reached(epoch, Math.min(message.deadlineNanos() - now(), EPOCH_REQUEST_NANOS_MAX)),
                (_, failure) -> {
                    epochRequests.decrementAndGet();
                    if (failure == null) {
                        known.messenger.respond(from, message, EpochPoll.encode(appliedEpoch));
                    }
                });
    }

    private void run(Supplier<List<AgreementEffect>> action) {
        if (closed) {
            return;
        }
        try {
            performAll(action.get());
        } catch (Error e) {
            LOG.error("The metadata service failed", e);
            performAll(agreement.onInternalError(e.toString(), now()));
        }
        scheduleWake();
    }

    private void performAll(List<AgreementEffect> first) {
        List<AgreementEffect> effects = first;
        while (!effects.isEmpty()) {
            effects = perform(effects);
        }
    }

    private void scheduleWake() {
        long now = now();
        long after = Math.max(WAKE_NANOS_MIN, agreement.wakeAfterNanos(now));
        long at = now + after;
        if (wakes && wakeAtNanos - at <= 0) {
            return;
        }
        wakes = true;
        wakeAtNanos = at;
        environment.timer().after(after, () -> post(() -> wake(at)));
    }

    private void wake(long at) {
        if (wakes && wakeAtNanos == at) {
            wakes = false;
            run(() -> agreement.onTick(now()));
        }
    }

    /// @return what is to be done next
    private List<AgreementEffect> perform(List<AgreementEffect> effects) {
        for (AgreementEffect effect : effects) {
            switch (effect) {
                case AgreementEffect.Send(Endpoint to, AgreementMessage message) ->
                        send(to, message);
                case AgreementEffect.Append(long sequence, AgreementRecord record) ->
                        log.add(sequence, record);
                case AgreementEffect.Rewrite(long sequence, List<AgreementRecord> records) ->
                        log.rewrite(sequence, records, settled, durableEpoch);
                case AgreementEffect.Applied(ClusterState before, ClusterState after, _) -> {
                    durableEpoch = after.epoch();
                    pendingSchemaChanges.committed(before, after);
                    toApplier(() -> apply(before, after));
                }
                case AgreementEffect.Answer(UUID id, Outcome outcome) -> answer(id, outcome);
                case AgreementEffect.Halted(String why) -> {
                    halted = why;
                    LOG.error("This node has stopped participating in metadata consensus: {}", why);
                }
                case AgreementEffect.Forked(String why) -> onFork.accept(why);
                case AgreementEffect.Recovered() -> toApplier(onRecovered);
                case AgreementEffect.Warned(_, String text) -> LOG.warn("{}", text);
            }
        }
        return log.write();
    }

    private void send(Endpoint to, AgreementMessage message) {
        Network known = network;
        if (known == null) {
            LOG.debug("Nothing can be sent yet: {} to {}", message, to);
            return;
        }
        // The transport drops it rather than deliver it to a release that cannot parse it.
        int level = Math.max(agreement.featureLevel(), message.raisedFeatureLevel());
        int version = Math.max(known.messenger.versionOf(to), FeatureLevel.messagingVersion(level));
        known.messenger.send(
                to, Verb.METADATA, version, ByteBuffer.wrap(AgreementCodec.encode(message)));
    }

    private void retryWriteLater() {
        environment.timer().after(WRITE_AGAIN_NANOS, () -> post(() -> run(log::retry)));
    }

    private void answer(UUID id, Outcome outcome) {
        CompletableFuture<Outcome> result = proposals.remove(id);
        if (result != null) {
            toApplier(() -> result.complete(outcome));
        }
    }

    // ---- on the applier

    private void apply(@Nullable ClusterState before, ClusterState after) {
        current = after;
        refuseOlderNodes();
        for (ClusterListener listener : listeners) {
            try {
                listener.changed(before, after);
            } catch (RuntimeException | Error e) {
                LOG.error("A cluster state listener failed", e);
            }
        }
        appliedEpoch = after.epoch();
        pendingSchemaChanges.applied(after.epoch());
        if (!cleansUp) {
            settled = after;
        }
        waiting.reached(after);
    }
}
