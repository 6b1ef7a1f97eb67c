package io.helenus.engine.maintenance.balance;

import io.helenus.engine.cluster.ClusterCodec;
import io.helenus.engine.cluster.ClusterInput;
import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.ClusterOutput;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.InvalidTransformationException;
import io.helenus.engine.cluster.disk.DiskUsage;
import io.helenus.engine.cluster.disk.Disks;
import io.helenus.engine.cluster.fanout.FanOut;
import io.helenus.engine.cluster.fanout.Responses;
import io.helenus.engine.cluster.fanout.Responses.Missing;
import io.helenus.engine.cluster.fanout.Responses.Received;
import io.helenus.engine.cluster.health.Capability;
import io.helenus.engine.cluster.health.ReplicaHealth;
import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.engine.cluster.metadata.ClusterMetadata;
import io.helenus.engine.maintenance.balance.RingLoad.Sample;
import io.helenus.engine.maintenance.streaming.SizedRange;
import io.helenus.engine.schema.ReplicationGroup;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.storage.SSTable;
import io.helenus.engine.storage.StorageEngine;
import io.helenus.engine.storage.TableStore;
import io.helenus.engine.util.metrics.TopPartitions;
import io.helenus.gossip.Endpoint;
import io.helenus.gossip.ring.Member;
import io.helenus.gossip.ring.Murmur3Token;
import io.helenus.gossip.ring.Placement;
import io.helenus.gossip.ring.ReplicationStrategy;
import io.helenus.gossip.ring.Ring;
import io.helenus.gossip.ring.TokenRange;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/// Measures bytes and requests by token on all nodes. Any thread.
public final class LoadSurvey {
    private static final long TIMEOUT_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final int ENTRIES_MAX = 1 << 22;
    private static final double THOUSANDTHS = 1_000;

    private record Load(List<Sample> bytes, List<Sample> requests) {}

    private record Reported(String group, long token, long amount) {}

    private final ClusterMetadata cluster;
    private final StorageEngine storage;
    private final Disks disks;
    private final ReplicaHealth health;
    private final TopPartitions partitions;
    private final Executor workers;
    private final FanOut nodes;

    /// @param workers may read SSTable indexes, and compute for a while
    public LoadSurvey(
            FanOut.Peers peers,
            StorageEngine storage,
            Disks disks,
            ReplicaHealth health,
            TopPartitions partitions,
            Executor workers) {
        cluster = peers.cluster();
        this.storage = storage;
        this.disks = disks;
        this.health = health;
        this.partitions = partitions;
        this.workers = workers;
        nodes =
                new FanOut(
                        peers,
                        Verb.RING_LOAD,
                        workers,
                        request ->
                                CompletableFuture.completedStage(
                                        report(new ClusterInput(request).flag("requests"))));
    }

    /// Completes on a worker. Fails with an [InvalidTransformationException] if a node does not report.
    public CompletionStage<RingLoad> measure(ClusterState state, boolean withRequests) {
        Map<UUID, DiskUsage> usages = new TreeMap<>();
        for (Member member : state.ring().members()) {
            DiskUsage disk = disks.of(member.endpoint());
            if (disk == null) {
                return CompletableFuture.failedStage(
                        missing(member.endpoint(), "its disk capacity is not known yet"));
            }
            usages.put(
                    member.hostId(),
                    health.can(member, Capability.TAKE_RANGES) ? disk : disk.closedToRanges());
        }
        return collect(state, state.ring().members(), withRequests)
                .thenApplyAsync(
                        load -> RingLoad.of(state.ring(), usages, load.bytes, load.requests),
                        workers);
    }

    /// The requests a second that each node has served recently, by host id. Nodes that do not report are left out.
    public CompletionStage<Map<UUID, Double>> requestsByNode(ClusterState state) {
        List<ClusterNode> from =
                state.nodes().values().stream().filter(state::servesReads).toList();
        ByteBuffer request = ByteBuffer.wrap(new ClusterOutput().bool(true).toBytes());
        return nodes.request(from, request, TIMEOUT_NANOS)
                .thenApplyAsync(
                        all -> {
                            Map<UUID, Double> rates = new TreeMap<>();
                            for (Received<ByteBuffer> each : all.received()) {
                                ClusterInput in = new ClusterInput(each.value());
                                List<Sample> requests = new ArrayList<>();
                                read(state, in, 1, new ArrayList<>());
                                read(state, in, THOUSANDTHS, requests);
                                rates.put(
                                        each.node().hostId(),
                                        requests.stream().mapToDouble(Sample::amount).sum());
                            }
                            return rates;
                        },
                        workers);
    }

    /// The live bytes of some nodes, by node and slice. Completes on a worker.
    CompletionStage<List<Sample>> measureBytes(ClusterState state, List<Member> members) {
        return collect(state, members, false).thenApply(Load::bytes);
    }

    private CompletionStage<Load> collect(
            ClusterState state, Collection<Member> members, boolean withRequests) {
        List<ClusterNode> from =
                members.stream()
                        .map(member -> Objects.requireNonNull(state.node(member.hostId())))
                        .toList();
        ByteBuffer request = ByteBuffer.wrap(new ClusterOutput().bool(withRequests).toBytes());
        return nodes.request(from, request, TIMEOUT_NANOS)
                .thenApplyAsync(all -> sum(state, all), workers);
    }

    private Load sum(ClusterState state, Responses<ByteBuffer> all) {
        if (!all.missing().isEmpty()) {
            Missing first = all.missing().getFirst();
            throw missing(first.node().endpoint(), first.reason());
        }
        Load load = new Load(new ArrayList<>(), new ArrayList<>());
        for (Received<ByteBuffer> each : all.received()) {
            DiskUsage disk = disks.of(each.node().endpoint());
            ClusterInput in = new ClusterInput(each.value());
            // Dead data comes and goes with compaction, and is no imbalance.
            read(state, in, disk == null ? 1 : 1 / disk.keptShare(), load.bytes);
            read(state, in, THOUSANDTHS, load.requests);
        }
        return load;
    }

    private static InvalidTransformationException missing(Endpoint node, String why) {
        return new InvalidTransformationException(
                "Cannot measure node %s: %s".formatted(node, why));
    }

    private static void read(
            ClusterState state, ClusterInput in, double unit, List<Sample> samples) {
        Map<String, ReplicationStrategy> strategies = new TreeMap<>();
        state.placedGroups()
                .forEach(group -> strategies.put(group.id(), group.replication().onRing()));
        for (Reported each :
                in.list(
                        "samples",
                        ENTRIES_MAX,
                        2 * Long.BYTES,
                        () ->
                                new Reported(
                                        in.text("a keyspace", ClusterCodec.NAME_BYTES_MAX),
                                        in.i64("a token"),
                                        in.i64("an amount")))) {
            ReplicationStrategy strategy = strategies.get(each.group);
            if (strategy != null) {
                samples.add(new Sample(strategy, each.token, each.amount / unit));
            }
        }
    }

    private ByteBuffer report(boolean withRequests) {
        ClusterState state = cluster.state();
        ClusterOutput out = new ClusterOutput();
        for (List<Reported> part :
                List.of(bytes(state), withRequests ? requests(state) : List.<Reported>of())) {
            out.list(part, (to, each) -> to.text(each.group).i64(each.token).i64(each.amount));
        }
        return ByteBuffer.wrap(out.toBytes());
    }

    /// Groups with equal replication are reported together, under the id of the first.
    private List<Reported> bytes(ClusterState state) {
        Map<ReplicationStrategy, List<ReplicationGroup>> byStrategy = new LinkedHashMap<>();
        state.placedGroups()
                .forEach(group ->
                        byStrategy
                                .computeIfAbsent(
                                        group.replication().onRing(), _ -> new ArrayList<>())
                                .add(group));
        List<Reported> reported = new ArrayList<>();
        byStrategy.forEach((strategy, groups) -> {
            List<TokenRange> owned = ownedSlices(state.ring(), strategy);
            long[] bytes = new long[owned.size()];
            for (ReplicationGroup group : groups) {
                for (TableSchema schema : group.storedTables()) {
                    TableStore table = storage.table(schema.id());
                    if (table != null) {
                        addWithIndexes(table, owned, bytes);
                    }
                }
            }
            for (int i = 0; i < bytes.length; i++) {
                reported.add(new Reported(groups.getFirst().id(), owned.get(i).right(), bytes[i]));
            }
        });
        return reported;
    }

    /// Assumes that a table's indexes are spread like its rows.
    private static void addWithIndexes(TableStore table, List<TokenRange> ranges, long[] bytes) {
        long[] rows = new long[bytes.length];
        SizedRange.addLocalBytes(table, ranges, rows);
        List<SSTable> local = table.sstables().stream().filter(file -> !file.isCold()).toList();
        double factor =
                (double) local.stream().mapToLong(SSTable::diskBytes).sum()
                        / Math.max(1, local.stream().mapToLong(SSTable::localBytes).sum());
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] += Math.round(rows[i] * factor);
        }
    }

    private List<TokenRange> ownedSlices(Ring ring, ReplicationStrategy strategy) {
        Placement placement = Placement.of(ring, strategy);
        List<TokenRange> owned = new ArrayList<>();
        long left = Murmur3Token.MIN;
        for (long right : TokenDensity.slices(ring)) {
            if (placement.natural(right).contains(cluster.hostId())) {
                owned.add(new TokenRange(left, right));
            }
            left = right;
        }
        return owned;
    }

    private List<Reported> requests(ClusterState state) {
        List<Reported> reported = new ArrayList<>();
        for (TopPartitions.TokenRate sample : partitions.recentTokens()) {
            ReplicationGroup group = state.schema().groupOf(sample.table());
            if (group != null) {
                reported.add(
                        new Reported(
                                group.id(),
                                sample.token(),
                                Math.round(sample.requestsPerSecond() * THOUSANDTHS)));
            }
        }
        return reported;
    }
}
