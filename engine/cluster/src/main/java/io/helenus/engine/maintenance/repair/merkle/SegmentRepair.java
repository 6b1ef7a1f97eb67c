package io.helenus.engine.maintenance.repair.merkle;

import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.messaging.Messenger;
import io.helenus.engine.cluster.placement.ReplicaNode;
import io.helenus.engine.maintenance.streaming.VerificationCheck.Result;
import io.helenus.engine.replication.replica.protocol.KeyRange;
import io.helenus.engine.replication.sync.ReplicaSync;
import io.helenus.engine.replication.sync.ReplicaSyncException;
import io.helenus.engine.replication.sync.ReplicaSyncException.Reason;
import io.helenus.engine.replication.sync.RowExchange;
import io.helenus.engine.replication.sync.SourceRanges;
import io.helenus.engine.replication.sync.SyncRanges;
import io.helenus.engine.schema.ReplicationGroup;
import io.helenus.engine.storage.read.SoughtToken;
import io.helenus.engine.storage.verification.ReplicatedRange;
import io.helenus.engine.storage.verification.VerifiedRange;
import io.helenus.engine.util.binary.Binary;
import io.helenus.engine.util.throttle.Throttle;
import io.helenus.gossip.Location;
import io.helenus.gossip.ring.RangeSet;
import io.helenus.gossip.ring.TokenRange;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.RowKeys;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Coordinates one attempt to repair a [RepairSegment] (protocol: see the package). Used once; one thread, which it blocks.
public final class SegmentRepair {
    private static final int PAGE_RANGES_MAX = 1_024;
    private static final Comparator<KeyRange> KEY_ORDER =
            Comparator.<KeyRange, byte[]>comparing(range -> range.start, Arrays::compareUnsigned)
                    .thenComparing(range -> range.end, Arrays::compareUnsigned);

    /// How to repair.
    ///
    /// @param isFull whether to read all rows, not only the changed ones
    /// @param isPreview whether to count the differences and change nothing
    /// @param isAutomatic whether no operator has asked for the repair
    /// @param flushAgeNanos replicas flush memtables older than this, since only SSTables can be verified
    /// @param bytesPerSecond that each replica reads; 0 for its own limit alone
    public record Mode(
            boolean isFull,
            boolean isPreview,
            boolean isAutomatic,
            long flushAgeNanos,
            long bytesPerSecond) {

        /// An operator's full repair reads everything. So does one that does not flush: a screening scan may leave out a
        /// late write in a memtable, which only the automatic schedule is sure to come back for.
        boolean avoidsCold() {
            return isAutomatic || (!isFull && flushAgeNanos != Long.MAX_VALUE);
        }
    }

    /// A replica's response to `SCAN`.
    private static final class Scan {
        final ReplicaNode node;
        final long rootHash;
        final byte[] end;

        Scan(ReplicaNode node, long rootHash, byte[] end) {
            this.node = node;
            this.rootHash = rootHash;
            this.end = end;
        }
    }

    private final RepairServer server;
    private final RepairEnvironment environment;
    private final RepairSegment segment;
    private final Mode mode;
    private final RepairCounters counters;
    private final BooleanSupplier isCancelled;
    private final Throttle pace;
    private final long openedAtNanos;

    /// The tokens to compare, with their [SoughtToken#filterHash]; unused in a full repair.
    private final SortedMap<Long, Long> changed = new TreeMap<>();

    private List<ReplicaNode> nodes = List.of();
    private Predicate<ReplicaNode> targets = _ -> true;
    private @Nullable SourceRanges sourceRanges; // null if the table has been dropped
    private long nowSeconds = Long.MAX_VALUE;
    private long keptAliveAtNanos; // since the session began
    private boolean isFull;
    private boolean screens;
    private boolean hasWritten;

    public SegmentRepair(
            RepairServer server,
            RepairSegment segment,
            Mode mode,
            RepairCounters counters,
            BooleanSupplier isCancelled) {
        this.server = server;
        this.segment = segment;
        this.mode = mode;
        this.counters = counters;
        this.isCancelled = isCancelled;
        environment = server.environment();
        pace =
                new Throttle(
                        mode.bytesPerSecond(), environment.nanoTime(), environment.timer()::sleep);
        openedAtNanos = environment.nanoTime().getAsLong();
    }

    /// @param hostIds the replicas to compare, this node among them; only all of them together can be verified
    /// @return false if nothing had changed since the last verification
    /// @throws ReplicaSyncException if a replica fails; rows that were copied before stay
    public boolean run(List<UUID> hostIds) throws ReplicaSyncException {
        nodes = environment.sync().live(hostIds);
        Messenger messenger = server.messenger();
        if (!messenger.isStarted()) {
            throw new ReplicaSyncException(
                    Reason.UNREACHABLE, "Internode messaging has not started yet");
        }
        SessionClient client = new SessionClient(server, messenger, counters);
        boolean isCommitted = false;
        try {
            List<KeyRange> keys = open(client, hostIds);
            boolean wasCompared = !keys.isEmpty();
            while (!keys.isEmpty()) {
                requireNotCancelled();
                repairPage(client, keys, screens);
            }
            isCommitted = !mode.isPreview() && commit(client, wasCompared);
            return wasCompared;
        } catch (BufferUnderflowException
                | IllegalArgumentException
                | IndexOutOfBoundsException e) {
            throw new ReplicaSyncException(
                    Reason.REJECTED, "A replica's response is malformed: " + e);
        } finally {
            if (!isCommitted) {
                client.close(nodes);
            }
        }
    }

    /// Writes only to this node, which may be a pending replica, and neither fsyncs nor verifies anything. For streaming.
    ///
    /// @param copied see [UnverifiedKeys]; null to compare all rows
    /// @param afterPage gets what the counters have gained
    public void pull(@Nullable UUID copied, ReplicaSync.Pace afterPage)
            throws ReplicaSyncException {
        SortedMap<Long, Long> unverified =
                copied == null ? null : UnverifiedKeys.find(server, segment, copied);
        if (unverified != null && unverified.isEmpty()) {
            return;
        }
        nodes = environment.sync().live(segment.replicas());
        targets = ReplicaNode::isSelf;
        SessionClient client = new SessionClient(server, server.messenger(), counters);
        try {
            List<KeyRange> keys = open(client, segment.replicas());
            if (unverified != null
                    && unverified.size() <= client.localSession().soughtTokensMax()) {
                isFull = false;
                changed.putAll(unverified);
                keys = comparedKeys();
            }
            while (!keys.isEmpty()) {
                repairPage(client, keys, false);
                afterPage.passed(
                        counters.bytesSent().getAndSet(0),
                        (int) counters.partitions().getAndSet(0));
            }
        } finally {
            client.close(nodes);
        }
    }

    /// Whether rows were sent to a replica.
    public boolean hasWritten() {
        return hasWritten;
    }

    private void requireNotCancelled() throws ReplicaSyncException {
        if (isCancelled.getAsBoolean()) {
            throw new ReplicaSyncException(Reason.REJECTED, "The repair was cancelled");
        }
    }

    /// Opens a session on one other replica, only to compare its verification of a range with this node's.
    public static Result compareVerification(
            RepairServer server, UUID table, VerifiedRange range, UUID replica)
            throws ReplicaSyncException {
        ReplicaNode node = server.environment().replicas().node(replica);
        if (node == null) {
            return Result.NONE;
        }
        if (!node.isUp()) {
            throw new ReplicaSyncException(
                    Reason.UNREACHABLE, "Replica %s is down".formatted(node.endpoint()));
        }
        SessionClient client = new SessionClient(server, server.messenger(), new RepairCounters());
        ReplicatedRange tokens = new ReplicatedRange(range.tokens(), List.of(replica), false);
        ByteWriter request = beginOpen(client, table, tokens.replicas(), List.of(tokens));
        try {
            request.writeByte(RepairProtocol.READS_ALL | RepairProtocol.FINGERPRINT_ONLY)
                    .writeLong(Long.MAX_VALUE);
            ByteBuffer in = client.call(node, request);
            long fingerprint = in.getLong(2 * Long.BYTES); // after the clock and the truncation
            if (fingerprint == 0) {
                return Result.NONE;
            }
            VerifiedRange streamed = VerifiedRange.streamed(range.tokens(), replica);
            if (fingerprint == ReplicaSession.fingerprint(List.of(streamed))) {
                return Result.STREAMED;
            }
            return fingerprint == ReplicaSession.fingerprint(List.of(range))
                    ? Result.SAME_REPAIR
                    : Result.OTHER;
        } catch (ReplicaSyncException e) {
            if (e.reason() == Reason.UNREACHABLE) {
                throw e;
            }
            return Result.NONE;
        } finally {
            client.close(List.of(node));
        }
    }

    private @Nullable SourceRanges sourceRanges(List<UUID> hostIds) {
        ClusterState state = environment.topology().state();
        ReplicationGroup group =
                state == null ? null : state.schema().groupOf(segment.table().id());
        if (state == null || group == null) {
            return null;
        }
        List<TokenRange> tokens = segment.ranges().stream().map(ReplicatedRange::tokens).toList();
        return new SourceRanges(state, group, hostIds, new RangeSet(tokens));
    }

    /// An `OPEN` request up to its flags.
    static ByteWriter beginOpen(
            SessionClient client, UUID table, List<UUID> hostIds, List<ReplicatedRange> ranges) {
        ByteWriter request = client.request(RepairProtocol.OPEN);
        Binary.writeUuid(request, table);
        request.writeVarint(hostIds.size());
        hostIds.forEach(host -> Binary.writeUuid(request, host));
        request.writeVarint(ranges.size());
        ranges.forEach(range -> request.writeLong(range.left()).writeLong(range.right()));
        return request;
    }

    /// @return the keys to compare, ascending
    private List<KeyRange> open(SessionClient client, List<UUID> hostIds)
            throws ReplicaSyncException {
        sourceRanges = sourceRanges(hostIds);
        ByteWriter request = beginOpen(client, segment.table().id(), hostIds, segment.ranges());
        boolean verifiesCold = environment.topology().verifiesCold(segment.table().id());
        int flags = mode.isFull() ? RepairProtocol.READS_ALL : 0;
        request.writeByte(flags | RepairProtocol.WANTS_FILTER_HASHES)
                .writeLong(mode.flushAgeNanos());
        Set<Long> fingerprints = new HashSet<>();
        for (ByteBuffer in : client.call(nodes, request)) {
            nowSeconds =
                    Math.min(nowSeconds, in.getLong()); // a fast clock must not hide live cells
            long _ = in.getLong(); // the truncation
            fingerprints.add(in.getLong());
            counters.bytesRead().addAndGet(in.getLong());
            if (in.get() == 0) {
                isFull = true;
            } else {
                addChanged(in, changed);
            }
        }
        isFull |= fingerprints.size() > 1;
        // The tokens may come from a replica with far fewer SSTables.
        isFull |= changed.size() > client.localSession().soughtTokensMax();
        boolean sharesVerification = fingerprints.size() == 1 && !fingerprints.contains(0L);
        screens = verifiesCold && sharesVerification && mode.avoidsCold();
        return comparedKeys();
    }

    private List<KeyRange> comparedKeys() {
        List<KeyRange> keys = new ArrayList<>();
        if (isFull) {
            segment.ranges().forEach(range -> keys.add(SyncRanges.keys(range.tokens())));
        } else {
            changed.forEach(
                    (token, _) -> keys.add(SyncRanges.keys(TokenRange.between(token, token))));
        }
        return keys;
    }

    /// Reads the end of a response to `OPEN`.
    static void addChanged(ByteBuffer in, SortedMap<Long, Long> changed) {
        long[] tokens = new long[RepairProtocol.count(in)];
        Arrays.setAll(tokens, _ -> in.getLong());
        for (long token : tokens) {
            changed.merge(token, in.getLong(), SoughtToken::union);
        }
    }

    private long filterHash(KeyRange range) {
        return PageScanner.isOneToken(range)
                ? changed.getOrDefault(RowKeys.token(range.start, 0), SoughtToken.ANY_PARTITION)
                : SoughtToken.ANY_PARTITION;
    }

    /// Repairs the first page of some keys and removes it from them.
    ///
    /// @param isScreening whether to leave out cold data at first (see the package)
    private void repairPage(SessionClient client, List<KeyRange> keys, boolean isScreening)
            throws ReplicaSyncException {
        List<KeyRange> first = keys.subList(0, Math.min(PAGE_RANGES_MAX, keys.size()));
        List<KeyRange> page = List.copyOf(first);
        int flags = isScreening ? RepairProtocol.SCREENING : 0;
        List<Scan> scans =
                scan(
                        client,
                        nodes.stream().filter(ReplicaNode::isSelf).toList(),
                        page,
                        flags | RepairProtocol.LEADING);
        byte[] end = scans.getFirst().end;
        List<ReplicaNode> unscanned = nodes.stream().filter(node -> !node.isSelf()).toList();
        while (!unscanned.isEmpty()) {
            List<Scan> latest = scan(client, unscanned, before(page, end), flags);
            byte[] earlier =
                    latest.stream()
                            .map(scan -> scan.end)
                            .filter(key -> key.length > 0)
                            .min(Arrays::compareUnsigned)
                            .orElse(RepairProtocol.NO_KEY);
            if (earlier.length > 0) {
                end = earlier;
                scans.clear();
            }
            latest.stream().filter(scan -> Arrays.equals(scan.end, earlier)).forEach(scans::add);
            unscanned =
                    nodes.stream()
                            .filter(node ->
                                    scans.stream().noneMatch(scan -> scan.node.equals(node)))
                            .toList();
        }
        NavigableSet<KeyRange> differing = differences(client, scans);
        if (isScreening) {
            List<KeyRange> suspects = union(differing);
            while (!suspects.isEmpty()) {
                requireNotCancelled();
                repairPage(client, suspects, false);
            }
        } else if (!differing.isEmpty()) {
            exchange(client, differing, before(page, end), rowSources(scans));
        }
        first.clear();
        keys.addAll(0, from(page, end));
    }

    private List<Scan> scan(
            SessionClient client, List<ReplicaNode> on, List<KeyRange> page, int flags)
            throws ReplicaSyncException {
        ByteWriter request = client.request(RepairProtocol.SCAN).writeLong(nowSeconds);
        request.writeLong(segment.table().options().gcGraceSeconds());
        // The coordinator and the others read in turn, so each needs twice the rate.
        request.writeLong(2 * mode.bytesPerSecond());
        request.writeByte(isFull ? flags : flags | RepairProtocol.HAS_FILTER_HASHES);
        request.writeVarint(page.size());
        for (KeyRange range : page) {
            RepairProtocol.writeKey(range.start, request);
            RepairProtocol.writeKey(range.end, request);
        }
        if (!isFull) {
            page.forEach(range -> request.writeLong(filterHash(range)));
        }
        List<Scan> scans = new ArrayList<>();
        for (ByteBuffer in : client.call(on, request)) {
            long rootHash = in.getLong();
            counters.bytesRead().addAndGet(in.getLong());
            scans.add(new Scan(on.get(scans.size()), rootHash, RepairProtocol.key(in)));
        }
        return scans;
    }

    /// @param end empty for none
    private static List<KeyRange> before(List<KeyRange> ranges, byte[] end) {
        return end.length == 0
                ? ranges
                : ranges.stream()
                        .map(range ->
                                isBefore(range.end, end)
                                        ? range
                                        : new KeyRange(range.start, end, false))
                        .filter(range -> !range.isEmpty())
                        .toList();
    }

    /// The complement of [#before].
    private static List<KeyRange> from(List<KeyRange> ranges, byte[] start) {
        return start.length == 0
                ? List.of()
                : ranges.stream()
                        .map(range ->
                                isBefore(range.start, start)
                                        ? new KeyRange(start, range.end, false)
                                        : range)
                        .filter(range -> !range.isEmpty())
                        .toList();
    }

    private static boolean isBefore(byte[] key, byte[] other) {
        return Arrays.compareUnsigned(key, other) < 0;
    }

    private static NavigableSet<KeyRange> differences(SessionClient client, List<Scan> scans)
            throws ReplicaSyncException {
        RowTree local = client.localSession().tree();
        NavigableSet<KeyRange> differing = new TreeSet<>(KEY_ORDER);
        Set<Long> rootHashes = new HashSet<>(Set.of(local.rootHash()));
        for (Scan scan : scans) {
            if (rootHashes.add(scan.rootHash)) { // equal replicas have the same differences
                new TreeDescent(client, local, scan.node, differing::add).run(scan.rootHash);
            }
        }
        return differing;
    }

    /// Joins only ranges that overlap: a gap between two differences may hold any amount of cold data.
    private static List<KeyRange> union(NavigableSet<KeyRange> ranges) {
        List<KeyRange> joined = new ArrayList<>();
        for (KeyRange next : ranges) {
            if (joined.isEmpty() || isBefore(joined.getLast().end, next.start)) {
                joined.add(next);
            } else if (isBefore(joined.getLast().end, next.end)) {
                joined.add(new KeyRange(joined.removeLast().start, next.end, false));
            }
        }
        return joined;
    }

    /// The nearest replica for each root hash. The others are expected to have the same rows as one of these.
    private static List<ReplicaNode> rowSources(List<Scan> scans) {
        Scan local = scans.stream().filter(scan -> scan.node.isSelf()).findFirst().orElseThrow();
        Location location = local.node.member().location();
        List<Scan> nearestFirst = new ArrayList<>(scans);
        nearestFirst.sort(
                Comparator.comparingInt(
                        scan -> scan.node.member().location().distanceTo(location)));
        Map<Long, ReplicaNode> byHash = new LinkedHashMap<>(Map.of(local.rootHash, local.node));
        nearestFirst.forEach(scan -> byHash.putIfAbsent(scan.rootHash, scan.node));
        return List.copyOf(byHash.values());
    }

    private void exchange(
            SessionClient client,
            NavigableSet<KeyRange> differing,
            List<KeyRange> page,
            List<ReplicaNode> sources)
            throws ReplicaSyncException {
        RowTree local = client.localSession().tree();
        counters.rows().addAndGet(differing.size());
        RowExchange exchange =
                environment
                        .sync()
                        .exchange(
                                segment.table().id(),
                                nodes,
                                sources,
                                coalesce(differing, local, page));
        while (exchange.hasNext()) {
            requireNotCancelled();
            RowExchange.Step step = exchange.read(targets);
            if (!mode.isPreview() && step.mutations() > 0) {
                client.localSession().requireIntact();
                if (sourceRanges != null) {
                    sourceRanges.requireKept(
                            Objects.requireNonNull(environment.topology().state()));
                }
                hasWritten = true;
                exchange.write();
                counters.bytesSent().addAndGet(step.remoteMutationBytes());
            }
            counters.bytesRead().addAndGet(step.bytesRead());
            counters.bytesSent().addAndGet(step.remoteReadBytes());
            counters.partitions().addAndGet(step.mutations());
            pace.charge(step.bytesRead() / nodes.size());
            server.throttle().charge(step.bytesRead() / nodes.size());
            keepAlive(client);
        }
    }

    /// Copying many rows can take longer than replicas keep an idle session.
    private void keepAlive(SessionClient client) throws ReplicaSyncException {
        long elapsed = environment.nanoTime().getAsLong() - openedAtNanos;
        if (elapsed - keptAliveAtNanos > server.timeoutNanos() / 2) {
            keptAliveAtNanos = elapsed;
            var _ = client.call(nodes, client.request(RepairProtocol.CHILDREN).writeVarint(0));
        }
    }

    /// Joins neighbouring differences that have no equal row between them, so a missing run of rows is read as a range.
    private static List<KeyRange> coalesce(
            NavigableSet<KeyRange> differing, RowTree local, List<KeyRange> page) {
        List<KeyRange> joined = new ArrayList<>();
        int index = 0; // of the page's range that the last difference is in
        for (KeyRange next : differing) {
            KeyRange last = joined.isEmpty() ? null : joined.getLast();
            if (last != null
                    && isBefore(next.start, page.get(index).end)
                    && !local.hasLeafIn(/* start= */ last.end, /* end= */ next.start)) {
                byte[] end = isBefore(last.end, next.end) ? next.end : last.end;
                joined.set(joined.size() - 1, new KeyRange(last.start, end, false));
            } else {
                joined.add(next);
            }
            while (!isBefore(next.start, page.get(index).end)) {
                index++;
            }
        }
        return joined;
    }

    /// @return whether the verification was recorded
    private boolean commit(SessionClient client, boolean wasCompared) throws ReplicaSyncException {
        boolean isSettled = true;
        for (ByteBuffer in :
                client.call(
                        nodes,
                        client.request(RepairProtocol.PREPARE).writeByte(wasCompared ? 1 : 0))) {
            isSettled &= in.get() != 0;
        }
        if (isSettled) {
            int kind = isFull ? RepairProtocol.FULL : RepairProtocol.INCREMENTAL;
            var _ =
                    client.call(
                            nodes,
                            client.request(RepairProtocol.COMMIT)
                                    .writeByte(wasCompared ? kind : RepairProtocol.UNCHANGED));
        }
        return isSettled;
    }
}
