package io.helenus.engine.storage.memtable;

import io.helenus.engine.storage.index.format.IndexedTerms;
import io.helenus.engine.storage.mutation.MutationReader;
import io.helenus.engine.storage.mutation.WriteCallback;
import io.helenus.sstable.model.RowCursor;
import io.helenus.sstable.model.RowView;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.IntToLongFunction;
import java.util.function.ToLongFunction;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// The newest writes of one table, in memory and in key order.
///
/// **Structure.** The token range is divided into contiguous stripes of equal width; a stripe is created on its first
/// write. A [PartitionDirectory], indexed by the bits below those of the stripe, has a sorted linked list of
/// partitions in each slot. Tokens are uniformly distributed, so a lookup
/// takes one or two steps, and a scan in key order follows the slots. The directory doubles when there is more than one
/// partition per slot. A partition holds a single entry directly and several in a skip list ([RowList]), and holds its
/// range deletions in one immutable structure ([RangeDeletions]).
///
/// **Writing.** A stripe has at most one writer at a time, the *holder*, which has set its `busy` flag. A thread that
/// finds the flag set adds its mutation to the stripe's queue and continues. The holder applies the queued mutations
/// before it clears the flag, and checks the queue again afterwards, so none is missed. No thread waits for a stripe. A
/// mutation is applied exactly as it is encoded in the commit log.
///
/// **Visibility.** The holder installs new versions of entries and of a partition's deletions with the stripe's
/// published sequence plus one, and publishes that sequence when the whole mutation is applied. A reader reads the
/// stripe's published sequence once, and then sees the newest version of each item at or below it. It therefore sees
/// all of a mutation or none of it, without taking a lock.
///
/// **Trimming version chains.** A version is superseded once a newer one is published, and is freed when no reader is
/// at an older sequence. Readers publish their sequence in a pin ([StripePin]). The holder checks all pins and trims
/// the chains once per 32 superseded versions or 32 KiB of them. It then also unlinks [ShadowedElements]. A scan that skips
/// tombstones pins all stripes at once ([MemtableCursor#holdAll]).
///
/// **Memory.** Partitions, entries and versions are records in large arrays ([StripeMemory]), and only range deletions
/// are objects, so the collector has almost nothing to trace or move. Only superseded versions are ever freed, and
/// newer ones reuse their space. All chunks return to the node's [ChunkPool] when the last View with this memtable is
/// unpinned ([#free]). [#bytes] counts chunks and objects.
///
/// **Indexes.** A stripe has a part of each of the table's indexes ([PostingRuns]), and adds a posting before it
/// publishes the indexed data. Postings are never removed, so a search may find rows that have changed since.
///
/// **Threads.** Any thread may write and read. The flusher reads after the write group has drained, when the memtable
/// no longer changes.
public final class Memtable {
    /// Enough for the loops of a large machine to seldom meet in one.
    public static final int STRIPE_BITS = 7;

    public static final int SUPERSEDED_MIN = 32;

    private final MemtableReaders readers;
    private final ChunkArena arena;
    private final MemoryListener memory;
    private final WriteGroup group = new WriteGroup();
    private final int stripeBits;
    private final int supersededMin;
    private final AtomicReferenceArray<@Nullable Stripe> stripes;
    private final AtomicLong reportedBytes = new AtomicLong();
    private final long seed;
    private final List<IndexedTerms> indexes;
    private final List<TermStripes> terms = new ArrayList<>(); // of each index
    private final List<MemtableVectors> vectors = new ArrayList<>(); // of each index

    /// @param random seeds the levels of skip lists
    /// @param indexes that it has a part of
    /// @param supersededMin versions of a stripe from which on it looks for those to drop
    public Memtable(
            MemtableReaders readers,
            ChunkPool pool,
            MemoryListener memory,
            RandomGenerator random,
            List<IndexedTerms> indexes,
            int stripeBits,
            int supersededMin) {
        this.indexes = List.copyOf(indexes);
        this.supersededMin = supersededMin;
        this.readers = readers;
        arena = new ChunkArena(pool);
        this.memory = memory;
        this.stripeBits = stripeBits;
        seed = random.nextLong();
        stripes = new AtomicReferenceArray<>(1 << stripeBits);
        for (IndexedTerms _ : indexes) {
            vectors.add(new MemtableVectors(this, terms.size()));
            terms.add(new TermStripes(1 << stripeBits, this::report));
        }
    }

    /// Whoever applies has entered it before; [#apply] leaves it.
    public WriteGroup group() {
        return group;
    }

    /// Applies one mutation, and leaves the write group when that is done.
    ///
    /// @return true if it was applied within this call and is visible; false if another thread is
    ///     writing to the stripe and will apply it: `later` is told then, and only then
    /// @throws RuntimeException if it is no mutation; the write group has been left then, too
    public boolean apply(byte[] mutation, int offset, int length, WriteCallback later) {
        Stripe stripe;
        try {
            stripe =
                    stripeForWrite(
                            MutationReader.partitionOffset(mutation, offset, length), mutation);
        } catch (RuntimeException e) {
            group.leave();
            throw e;
        }
        return stripe.apply(mutation, offset, length, later);
    }

    private Stripe stripeForWrite(int tokenOffset, byte[] mutation) {
        int index = stripeOf(mutation, tokenOffset, Long.BYTES);
        Stripe stripe = stripes.getAcquire(index);
        if (stripe != null) {
            return stripe;
        }
        Stripe made = new Stripe(this, index, stripeBits, seed + 2L * index);
        Stripe other = stripes.compareAndExchange(index, null, made);
        return other == null ? made : other;
    }

    int stripeOf(byte[] key, int offset, int length) {
        return (int) (Stripe.paddedToken(key, offset, length) >>> Long.SIZE - stripeBits);
    }

    /// Reads what there is of one row, static row, header or element.
    ///
    /// @param key the whole row key
    public void readRow(
            byte[] key, int offset, int length, MemtableRow out, MemtableCursor pinned) {
        Stripe stripe = stripes.getAcquire(stripeOf(key, offset, length));
        if (stripe == null) {
            out.clear();
        } else {
            out.read(stripe, key, offset, length, pinned.pin(), 0);
        }
    }

    /// As [#readRow], in the snapshot of its partition that `holder` has or now takes; see [MemtableCursor#hold].
    public void readHeldRow(
            byte[] key, int offset, int length, MemtableRow out, MemtableCursor holder) {
        holder.hold(this, key, offset, length);
        Stripe stripe = stripes.getAcquire(stripeOf(key, offset, length));
        if (stripe == null || holder.heldSequence() < 0) {
            out.clear();
        } else {
            out.read(stripe, key, offset, length, null, holder.heldSequence());
        }
    }

    /// The oldest timestamp of anything in a partition; [Long#MAX_VALUE] if there is nothing,
    /// [Long#MIN_VALUE] if there is more than is worth looking through. For purging.
    ///
    /// @param prefix token, length and partition key
    public long minTimestamp(byte[] prefix, int offset, int length, MemtableCursor cursor) {
        if (stripes.getAcquire(stripeOf(prefix, offset, length)) == null) {
            return Long.MAX_VALUE;
        }
        int entriesMax = 256;
        byte[] end = new byte[length + 1];
        System.arraycopy(prefix, offset, end, 0, length);
        end[length] = (byte) 0xff;
        cursor.open(this, prefix, offset, length, end, 0, end.length, false);
        if (cursor.next() == RowCursor.Kind.END && !isInDeletion(cursor)) {
            cursor.close();
            return Long.MAX_VALUE;
        }
        TimestampBounds bounds = new TimestampBounds();
        RowView row = new RowView();
        try {
            for (int i = 0; i < entriesMax; i++) {
                if (cursor.kind() == RowCursor.Kind.END) {
                    return bounds.min();
                }
                bounds.add(cursor, row);
                cursor.next();
            }
            return Long.MIN_VALUE;
        } finally {
            cursor.close();
        }
    }

    private static boolean isInDeletion(RowCursor cursor) {
        return cursor.beforeTimestamp() != RowCursor.NO_DELETION;
    }

    /// Whether something between two keys was written with this timestamp or an older one. Looks through all of it
    /// until it finds that.
    ///
    /// @param end exclusive; null for none
    public boolean holdsUpTo(
            long timestamp, byte[] start, byte @Nullable [] end, MemtableCursor cursor) {
        cursor.open(
                this,
                start,
                0,
                start.length,
                end == null ? start : end,
                0,
                end == null ? -1 : end.length,
                false);
        TimestampBounds bounds = new TimestampBounds();
        RowView row = new RowView();
        try {
            while (cursor.next() != RowCursor.Kind.END) {
                bounds.add(cursor, row);
                if (bounds.min() <= timestamp) {
                    return true;
                }
            }
            return false;
        } finally {
            cursor.close();
        }
    }

    /// Whether a mutation after a sequence of its stripe may have changed a range of keys. The caller
    /// [holds][MemtableCursor#hold] the stripes, unless the memtable is at rest.
    ///
    /// @param sequences by [#stripeOf]
    public boolean hasChangeAfter(IntToLongFunction sequences, byte[] from, byte[] to) {
        int first = stripeOf(from);
        int last = stripeOf(to);
        for (int i = first; i <= last; i++) {
            Stripe stripe = stripe(i);
            long sequence = sequences.applyAsLong(i);
            if (stripe != null
                    && stripe.published() > sequence
                    && new ChangeSearch(stripe, sequence, from, to).findsChange(i == first)) {
                return true;
            }
        }
        return false;
    }

    /// The number of a key's stripe.
    public int stripeOf(byte[] key) {
        return stripeOf(key, 0, key.length);
    }

    /// The sequence of the last mutation of a key's stripe.
    public long sequence(byte[] key) {
        Stripe stripe = stripe(stripeOf(key, 0, key.length));
        return stripe == null ? 0 : stripe.published();
    }

    /// Indexes that it has a part of, from its first entry on.
    public List<IndexedTerms> indexes() {
        return indexes;
    }

    /// The place of an index among those of [#indexes], or -1.
    public int indexOf(int id) {
        int index = indexes.size() - 1;
        while (index >= 0 && indexes.get(index).id() != id) {
            index--;
        }
        return index;
    }

    /// @param index the [#indexOf] a vector index
    public MemtableVectors vectors(int index) {
        return vectors.get(index);
    }

    TermStripes terms(int index) {
        return terms.get(index);
    }

    void report(long bytes) {
        reportedBytes.getAndAdd(bytes);
        memory.changed(bytes);
    }

    MemtableReaders readers() {
        return readers;
    }

    ChunkArena arena() {
        return arena;
    }

    int supersededMin() {
        return supersededMin;
    }

    int stripes() {
        return stripes.length();
    }

    @Nullable Stripe stripe(int index) {
        return stripes.getAcquire(index);
    }

    /// Heap that it takes, as far as writers have reported it.
    public long bytes() {
        return reportedBytes.get();
    }

    /// Estimates the memory of the tokens before one. For a memtable that is at rest.
    public long bytesBefore(long token) {
        double position = ((token ^ Long.MIN_VALUE) >>> 1) * 0x1p-63 * stripes();
        double sum = 0;
        for (int i = 0; i < position; i++) {
            Stripe stripe = stripe(i);
            sum += stripe == null ? 0 : stripe.bytes() * Math.min(1, position - i);
        }
        return (long) sum;
    }

    /// Reports what has not been reported. For a memtable that is at rest.
    public void reportAll() {
        for (int i = 0; i < stripes(); i++) {
            Stripe stripe = stripe(i);
            if (stripe != null) {
                stripe.reportRest();
            }
        }
    }

    /// Gives its memory back. For a memtable at rest that nobody reads any more; it is empty then.
    public void free() {
        for (int i = 0; i < stripes(); i++) {
            Stripe stripe = stripes.getAndSet(i, null);
            if (stripe != null) {
                stripe.memory().free();
            }
        }
        arena.free();
    }

    /// Exact at rest, else about right.
    public long partitions() {
        return sum(stripe -> stripe.partitions().count());
    }

    /// Its distinct rows and collection elements, deleted ones included. As exact as [#partitions].
    public long entries() {
        return sum(Stripe::entries);
    }

    /// As [#entries], but each overwrite counts too.
    public long entryWrites() {
        return sum(Stripe::entryWrites);
    }

    private long sum(ToLongFunction<Stripe> count) {
        long sum = 0;
        for (int i = 0; i < stripes(); i++) {
            Stripe stripe = stripe(i);
            sum += stripe == null ? 0 : count.applyAsLong(stripe);
        }
        return sum;
    }

    /// Whether nothing was written to it. A write that is on its way may not have arrived yet.
    public boolean isEmpty() {
        for (int i = 0; i < stripes(); i++) {
            Stripe stripe = stripe(i);
            if (stripe != null && stripe.published() > 0) {
                return false;
            }
        }
        return true;
    }
}
