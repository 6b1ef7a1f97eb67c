package io.helenus.engine.replication.view.update;

import io.helenus.engine.replication.replica.GroupCommit;
import io.helenus.engine.replication.replica.PartitionLocks;
import io.helenus.engine.replication.replica.PartitionLocks.Turn;
import io.helenus.engine.replication.replica.protocol.MutationSplitter;
import io.helenus.engine.replication.request.BlockingWaiter;
import io.helenus.engine.storage.ReadContext;
import io.helenus.engine.storage.ReadView;
import io.helenus.engine.storage.SSTable;
import io.helenus.engine.storage.TableStore;
import io.helenus.engine.storage.WriteBatch;
import io.helenus.engine.storage.budget.BlockMemory;
import io.helenus.engine.storage.budget.Job;
import io.helenus.engine.storage.mutation.CursorMutations;
import io.helenus.engine.storage.mutation.MutationReader;
import io.helenus.engine.storage.read.TokenKeys;
import io.helenus.gossip.ring.RangeSet;
import io.helenus.gossip.ring.TokenRange;
import io.helenus.sstable.file.CorruptSSTableException;
import io.helenus.sstable.file.ReadMode;
import io.helenus.sstable.file.SSTableCursor;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.RowCursor;
import io.helenus.sstable.model.RowKeys;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Prepares a base table for SSTables of another replica, whose view updates that replica has computed.
///
/// This node has computed the updates of its own writes without the rows in those files. Wherever it has a row or a deletion,
/// the files' content therefore takes the write path first, which moves or deletes the view rows. All other rows cause no
/// work. Writes that arrive meanwhile are recorded and treated alike, the last few behind a *gate*. Until the files are in the
/// table, the gate delays the writes to their token ranges and the builds of the table's views, and no other write. Blocks; one thread,
/// except for [#noteWrite] and the `delays` methods.
public final class IncomingBaseRows implements AutoCloseable {
    private static final int BATCH_BYTES = 64 << 10;
    private static final int BATCH_MUTATIONS = 256;

    /// The heap for the spans of one page of local rows, of the recorded writes, and of those that are merged behind the gate.
    private static final long PAGE_BYTES = 256 << 10;

    private static final long RECORDED_BYTES_MAX = 8 << 20;
    private static final long GATED_BYTES_MAX = 32 << 10;

    private static final int ROUNDS_MAX = 16;

    private final BaseTableWriter writer;
    private final TableStore table;
    private final RangeSet ranges;
    private final List<SSTable> files;
    private final BooleanSupplier isObsolete;
    private final long incarnation;
    private final int mutationBytesMax;
    private volatile WriteBatch batch = new WriteBatch();
    private volatile @Nullable Turn gate; // null while it is open
    private RowSpans recorded = new RowSpans(); // guarded by this

    IncomingBaseRows(
            BaseTableWriter writer,
            TableStore table,
            RangeSet ranges,
            List<SSTable> files,
            BooleanSupplier isObsolete) {
        this.writer = writer;
        this.table = table;
        this.ranges = ranges;
        this.files = files;
        this.isObsolete = isObsolete;
        incarnation = table.incarnation();
        mutationBytesMax = Math.min(BATCH_BYTES, table.engine().recordBytesMax() / 4);
    }

    /// Called under the partition locks of each write to any base table.
    void noteWrite(WriteBatch writes) {
        if (writes.equals(batch)) {
            return;
        }
        MutationReader mutation = new MutationReader();
        for (int i = 0; i < writes.count(); i++) {
            if (isInRanges(writes, i, mutation)) {
                record(mutation);
            }
        }
    }

    /// Whether a write has to wait for the gate. Called under its partition locks.
    boolean delays(WriteBatch writes) {
        if (gate == null) {
            return false;
        }
        MutationReader mutation = new MutationReader();
        return IntStream.range(0, writes.count()).anyMatch(i -> isInRanges(writes, i, mutation));
    }

    /// Whether a view build, which would miss the files, has to wait for the gate.
    boolean delaysBuildOf(TableStore base) {
        return gate != null && base == table;
    }

    TableStore table() {
        return table;
    }

    /// @param mutation is at that write's first operation if the result is true
    private boolean isInRanges(WriteBatch writes, int index, MutationReader mutation) {
        return writes.table(index) == table
                && ranges.contains(
                        mutation.wrap(
                                        writes.array(index),
                                        writes.offset(index),
                                        writes.length(index))
                                .token());
    }

    private synchronized void record(MutationReader mutation) {
        if (recorded.bytes() < RECORDED_BYTES_MAX) {
            recorded.add(mutation);
        }
    }

    private synchronized RowSpans takeRecorded() {
        RowSpans taken = recorded;
        recorded = new RowSpans();
        return taken;
    }

    /// Afterwards the files may enter the table, and the gate stays closed until [#close].
    ///
    /// @return false if writes arrive faster than they are merged, or an SSTable is corrupt
    public boolean mergeAndCloseGate() throws IOException {
        lock(task -> writer.enterGate(table, task)).end(); // a cancelled fetch may be adding files
        awaitRunningWrites(); // they may have begun before the recording
        try {
            if (!mergeStoredRows()) {
                return false;
            }
            for (int round = 1; round <= ROUNDS_MAX; round++) {
                gate = lock(task -> writer.enterGate(table, task));
                awaitRunningWrites();
                RowSpans spans = takeRecorded();
                // A deleted range may be long, so only a steady flow of them is merged behind the
                // gate.
                if (spans.bytes() <= GATED_BYTES_MAX
                        && (!spans.hasRanges() || round > ROUNDS_MAX / 2)) {
                    return merge(spans);
                }
                openGate();
                if (!merge(spans)) {
                    return false;
                }
            }
        } catch (CorruptSSTableException e) {
            table.engine().noteDamage(e);
        }
        return false;
    }

    private boolean mergeStoredRows() throws IOException {
        try (ReadContext context = table.engine().newReadContext()) {
            for (TokenRange range : ranges.ranges()) {
                byte[] end = TokenKeys.end(range);
                int endLength = end == null ? 0 : end.length;
                for (byte[] from = TokenKeys.start(range); from != null; ) {
                    RowSpans page = new RowSpans();
                    try (ReadView view = table.read(context)) {
                        view.readFor(Job.STREAMING);
                        RowCursor items =
                                view.cursor(
                                        from,
                                        0,
                                        from.length,
                                        end,
                                        0,
                                        endLength,
                                        false,
                                        ReadMode.SCAN);
                        from = page.add(items, from, PAGE_BYTES);
                    }
                    if (!merge(page) || !merge(takeRecorded())) {
                        return false;
                    }
                }
            }
        }
        return true;
    }

    /// Writes what the files have in some spans.
    ///
    /// @return false if the recording has left spans out
    private boolean merge(RowSpans spans) throws IOException {
        if (spans.bytes() >= RECORDED_BYTES_MAX) {
            return false;
        }
        CursorMutations mutations =
                new CursorMutations(incarnation, mutationBytesMax / 2, this::add);
        for (SSTable file : files) {
            try (SSTableCursor items = new SSTableCursor()) {
                for (RowSpans.Span span : spans.all()) {
                    byte[] from = span.from();
                    byte[] to = span.to();
                    long token = RowKeys.token(from, 0);
                    if (token >= file.firstToken() && token <= file.lastToken()) {
                        try (BlockMemory.Reservation memory =
                                table.engine().budgets().blockReservation(Job.STREAMING, table)) {
                            items.onLargeBlock((_, bytes) -> memory.cover(bytes));
                            items.open(
                                    file.reader(),
                                    from,
                                    0,
                                    from.length,
                                    to,
                                    0,
                                    to.length,
                                    false,
                                    ReadMode.SCAN);
                            mutations.encodeSlice(items, from, to);
                        }
                    }
                }
            }
        }
        writeBatch();
        return true;
    }

    private void add(ByteWriter mutation) {
        for (ByteWriter part : MutationSplitter.of(mutation, table.engine().recordBytesMax() / 4)) {
            if (batch.count() == BATCH_MUTATIONS
                    || batch.bytes() + part.length() > mutationBytesMax) {
                writeBatch();
            }
            batch.add(table, part);
        }
    }

    private void writeBatch() {
        WriteBatch full = batch;
        if (full.count() == 0) {
            return;
        }
        Turn locks = lock(task -> writer.locks().enter(task, GroupCommit.tokens(full)));
        try {
            if (isObsolete.getAsBoolean()) { // the locks exclude a truncation
                throw new CancellationException(
                        "The files for table %s are obsolete".formatted(table));
            }
            var _ = BlockingWaiter.resultOf(writer.writeDurably(full));
        } finally {
            locks.end();
        }
        batch = new WriteBatch();
    }

    private void awaitRunningWrites() {
        lock(writer.locks()::enterAll).end();
    }

    private static Turn lock(Consumer<PartitionLocks.Task> request) {
        CompletableFuture<Turn> granted = new CompletableFuture<>();
        request.accept(granted::complete);
        return Objects.requireNonNull(BlockingWaiter.resultOf(granted));
    }

    private void openGate() {
        Turn closed = gate;
        if (closed != null) {
            gate = null;
            closed.end();
        }
    }

    @Override
    public void close() {
        writer.stopRecording(this);
        openGate();
    }
}
