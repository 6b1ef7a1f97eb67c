package io.helenus.engine.storage.memtable;

import io.helenus.sstable.model.RowKeys;

/// Visits all postings of a memtable between two keys in no particular order, for callers that examine every posting
/// anyway. The caller must hold a View that contains the memtable.
public abstract class PostingVisit {
    private byte[] from = {};
    private byte[] to = {};
    private long firstHead;
    private long lastHead;

    /// @param index place among those of the memtable
    /// @param start of the range of keys
    public void run(Memtable memtable, int index, byte[] start, byte[] end) {
        from = start;
        to = end;
        firstHead = Stripe.paddedToken(start, 0, start.length);
        lastHead = Stripe.paddedToken(end, 0, end.length);
        int last = memtable.stripeOf(end, 0, end.length);
        for (int i = memtable.stripeOf(start, 0, start.length); i <= last; i++) {
            Stripe stripe = memtable.stripe(i);
            StripePostings all = stripe == null ? null : stripe.postings();
            if (stripe != null && all != null) {
                visit(stripe.memory(), all.of(index));
            }
        }
    }

    private void visit(StripeMemory memory, PostingRuns runs) {
        PostingRuns.State now = runs.state();
        for (PostingRuns.Run run : now.sorted) {
            int count = run.count();
            for (int i = runs.seek(run, 0, from, from.length);
                    i < count && Long.compareUnsigned(run.heads[i], lastHead) <= 0;
                    i++) {
                visit(memory, run, i);
            }
        }
        int count = now.fresh.count();
        for (int i = 0; i < count; i++) {
            visit(memory, now.fresh, i);
        }
    }

    private void visit(StripeMemory memory, PostingRuns.Run run, int index) {
        long head = run.heads[index];
        int block = run.blocks[index];
        byte[] array = memory.chunk(block);
        int offset = memory.bytesOffset(block);
        int length = memory.bytesLength(block);
        // Most are told by their first bytes.
        boolean isIn =
                Long.compareUnsigned(head, firstHead) > 0
                        || RowKeys.compare(array, offset, length, from, 0, from.length) >= 0;
        if (isIn
                && (Long.compareUnsigned(head, lastHead) < 0
                        || RowKeys.compare(array, offset, length, to, 0, to.length) < 0)) {
            take(array, offset, length);
        }
    }

    /// Takes a posting. The bytes are lent.
    protected abstract void take(byte[] array, int offset, int length);
}
