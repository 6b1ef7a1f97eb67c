package io.helenus.engine.maintenance.repair.merkle;

import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.error.Callbacks;
import io.helenus.engine.replication.replica.protocol.KeyRange;
import io.helenus.engine.replication.request.BlockingWaiter;
import io.helenus.engine.replication.sync.ReplicaSyncException;
import io.helenus.engine.replication.sync.ReplicaSyncException.Reason;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.storage.ReadContext;
import io.helenus.engine.storage.ReadView;
import io.helenus.engine.storage.SSTable;
import io.helenus.engine.storage.TableStore;
import io.helenus.engine.storage.coverage.Coverage;
import io.helenus.engine.storage.coverage.Purpose;
import io.helenus.engine.storage.lookup.Lookup;
import io.helenus.engine.storage.read.SoughtToken;
import io.helenus.engine.storage.verification.ChangedTokens;
import io.helenus.engine.storage.verification.PurgeLimits;
import io.helenus.engine.storage.verification.ReplicatedRange;
import io.helenus.engine.storage.verification.TableVerification;
import io.helenus.engine.storage.verification.VerifiedRange;
import io.helenus.engine.util.binary.Binary;
import io.helenus.engine.util.throttle.Throttle;
import io.helenus.gossip.ring.RangeSet;
import io.helenus.gossip.ring.TokenRange;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.DroppedCells;
import io.helenus.sstable.model.RowReader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongPredicate;

/// One replica's side of a repair session (protocol: see the package). Blocks; one request at a time.
final class ReplicaSession {
    /// At least two for each block of a segment, so that a scan reads little more.
    private static final int CHANGED_TOKENS_MAX = 32_768;

    /// Each changed token costs a search in every sorted run, so a table with many runs is scanned sooner.
    private static final int SEEKS_MAX = 4 * CHANGED_TOKENS_MAX;

    private final RepairEnvironment environment;
    private final RepairServer server;
    private final long id;
    private final TableStore table;
    private final List<ReplicatedRange> ranges = new ArrayList<>();
    private final TableVerification.Mark mark;
    private final RowTree tree;
    private final boolean isFull;
    private final boolean isFingerprintOnly;
    private final long flushAgeNanos;

    /// Reads an `OPEN` request, flushes if it asks for that, and takes the mark.
    ///
    /// @param tree empty
    ReplicaSession(RepairServer server, long id, RowTree tree, ByteBuffer in)
            throws ReplicaSyncException {
        this.server = server;
        this.tree = tree;
        environment = server.environment();
        this.id = id;
        UUID tableId = Binary.readUuid(in);
        Lookup<TableStore> found = environment.storage().lookup(tableId);
        table =
                found.orElseThrow(() ->
                        new ReplicaSyncException(
                                Reason.REJECTED, "it has no table with id " + tableId));
        List<UUID> replicas = new ArrayList<>();
        for (int left = RepairProtocol.count(in); left > 0; left--) {
            replicas.add(Binary.readUuid(in));
        }
        for (int left = RepairProtocol.count(in); left > 0; left--) {
            ranges.add(
                    new ReplicatedRange(
                            new TokenRange(in.getLong(), in.getLong()), replicas, false));
        }
        int flags = in.get();
        isFull = (flags & RepairProtocol.READS_ALL) != 0;
        isFingerprintOnly = (flags & RepairProtocol.FINGERPRINT_ONLY) != 0;
        flushAgeNanos = in.getLong();
        if (table.flusher().hasMemtableOlderThan(flushAgeNanos)) {
            await(table.flush(), "flush");
        }
        mark = table.verification().mark();
        if (!isFingerprintOnly) {
            requireIntact();
        }
    }

    TableStore table() {
        return table;
    }

    RowTree tree() {
        return tree;
    }

    /// Fails if the table has lost rows since the session began, or cannot read some of them.
    void requireIntact() throws ReplicaSyncException {
        if (!table.verification().isCurrent(mark)) {
            throw new ReplicaSyncException(
                    Reason.UNREACHABLE,
                    "the table was truncated or lost an SSTable during the repair");
        }
        Coverage.Gap gap = table.coverage().obstacle(Purpose.REPAIR, new RangeSet(tokens()));
        if (gap != null) {
            throw new ReplicaSyncException(Reason.REJECTED, gap.text());
        }
    }

    private List<TokenRange> tokens() {
        return ranges.stream().map(ReplicatedRange::tokens).toList();
    }

    /// The number of tokens above which scanning the segment is cheaper on this replica.
    int soughtTokensMax() {
        return SEEKS_MAX / Math.max(1, table.tracker().view().runs.count());
    }

    void describe(ByteWriter out) {
        boolean isComplete = isFingerprintOnly || table.coverage().permits(Purpose.SKIP_REPAIR);
        List<VerifiedRange> verified = environment.topology().verifications(table, ranges);
        // Repair must not skip the range of a discarded SSTable as unchanged.
        long fingerprint = isComplete ? fingerprint(verified) : 0;
        int tokensMax = Math.min(CHANGED_TOKENS_MAX, soughtTokensMax());
        ChangedTokens search = new ChangedTokens(table.tracker(), tokensMax);
        SortedMap<Long, Long> changed = isFull || fingerprint == 0 ? null : search.find(verified);
        out.writeLong(environment.nowMillis() / 1_000).writeLong(Long.MAX_VALUE);
        out.writeLong(fingerprint).writeLong(search.bytesRead()).writeByte(changed == null ? 0 : 1);
        if (changed != null) {
            out.writeVarint(changed.size());
            changed.keySet().forEach(out::writeLong);
            changed.values().forEach(out::writeLong);
        }
    }

    /// Equal on replicas whose last verification of every token was the same repair, however they have split the ranges.
    static long fingerprint(List<VerifiedRange> verified) {
        long sum = 0;
        for (VerifiedRange range : verified) {
            if (!range.isVerified()) {
                return 0;
            }
            sum += range.repairId() * (range.right() - range.left());
        }
        return sum;
    }

    /// @param deadlineNanos of the request; a throttled scan ends its page well before it
    void scan(ByteBuffer in, long deadlineNanos, ByteWriter out) {
        long nowSeconds = in.getLong();
        long graceSeconds = in.getLong();
        long rate = Math.max(0, in.getLong());
        Throttle pace = new Throttle(rate, environment.nanoTime(), environment.timer()::sleep);
        int flags = in.get();
        boolean isLeading = (flags & RepairProtocol.LEADING) != 0;
        boolean isScreening = (flags & RepairProtocol.SCREENING) != 0;
        List<KeyRange> keys = new ArrayList<>();
        for (int left = RepairProtocol.count(in); left > 0; left--) {
            keys.add(new KeyRange(RepairProtocol.key(in), RepairProtocol.key(in), false));
        }
        long[] filterHashes = new long[keys.size()];
        boolean hasHashes = (flags & RepairProtocol.HAS_FILTER_HASHES) != 0;
        Arrays.setAll(filterHashes, _ -> hasHashes ? in.getLong() : SoughtToken.ANY_PARTITION);
        long now = environment.nanoTime().getAsLong();
        long endNanos = now + (deadlineNanos - now) / (isLeading ? 8 : 2);
        long throttledUntilNanos = now + (deadlineNanos - now) / 2;
        PageThrottle throttle =
                new PageThrottle(
                        bytes -> {
                            pace.charge(bytes);
                            if (rate > 0) { // only automatic repairs have a rate of their own
                                server.automaticThrottle().charge(bytes);
                            }
                            server.throttle().charge(bytes);
                        },
                        () -> hasTime(throttledUntilNanos));
        PageScanner scanner;
        byte[] end;
        try (ReadContext context = environment.storage().newReadContext();
                ReadView view = table.read(context)) {
            PageScanner.Canonical rules =
                    new PageScanner.Canonical(
                            nowSeconds,
                            graceSeconds,
                            Objects.requireNonNullElse(
                                    table.settings().dropped(), DroppedCells.NONE),
                            // The cell that decides whether a row exists may be cold.
                            isScreening
                                    ? RowReader.ALL
                                    : environment.topology().decidingColumn(table.name().id()),
                            table.settings().erasure().purgesDeadViewRows(),
                            isScreening ? excludeCold(view, nowSeconds) : ColdExclusion.NONE);
            LongPredicate afterSlice =
                    bytesRead -> {
                        if (!view.holdsBlockMemory()) { // for which other jobs may be waiting
                            throttle.chargeUpTo(bytesRead);
                        }
                        return hasTime(endNanos);
                    };
            scanner = new PageScanner(tree, id, rules, isLeading, afterSlice);
            end = scanner.scan(view, keys, filterHashes);
        }
        throttle.chargeUpTo(scanner.bytesRead());
        out.writeLong(tree.rootHash()).writeLong(scanner.bytesRead());
        RepairProtocol.writeKey(end, out);
    }

    private boolean hasTime(long untilNanos) {
        return environment.nanoTime().getAsLong() - untilNanos < 0 && !server.isClosed();
    }

    private ColdExclusion excludeCold(ReadView view, long nowSeconds) {
        ClusterState state = environment.topology().state();
        TableSchema schema = state == null ? null : state.schema().table(table.name().id());
        if (schema == null) {
            return ColdExclusion.NONE;
        }
        return ColdExclusion.apply(
                view,
                SSTable.overlapping(view.view(), tokens()),
                schema.options().coldHorizon(TimeUnit.SECONDS.toMillis(nowSeconds)),
                new PurgeLimits(environment.topology().verifications(table, ranges)));
    }

    /// Finds out which object is lost, if any, after a read of a cold SSTable has failed.
    void noteColdReadFailure() {
        var _ = server.coldObjects().check(table, tokens(), 0);
    }

    void children(ByteBuffer in, ByteWriter out) {
        for (int left = RepairProtocol.count(in); left > 0; left--) {
            long first = RowTree.FANOUT * Binary.readVarint(in);
            for (int i = 0; i < RowTree.FANOUT - 1; i++) {
                out.writeLong(tree.hash(first + i));
            }
        }
    }

    void rows(ByteBuffer in, ByteWriter out) {
        for (int left = RepairProtocol.count(in); left > 0; left--) {
            int[] leaves = tree.leaves(Binary.readVarint(in));
            long[] theirs = new long[RepairProtocol.count(in)];
            Arrays.setAll(theirs, _ -> in.getLong());
            List<Integer> others = new ArrayList<>();
            boolean[] isHere = new boolean[theirs.length];
            for (int leaf : leaves) {
                int index = indexOf(theirs, tree.leafHash(leaf));
                if (index < 0) {
                    others.add(leaf);
                } else {
                    isHere[index] = true;
                }
            }
            out.writeVarint(theirs.length - (leaves.length - others.size()));
            for (int i = 0; i < theirs.length; i++) {
                if (!isHere[i]) {
                    out.writeVarint(i);
                }
            }
            out.writeVarint(others.size());
            for (int leaf : others) {
                RepairProtocol.writeKey(tree.key(leaf), out);
                RepairProtocol.writeKey(tree.end(leaf), out);
            }
        }
    }

    private static int indexOf(long[] hashes, long hash) {
        for (int i = 0; i < hashes.length; i++) {
            if (hashes[i] == hash) {
                return i;
            }
        }
        return -1;
    }

    void prepare(ByteBuffer in, ByteWriter out) throws ReplicaSyncException {
        if (in.get() != 0) {
            await(environment.storage().sync(), "fsync");
        }
        String failure = server.coldObjects().check(table, tokens(), flushAgeNanos);
        if (failure != null) {
            throw new ReplicaSyncException(Reason.REJECTED, failure);
        }
        requireIntact();
        out.writeByte(environment.topology().isSettled(table.name().id(), ranges) ? 1 : 0);
    }

    void commit(ByteBuffer in) throws IOException {
        int kind = in.get();
        if (kind == RepairProtocol.UNCHANGED) {
            table.verification().renew(ranges, mark);
        } else {
            table.verification().record(ranges, mark, id, kind == RepairProtocol.FULL);
        }
    }

    private static void await(CompletableFuture<Void> stage, String what)
            throws ReplicaSyncException {
        Throwable failure = BlockingWaiter.failureOf(stage);
        if (failure != null) {
            throw new ReplicaSyncException(
                    Reason.REJECTED,
                    "its %s failed: %s".formatted(what, Callbacks.cause(failure).getMessage()));
        }
    }
}
