package io.helenus.engine.node.options;

import io.helenus.engine.cluster.agreement.AgreementSettings;
import io.helenus.engine.cluster.identity.SeedNames;
import io.helenus.engine.cluster.messaging.connection.MessagingOptions;
import io.helenus.engine.cluster.placement.RequestTimeouts;
import io.helenus.engine.config.Setting;
import io.helenus.engine.config.Settings;
import io.helenus.engine.maintenance.repair.RepairSettings;
import io.helenus.engine.maintenance.topology.MembershipOptions;
import io.helenus.engine.replication.hints.HintsOptions;
import io.helenus.gossip.Endpoint;
import io.helenus.gossip.detector.DetectorSettings;
import io.helenus.gossip.exchange.GossipSettings;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The configuration of gossip, messaging, hints, streaming and repair.
///
/// @param seeds the contact points for discovering the cluster; the node itself may be one
/// @param seedNames further seeds, given by host name
/// @param foundingSeed the seed that may found the cluster while the others are not running; null if none may
/// @param messaging limits of what nodes send each other
/// @param agreement times and limits of how nodes agree on metadata
/// @param broadcast the addresses that the node advertises
/// @param streamBytesPerSecond the limit on streaming to this node; 0 for none
/// @param snitch name of Cassandra's class for the way in which the node knows where it is
/// @param hints hinted handoff; a relative directory is one of the node's own
/// @param timeouts how long requests wait for other nodes
/// @param membership how the node joins, and when a metadata member is replaced
public record ClusterOptions(
        List<Endpoint> seeds,
        SeedNames seedNames,
        @Nullable InetSocketAddress foundingSeed,
        GossipSettings gossip,
        MessagingOptions messaging,
        AgreementSettings agreement,
        BroadcastAddresses broadcast,
        long streamBytesPerSecond,
        String snitch,
        HintsOptions hints,
        RequestTimeouts timeouts,
        MembershipOptions membership,
        RepairSettings repair) {

    /// Messages to and from other nodes may take the node's memory divided by this.
    private static final int MESSAGES_SHARE = 12;

    public ClusterOptions {
        seeds = List.copyOf(seeds);
        Objects.requireNonNull(seedNames, "seedNames");
        Objects.requireNonNull(gossip, "gossip");
        Objects.requireNonNull(messaging, "messaging");
        Objects.requireNonNull(agreement, "agreement");
        Objects.requireNonNull(broadcast, "broadcast");
        Objects.requireNonNull(snitch, "snitch");
        Objects.requireNonNull(hints, "hints");
        Objects.requireNonNull(timeouts, "timeouts");
    }

    /// @param nativeAddress where the node listens for clients; null if it does not
    public static ClusterOptions of(Settings settings, @Nullable InetSocketAddress nativeAddress) {
        return new ClusterOptions(
                settings.seeds().stream()
                        .filter(seed -> !seed.isUnresolved())
                        .map(Endpoint::of)
                        .toList(),
                new SeedNames(
                        settings.seeds().stream().filter(InetSocketAddress::isUnresolved).toList(),
                        name -> List.of(InetAddress.getAllByName(name))),
                settings.get(Setting.FIRST_SEED_STARTS_ALONE) && !settings.seeds().isEmpty()
                        ? settings.seeds().getFirst()
                        : null,
                GossipSettings.DEFAULT.withDetector(
                        DetectorSettings.DEFAULT.withConvictThreshold(
                                settings.get(Setting.PHI_CONVICT_THRESHOLD))),
                MessagingOptions.of(settings.memoryBytes() / MESSAGES_SHARE)
                        .withCompression(settings.get(Setting.INTERNODE_COMPRESSION)),
                AgreementSettings.DEFAULT.withClientTimeout(
                        settings.get(Setting.REQUEST_TIMEOUT).toNanos()),
                new BroadcastAddresses(
                        settings.get(Setting.BROADCAST_ADDRESS),
                        settings.nativeAddress()
                                .filter(configured -> configured.equals(nativeAddress))
                                .map(_ -> settings.get(Setting.BROADCAST_RPC_ADDRESS))
                                .orElse(null)),
                settings.get(Setting.STREAM_THROUGHPUT_OUTBOUND),
                settings.get(Setting.ENDPOINT_SNITCH).className(),
                settings.components().hints(),
                settings.components().requestTimeouts(),
                new MembershipOptions(
                        settings.replaceAddress().orElse(null),
                        settings.get(Setting.REPLACE_ACCEPT_DATA_LOSS),
                        settings.get(Setting.ALLOCATE_TOKENS_FOR_LOCAL_REPLICATION_FACTOR),
                        settings.get(Setting.METADATA_MEMBER_REPLACE_AFTER),
                        false),
                new RepairSettings(
                        settings.get(Setting.AUTO_REPAIR_ENABLED),
                        settings.get(Setting.AUTO_REPAIR_THROUGHPUT),
                        settings.get(Setting.AUTO_REPAIR_FULL_INTERVAL),
                        settings.get(Setting.REPAIR_THROUGHPUT)));
    }

    /// For a node that returns after a failover. It waits for these survivors however long they are unreachable, founds no
    /// cluster, and replaces no node.
    public ClusterOptions returningTo(List<Endpoint> survivors) {
        return new ClusterOptions(
                survivors,
                new SeedNames(List.of(), _ -> List.of()),
                null,
                gossip.withDiscoveryNanos(TimeUnit.DAYS.toNanos(365)),
                messaging,
                agreement,
                broadcast,
                streamBytesPerSecond,
                snitch,
                hints,
                timeouts,
                new MembershipOptions(
                        null,
                        false,
                        membership.allocationFactor(),
                        membership.replaceMemberAfter(),
                        true),
                repair);
    }

    /// The configured seeds as `host:port`.
    public List<String> seedsOtherThan(Endpoint self) {
        return Stream.concat(
                        seeds.stream().filter(seed -> !seed.equals(self)).map(Endpoint::toString),
                        seedNames.names().stream()
                                .map(name -> name.getHostString() + ":" + name.getPort()))
                .toList();
    }
}
