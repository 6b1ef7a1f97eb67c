package io.helenus.engine.cluster.identity;

import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.gossip.GossipListener;
import io.helenus.engine.cluster.messaging.Message;
import io.helenus.engine.cluster.messaging.Messenger;
import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.engine.util.clock.WallClock;
import io.helenus.gossip.Endpoint;
import java.nio.ByteBuffer;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Detects that this node is in a second cluster beside an established one of the same name, as founded by a seed that
/// lost its disk. The package describes the rule and the message. Any thread; never blocks.
public final class AddressClaims implements GossipListener {
    private static final Logger LOG = LoggerFactory.getLogger(AddressClaims.class);

    private static final int BYTES = 4 * Long.BYTES + 2 * Integer.BYTES + 1 + Long.BYTES;
    private static final UUID NO_HOST = new UUID(0, 0);

    /// @param hostId that the sender has registered at this node's address, or `NO_HOST`
    /// @param nodes of the sender's cluster
    /// @param isSeed whether this node is one of the sender's seeds
    /// @param firstStartMicros of the sender; 0 if it is unknown
    private record Claim(
            UUID clusterId,
            UUID hostId,
            int nodes,
            int liveNodes,
            boolean isSeed,
            long firstStartMicros) {
        static Claim read(ByteBuffer in) {
            UUID clusterId = new UUID(in.getLong(), in.getLong());
            UUID hostId = new UUID(in.getLong(), in.getLong());
            return new Claim(
                    clusterId, hostId, in.getInt(), in.getInt(), in.get() != 0, in.getLong());
        }

        boolean isOfAddress() {
            return !hostId.equals(NO_HOST);
        }
    }

    private final Messenger messenger;
    private final FirstStart firstStart;
    private final WallClock wallMicros;
    private final Supplier<@Nullable ClusterState> state;
    private final Predicate<Endpoint> isSeed;
    private final Predicate<Endpoint> isUp;
    private final Consumer<String> stopServing;
    private final Set<Endpoint> foreign = ConcurrentHashMap.newKeySet();
    private volatile @Nullable UUID warnedOf;

    /// @param isSeed whether an address is among this node's configured seeds
    /// @param stopServing takes this node out of service, with the reason
    public AddressClaims(
            Messenger messenger,
            FirstStart firstStart,
            WallClock wallMicros,
            Supplier<@Nullable ClusterState> state,
            Predicate<Endpoint> isSeed,
            Predicate<Endpoint> isUp,
            Consumer<String> stopServing) {
        this.messenger = messenger;
        this.firstStart = firstStart;
        this.wallMicros = wallMicros;
        this.state = state;
        this.isSeed = isSeed;
        this.isUp = isUp;
        this.stopServing = stopServing;
        messenger.register(Verb.ADDRESS_CLAIM, this::onClaim);
    }

    /// Repeats the claim with each exchange: it may be lost, or arrive before the recipient has founded its cluster.
    @Override
    public void metOtherCluster(Endpoint address) {
        foreign.add(address);
        ClusterState known = state.get();
        ClusterNode registered = known == null ? null : known.node(address);
        claim(address, registered == null ? NO_HOST : registered.hostId());
    }

    /// A member has the address again. Nothing may wait for the metadata epoch that the other cluster has reported from there.
    @Override
    public void up(Endpoint address) {
        if (foreign.remove(address)) {
            messenger.forgetEpoch(address);
        }
    }

    /// Informs the node at an address of this cluster, and of the node that it has registered there.
    public void claim(Endpoint address, UUID registeredHostId) {
        ClusterState known = state.get();
        if (known == null) {
            return;
        }
        ByteBuffer payload = ByteBuffer.allocate(BYTES);
        put(payload, known.clusterId());
        put(payload, registeredHostId);
        long live = known.nodes().values().stream().map(ClusterNode::endpoint).filter(isUp).count();
        payload.putInt(known.nodes().size())
                .putInt((int) live)
                .put((byte) (isSeed.test(address) ? 1 : 0))
                .putLong(firstStart.micros());
        messenger.send(address, Verb.ADDRESS_CLAIM, payload.flip());
    }

    private static void put(ByteBuffer out, UUID id) {
        out.putLong(id.getMostSignificantBits()).putLong(id.getLeastSignificantBits());
    }

    private void onClaim(Endpoint from, Message message) {
        ByteBuffer payload = message.payload().duplicate();
        ClusterState own = state.get();
        if (own == null || payload.remaining() != BYTES) {
            return;
        }
        Claim claim = Claim.read(payload);
        if (claim.clusterId().equals(own.clusterId())) {
            return; // an address change that the sender has not applied yet
        }
        String finding =
                "Another cluster named '%s' (id %s, reported by %s) %s"
                        .formatted(
                                own.name(),
                                claim.clusterId(),
                                from,
                                claim.isOfAddress()
                                        ? "has this node's address, %s, registered to its node %s"
                                                .formatted(messenger.self(), claim.hostId())
                                        : "shares a seed with this node");
        if (!mustStop(own, from, claim)) {
            if (claim.isOfAddress() && !claim.clusterId().equals(warnedOf)) {
                warnedOf = claim.clusterId();
                LOG.warn("{}. This node stays in its own cluster, {}", finding, own.clusterId());
            }
            return;
        }
        stopServing.accept(
                ("%s, so this node has founded a second cluster, probably after losing its data"
                                + " directory. Keep a copy of this directory: no other cluster has its writes."
                                + " Run 'helenus node removenode %s' in the other cluster, then start this node with an empty directory and one of that"
                                + " cluster's nodes as its seed. If the clusters are unrelated, remove each from the other's seeds instead")
                        .formatted(finding, claim.isOfAddress() ? claim.hostId() : "OLD_HOST_ID"));
    }

    private boolean mustStop(ClusterState own, Endpoint from, Claim claim) {
        int nodes = own.nodes().size();
        // Names have defaults and addresses are reused, but an operator has chosen the seeds.
        boolean isRelated = claim.isSeed() || isSeed.test(from);
        if (!isRelated
                || own.node(from) != null
                || !firstStart.mayFollowDiskLoss(
                        messenger.self(), claim.firstStartMicros(), wallMicros.getAsLong())) {
            return false;
        }
        if (!claim.isOfAddress()) {
            return nodes == 1
                    && claim.nodes() > 1
                    && (isSeed.test(from) || claim.isSeed() && isSeed.test(messenger.self()));
        }
        // A forgotten node of a retired cluster must not stop the cluster that has reused its
        // addresses.
        return nodes == 1
                || !own.hasUserTables()
                || claim.nodes() >= nodes && isSeed.test(from)
                || claim.nodes() > nodes && claim.liveNodes() >= nodes;
    }
}
