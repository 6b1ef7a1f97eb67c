package io.helenus.engine.node.options;

import io.helenus.engine.cluster.agreement.AgreementSettings;
import io.helenus.engine.cluster.identity.SeedNames;
import io.helenus.engine.cluster.messaging.connection.MessagingOptions;
import io.helenus.engine.cluster.placement.RequestTimeouts;
import io.helenus.engine.config.Settings;
import io.helenus.engine.maintenance.repair.RepairSettings;
import io.helenus.engine.maintenance.topology.MembershipOptions;
import io.helenus.engine.replication.hints.HintsOptions;
import io.helenus.gossip.Endpoint;
import io.helenus.gossip.detector.DetectorSettings;
import io.helenus.gossip.exchange.GossipSettings;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The configuration of gossip, messaging, hints, streaming and repair.
///
/// @param seeds nodes that are asked at the start who is in the cluster; the node itself may be one
/// @param seedNames further seeds, given by host name
/// @param messaging limits of what nodes send each other
/// @param agreement times and limits of how nodes agree on metadata
/// @param broadcast where others are told to connect
/// @param streamBytesPerSecond what the node may fetch from others when rows are moved; 0 for no
///     limit
/// @param snitch name of Cassandra's class for the way in which the node knows where it is
/// @param hints what is kept for nodes that are away; a relative directory is one of the node's own
/// @param timeouts how long requests wait for other nodes
/// @param membership how the node joins, and when a metadata member is replaced
public record ClusterOptions(
        List<Endpoint> seeds,
        SeedNames seedNames,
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
    private static final String SIMPLE_SNITCH = "SimpleSnitch";
    private static final String HINTS_DIRECTORY = "hints";
    private static final long MESSAGE_BYTES = 64 << 20;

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
    static ClusterOptions of(Settings settings, @Nullable InetSocketAddress nativeAddress) {
        return new ClusterOptions(
                settings.seeds().stream()
                        .filter(seed -> !seed.isUnresolved())
                        .map(Endpoint::of)
                        .toList(),
                new SeedNames(
                        settings.seeds().stream().filter(InetSocketAddress::isUnresolved).toList(),
                        name -> List.of(InetAddress.getAllByName(name))),
                GossipSettings.DEFAULT.withDetector(
                        DetectorSettings.DEFAULT.withConvictThreshold(
                                settings.phiConvictThreshold())),
                MessagingOptions.of(settings.memoryBytes() / MESSAGES_SHARE),
                AgreementSettings.DEFAULT.withClientTimeout(settings.schemaTimeout().toNanos()),
                new BroadcastAddresses(
                        settings.broadcastAddress(),
                        settings.nativeAddress()
                                .filter(configured -> configured.equals(nativeAddress))
                                .map(_ -> settings.broadcastRpcAddress())
                                .orElse(null)),
                settings.streamBytesPerSecond(),
                settings.endpointSnitch().className(),
                settings.hints(),
                settings.requestTimeouts(),
                new MembershipOptions(
                        settings.replaceAddress().orElse(null),
                        settings.tokenAllocationFactor(),
                        settings.metadataMemberReplaceAfter()),
                new RepairSettings(
                        settings.autoRepair(),
                        settings.autoRepairBytesPerSecond(),
                        settings.autoRepairFullInterval(),
                        settings.repairBytesPerSecond()));
    }

    /// With the defaults for everything else: others connect where the node listens, and streaming is not throttled.
    public ClusterOptions(
            List<Endpoint> seeds,
            GossipSettings gossip,
            MessagingOptions messaging,
            AgreementSettings agreement,
            String snitch) {
        this(
                seeds,
                SeedNames.NONE,
                gossip,
                messaging,
                agreement,
                BroadcastAddresses.NONE,
                0,
                snitch,
                HintsOptions.defaults(Path.of(HINTS_DIRECTORY)),
                RequestTimeouts.DEFAULT,
                MembershipOptions.DEFAULT,
                RepairSettings.DEFAULT);
    }

    /// A node that looks for no others.
    public static ClusterOptions alone() {
        return new ClusterOptions(
                List.of(),
                GossipSettings.DEFAULT,
                MessagingOptions.of(MESSAGE_BYTES),
                AgreementSettings.DEFAULT,
                SIMPLE_SNITCH);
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
