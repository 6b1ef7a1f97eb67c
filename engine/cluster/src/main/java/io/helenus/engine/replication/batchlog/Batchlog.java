package io.helenus.engine.replication.batchlog;

import io.helenus.engine.replication.replica.ReplicaWriter;
import io.helenus.engine.replication.replica.protocol.WritePayload;
import io.helenus.engine.replication.write.ReplayWriter;
import io.helenus.engine.schema.system.SystemSchema;
import io.helenus.engine.storage.ReadContext;
import io.helenus.engine.storage.ReadView;
import io.helenus.engine.storage.StorageEngine;
import io.helenus.engine.storage.TableStore;
import io.helenus.engine.storage.WriteBatch;
import io.helenus.engine.storage.lookup.UnknownTableException;
import io.helenus.engine.storage.mutation.WriteCallback;
import io.helenus.engine.storage.write.Durability;
import io.helenus.engine.util.clock.MonotonicClock;
import io.helenus.sstable.file.CorruptSSTableException;
import io.helenus.sstable.file.ReadMode;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.RowCursor;
import io.helenus.sstable.model.RowKeys;
import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Stores the batchlog entries of this node, and replays those that their coordinators do not remove in time. Any
/// thread; only the executor of [#look] blocks.
public final class Batchlog {
    private static final Logger LOG = LoggerFactory.getLogger(Batchlog.class);

    /// What could not be written is tried again after so long.
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(10);

    private static final long NEVER_NANOS = Long.MAX_VALUE / 2;

    /// Of batches that are written between two looks.
    private static final long BYTES_MAX = 1 << 20;

    private static final byte[] PARTITION_START = {RowKeys.POSITION_PARTITION};
    private static final byte[] PARTITION_END = {RowKeys.BOUND_AFTER};

    private final StorageEngine storage;
    private final ReplicaWriter writes;
    private final ReplayWriter late;
    private final LongSupplier patienceNanos;
    private final MonotonicClock nanoTime;
    private final Executor executor;

    /// Those that are perhaps not written, each with the time by [#nanoTime] when their coordinators should have said
    /// so: clocks of nodes differ. The table has them, too.
    private final Map<UUID, Long> open = new ConcurrentHashMap<>();

    private final AtomicBoolean isLooking = new AtomicBoolean();

    /// Those that are being written.
    private final AtomicInteger underWay = new AtomicInteger();

    private volatile boolean isLeaving;
    private volatile @Nullable BatchlogHandover handover; // null unless leaving

    /// When the table is asked which there are: at first, as an earlier life may have left some.
    private volatile long scanNanos;

    /// @param patienceNanos for which a coordinator has time to write a batch, and to say so
    /// @param executor runs what has to wait for a disk
    public Batchlog(
            StorageEngine storage,
            ReplicaWriter writes,
            ReplayWriter late,
            LongSupplier patienceNanos,
            MonotonicClock nanoTime,
            Executor executor) {
        this.storage = storage;
        this.writes = writes;
        this.late = late;
        this.patienceNanos = patienceNanos;
        this.nanoTime = nanoTime;
        this.executor = executor;
        scanNanos = nanoTime.getAsLong();
    }

    /// Keeps a batch, or forgets it.
    ///
    /// @param message see [BatchlogEntry]
    /// @param callback told in any case, perhaps within this call
    public void take(byte[] message, WriteCallback callback) {
        TableStore table = BatchlogEntry.store(storage);
        UnaryOperator<WriteCallback> observer = UnaryOperator.identity();
        WriteCallback end = callback;
        Durability durability = Durability.CONFIGURED;
        try {
            UUID id = BatchlogEntry.idIn(message);
            if (table == null) {
                throw new UnknownTableException(BatchlogEntry.table());
            }
            if (message[0] == BatchlogEntry.KEEP) {
                observer = task -> new Keeping(id, task);
            } else {
                open.remove(id);
                end = new Forgetting(callback);
                durability = Durability.LOGGED; // an entry that survives a crash is only replayed
            }
        } catch (RuntimeException e) {
            callback.failed(e);
            return;
        }
        WriteBatch row = new WriteBatch().add(table, message, 1, message.length - 1);
        writes.admit(row, durability, observer, end);
    }

    /// Looks after a batch whose row this node has written along with something else.
    public void keeps(UUID id) {
        open.put(id, dueNanos());
    }

    /// Everybody has it.
    public void isWritten(UUID id) {
        open.remove(id);
        forget(id);
    }

    /// Looks after a batch from when its row is there.
    private final class Keeping implements WriteCallback {
        private final UUID id;
        private final WriteCallback callback;

        Keeping(UUID id, WriteCallback callback) {
            this.id = id;
            this.callback = callback;
        }

        @Override
        public void applied() {
            open.put(id, dueNanos());
            callback.applied();
        }

        @Override
        public boolean isExpired() {
            return callback.isExpired();
        }

        @Override
        public void failed(Throwable failure) {
            callback.failed(failure);
        }
    }

    /// Looks again for a batch whose row could not be deleted, such as while a disk is full.
    private final class Forgetting implements WriteCallback {
        private final WriteCallback callback;

        Forgetting(WriteCallback callback) {
            this.callback = callback;
        }

        @Override
        public void applied() {
            callback.applied();
        }

        @Override
        public void failed(Throwable failure) {
            scheduleScan();
            callback.failed(failure);
        }
    }

    /// When the coordinator of a batch that comes now has had time for it, and to say so.
    private long dueNanos() {
        return nanoTime.getAsLong() + (isLeaving ? 0 : patienceNanos.getAsLong());
    }

    /// Writes all batches from now on, as this node is about to leave its cluster.
    ///
    /// @param fallback takes the batches that cannot be written
    public void leave(BatchlogHandover fallback) {
        handover = fallback;
        isLeaving = true;
        open.replaceAll((_, _) -> dueNanos());
        scanNanos = nanoTime.getAsLong();
    }

    /// Whether no batch is left here. Asked after [#leave].
    public boolean isEmpty() {
        Set<UUID> stored = entries();
        return stored != null && stored.isEmpty();
    }

    /// The ids of the stored batches; null while a scan or replay is pending, which leaves them uncertain.
    public @Nullable Set<UUID> entries() {
        if (BatchlogEntry.store(storage) == null) {
            return Set.of(); // a single node without views has no batchlog, so it never scans one
        }
        Set<UUID> stored = Set.copyOf(open.keySet());
        boolean isSettled =
                !isLooking.get()
                        && underWay.get() == 0
                        && scanNanos - nanoTime.getAsLong() > RETRY_NANOS;
        return isSettled ? stored : null;
    }

    /// Writes batches that should have been written long ago. To be called every second or so.
    public void look() {
        TableStore table = BatchlogEntry.store(storage);
        long now = nanoTime.getAsLong();
        if (table != null
                && (scanNanos - now <= 0 || hasDue(now))
                && isLooking.compareAndSet(false, true)) {
            executor.execute(() -> {
                try (ReadContext context = storage.newReadContext()) {
                    replay(table, context, now);
                } catch (RuntimeException e) {
                    logReadFailure(e);
                    scanNanos = now + RETRY_NANOS;
                } finally {
                    isLooking.set(false);
                }
            });
        }
    }

    private void logReadFailure(RuntimeException failure) {
        if (failure instanceof CorruptSSTableException damage) {
            storage.noteDamage(damage);
        }
        LOG.error("Batchlog replay failed to read system.batches and will be retried", failure);
    }

    /// Never postpones a scan, or continuous failures would prevent it.
    private void scheduleScan() {
        long due = nanoTime.getAsLong() + RETRY_NANOS;
        if (scanNanos - due > 0) {
            scanNanos = due;
        }
    }

    private boolean hasDue(long now) {
        for (long due : open.values()) {
            if (due - now <= 0) {
                return true;
            }
        }
        return false;
    }

    private void replay(TableStore table, ReadContext context, long now) {
        if (scanNanos - now <= 0) {
            scanNanos = now + NEVER_NANOS;
            try {
                scan(table, context, false);
            } catch (RuntimeException e) {
                logReadFailure(e);
                scheduleScan();
                scan(table, context, true);
            }
        }
        long bytes = 0;
        int count = 0;
        RuntimeException failure = null;
        for (Iterator<Map.Entry<UUID, Long>> all = open.entrySet().iterator();
                bytes < BYTES_MAX && all.hasNext(); ) {
            Map.Entry<UUID, Long> each = all.next();
            if (each.getValue() - now <= 0) {
                UUID id = each.getKey();
                List<BatchlogEntry.Part> parts;
                try {
                    parts = read(table, context, id);
                } catch (RuntimeException e) {
                    failure = e;
                    open.replace(id, now + RETRY_NANOS);
                    continue;
                }
                all.remove();
                if (!parts.isEmpty()) {
                    bytes += parts.stream().mapToLong(part -> part.mutation().length()).sum();
                    count++;
                    write(id, parts);
                }
            }
        }
        if (failure != null) {
            logReadFailure(failure);
        }
        if (count > 0) {
            LOG.info(
                    "Batchlog replay: writing {} logged batches that their coordinators did not finish",
                    count);
        }
    }

    /// @param skipsDamaged may also find removed entries, whose replay is harmless
    private void scan(TableStore table, ReadContext context, boolean skipsDamaged) {
        try (ReadView view = table.read(context)) {
            if (skipsDamaged) {
                skipDamaged(view);
            }
            scan(view);
        }
    }

    private static void skipDamaged(ReadView view) {
        view.restrictTo(view.sstables().stream().filter(file -> !file.isDamaged()).toList());
    }

    private void scan(ReadView view) {
        Long due = dueNanos();
        byte[] start = new byte[RowKeys.TOKEN_BYTES];
        try (RowCursor cursor =
                view.cursor(start, 0, start.length, null, 0, 0, false, ReadMode.SCAN)) {
            for (RowCursor.Kind kind = cursor.next();
                    kind != RowCursor.Kind.END;
                    kind = cursor.next()) {
                if (kind == RowCursor.Kind.ROW) {
                    open.putIfAbsent(
                            BatchlogEntry.idOf(cursor.keyArray(), cursor.keyOffset()), due);
                }
            }
        }
    }

    /// A false positive of a damaged SSTable's filter must not block an entry that is stored elsewhere.
    private static List<BatchlogEntry.Part> read(TableStore table, ReadContext context, UUID id) {
        try (ReadView view = table.read(context)) {
            return read(view, id);
        } catch (RuntimeException e) {
            try (ReadView view = table.read(context)) {
                skipDamaged(view);
                List<BatchlogEntry.Part> parts = read(view, id);
                if (parts.isEmpty()) {
                    throw e;
                }
                return parts;
            }
        }
    }

    private static List<BatchlogEntry.Part> read(ReadView view, UUID id) {
        ByteWriter start = BatchlogEntry.partition(id).writeBytes(PARTITION_START);
        ByteWriter end = BatchlogEntry.partition(id).writeBytes(PARTITION_END);
        try (RowCursor cursor =
                view.cursor(
                        start.array(),
                        0,
                        start.length(),
                        end.array(),
                        0,
                        end.length(),
                        false,
                        ReadMode.FILL)) {
            return BatchlogEntry.read(cursor);
        }
    }

    private void forget(UUID id) {
        take(
                BatchlogEntry.forget(id),
                WriteCallback.of(
                        () -> {},
                        failure ->
                                LOG.debug(
                                        "Failed to remove batchlog entry {}; it will be retried",
                                        id,
                                        failure)));
    }

    /// Has every replica have a batch, or a hint of it, before that is forgotten.
    private void write(UUID id, List<BatchlogEntry.Part> parts) {
        // A Paxos commit with large view updates passes through here, and is always synced.
        UUID paxos = SystemSchema.paxos().id();
        boolean needsSync =
                isLeaving || parts.stream().anyMatch(part -> part.table().equals(paxos));
        ByteWriter payload =
                WritePayload.begin(needsSync ? Durability.DURABLE : Durability.CONFIGURED);
        for (BatchlogEntry.Part part : parts) {
            ByteWriter mutation = part.mutation();
            WritePayload.add(payload, part.table(), mutation.array(), 0, mutation.length());
        }
        underWay.incrementAndGet();
        late.write(
                ByteBuffer.wrap(payload.array(), 0, payload.length()),
                BatchlogEntry.micros(id),
                outcome -> {
                    BatchlogHandover fallback = handover;
                    if (outcome == ReplayWriter.Outcome.NOT_YET && fallback != null) {
                        fallback.send(id, parts, isStored -> endReplay(id, isStored));
                    } else {
                        endReplay(id, outcome != ReplayWriter.Outcome.NOT_YET);
                    }
                });
    }

    private void endReplay(UUID id, boolean isDone) {
        if (isDone) {
            forget(id);
        } else {
            scheduleScan();
        }
        underWay.decrementAndGet();
    }
}
