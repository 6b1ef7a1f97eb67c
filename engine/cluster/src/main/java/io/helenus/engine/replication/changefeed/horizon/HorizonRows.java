package io.helenus.engine.replication.changefeed.horizon;

import io.helenus.engine.replication.replica.ReplicaWriter;
import io.helenus.engine.replication.replica.WriteOrigin;
import io.helenus.engine.replication.replica.protocol.WritePayload;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.schema.system.SystemSchema;
import io.helenus.engine.storage.ReadContext;
import io.helenus.engine.storage.ReadView;
import io.helenus.engine.storage.StorageEngine;
import io.helenus.engine.storage.TableStore;
import io.helenus.engine.storage.mutation.MutationWriter;
import io.helenus.engine.storage.mutation.WriteCallback;
import io.helenus.engine.storage.write.Durability;
import io.helenus.engine.util.binary.Binary;
import io.helenus.gossip.ring.Murmur3Token;
import io.helenus.sstable.file.ReadMode;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.CellView;
import io.helenus.sstable.model.RowCursor;
import io.helenus.sstable.model.RowKeys;
import io.helenus.sstable.model.RowView;
import io.helenus.sstable.model.RowWriter;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/// Stores this node's clock limit, holds, fenced feeds and audit checkpoint as rows of `system.paxos`; see the package. Any thread. Reads block.
record HorizonRows(StorageEngine storage, ReplicaWriter writes) {
    private static final TableSchema TABLE = SystemSchema.paxos();
    private static final int VALUE = Objects.requireNonNull(TABLE.column("proposal")).id();
    private static final byte[] LIMIT = "change feed limit".getBytes(StandardCharsets.UTF_8);
    private static final byte[] HOLDS = "change feed holds".getBytes(StandardCharsets.UTF_8);
    private static final byte[] FENCES = "change feed fences".getBytes(StandardCharsets.UTF_8);
    private static final byte[] AUDIT = "change feed audit".getBytes(StandardCharsets.UTF_8);
    private static final int FENCE_VERSION = 1;
    private static final int CHECKPOINT_VERSION = 1;

    /// An [AuditCheckpoint] with the timestamp of its cell.
    record Checkpoint(long time, long timestamp) {}

    private record Cell(ByteBuffer value, long timestamp) {}

    StoredLimit readLimit() {
        List<Cell> cells = read(LIMIT);
        return cells.isEmpty()
                ? StoredLimit.NONE
                : StoredLimit.read(cells.getFirst().value(), cells.getFirst().timestamp());
    }

    @Nullable Checkpoint readCheckpoint() {
        List<Cell> cells = read(AUDIT);
        if (cells.isEmpty()) {
            return null;
        }
        Cell cell = cells.getFirst();
        requireVersion("audit checkpoint", cell, CHECKPOINT_VERSION);
        return new Checkpoint(cell.value().getLong(), cell.timestamp());
    }

    CompletionStage<Void> write(Checkpoint checkpoint) {
        ByteWriter value =
                new ByteWriter().writeByte(CHECKPOINT_VERSION).writeLong(checkpoint.time());
        return write(AUDIT, TABLE.id(), row(value, checkpoint.timestamp()), Durability.CONFIGURED);
    }

    private static void requireVersion(String what, Cell cell, int expected) {
        int version = cell.value().get();
        if (version != expected) {
            throw new IllegalStateException(
                    "A change feed's %s has version %s, must be %s"
                            .formatted(what, version, expected));
        }
    }

    List<HoldEntry> readHolds() {
        return read(HOLDS).stream().map(cell -> HoldEntry.read(cell.value())).toList();
    }

    /// The metadata epoch at which each feed was fenced, by the id of its log.
    Map<UUID, Long> readFences() {
        Map<UUID, Long> fences = new LinkedHashMap<>();
        for (Cell cell : read(FENCES)) {
            requireVersion("fence", cell, FENCE_VERSION);
            fences.put(Binary.readUuid(cell.value()), cell.value().getLong());
        }
        return fences;
    }

    /// Completes after an fsync. The row's id is not the log's, or it would be streamed as the log's Paxos state.
    CompletionStage<Void> writeFence(UUID log, long epoch) {
        ByteWriter value =
                Binary.writeUuid(new ByteWriter().writeByte(FENCE_VERSION), log).writeLong(epoch);
        UUID id = new UUID(log.getMostSignificantBits(), ~log.getLeastSignificantBits());
        return write(FENCES, id, row(value, epoch), Durability.DURABLE);
    }

    CompletionStage<Void> write(StoredLimit limit, Durability durability) {
        return write(LIMIT, TABLE.id(), row(limit.write(), limit.timestamp()), durability);
    }

    /// Completes after an fsync.
    CompletionStage<Void> write(HoldEntry hold) {
        return write(
                HOLDS,
                hold.id(),
                row(hold.write(new ByteWriter()), hold.floor()),
                Durability.DURABLE);
    }

    /// Starts no sync: a hold that returns after a crash is released again.
    CompletionStage<Void> delete(HoldEntry hold, int nowSeconds) {
        ByteWriter row = new ByteWriter();
        new RowWriter().beginDeletedRow(row, hold.floor(), nowSeconds).end();
        return write(HOLDS, hold.id(), row, Durability.LOGGED);
    }

    private static ByteWriter row(ByteWriter value, long timestamp) {
        ByteWriter row = new ByteWriter();
        new RowWriter()
                .beginRow(row, timestamp)
                .cell(VALUE, timestamp, value.array(), 0, value.length())
                .end();
        return row;
    }

    private CompletionStage<Void> write(
            byte[] key, UUID id, ByteWriter row, Durability durability) {
        ByteWriter clustering = Binary.writeUuid(new ByteWriter(), id);
        ByteWriter position = new ByteWriter();
        TABLE.clustering()
                .getFirst()
                .type()
                .encodeKey(clustering.array(), 0, clustering.length(), false, position);
        ByteWriter mutation =
                new MutationWriter()
                        .begin(0, token(key), key, 0, key.length)
                        .entry(position.writeByte(RowKeys.ROW_END), row)
                        .finish();
        ByteWriter payload = WritePayload.begin(durability);
        WritePayload.add(payload, TABLE.id(), mutation.array(), 0, mutation.length());
        CompletableFuture<Void> written = new CompletableFuture<>();
        writes.admit(
                payload.toArray(),
                WriteOrigin.CLIENT,
                WriteCallback.of(() -> written.complete(null), written::completeExceptionally));
        return written;
    }

    private List<Cell> read(byte[] key) {
        TableStore table = storage.lookup(TABLE.id()).orElseThrow();
        byte[] start = bound(key, RowKeys.POSITION_PARTITION);
        byte[] end = bound(key, RowKeys.BOUND_AFTER);
        List<Cell> cells = new ArrayList<>();
        RowView row = new RowView();
        try (ReadContext context = storage.newReadContext();
                ReadView view = table.read(context);
                RowCursor cursor =
                        view.cursor(
                                start, 0, start.length, end, 0, end.length, false, ReadMode.SCAN)) {
            for (RowCursor.Kind kind = cursor.next();
                    kind != RowCursor.Kind.END;
                    kind = cursor.next()) {
                if (kind == RowCursor.Kind.ROW) {
                    row.wrap(cursor.valueArray(), cursor.valueOffset(), cursor.valueLength());
                    if (row.nextCell()) { // else the row is deleted
                        cells.add(copy(row));
                    }
                }
            }
        }
        return cells;
    }

    private static Cell copy(RowView row) {
        CellView cell = row.cell();
        int from = cell.valueOffset();
        byte[] value = Arrays.copyOfRange(row.array(), from, from + cell.valueLength());
        return new Cell(ByteBuffer.wrap(value), cell.timestamp());
    }

    private static byte[] bound(byte[] key, int position) {
        ByteWriter out = new ByteWriter();
        RowKeys.writePartition(out, token(key), key, 0, key.length);
        return out.writeByte(position).toArray();
    }

    private static long token(byte[] key) {
        return Murmur3Token.of(key, 0, key.length);
    }
}
