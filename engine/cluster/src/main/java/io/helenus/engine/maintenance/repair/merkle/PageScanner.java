package io.helenus.engine.maintenance.repair.merkle;

import io.helenus.engine.replication.replica.protocol.KeyRange;
import io.helenus.engine.storage.ReadView;
import io.helenus.engine.storage.budget.Job;
import io.helenus.engine.storage.coverage.Purpose;
import io.helenus.engine.storage.read.SoughtToken;
import io.helenus.sstable.file.ReadMode;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.Cells;
import io.helenus.sstable.model.DroppedCells;
import io.helenus.sstable.model.ElementView;
import io.helenus.sstable.model.EntryHash;
import io.helenus.sstable.model.PurgeRules;
import io.helenus.sstable.model.RowCursor;
import io.helenus.sstable.model.RowCursor.Kind;
import io.helenus.sstable.model.RowKeys;
import io.helenus.sstable.model.RowPurger;
import io.helenus.sstable.model.RowReconciler;
import io.helenus.sstable.model.RowView;
import io.helenus.sstable.model.RowWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongPredicate;

/// Reads one page of a table and adds the hashes of its canonical content to a [RowTree]. Allocates nothing per row.
/// Used once; one thread.
final class PageScanner {
    private static final int LEAVES = 1 << 16;
    private static final int KEY_BYTES = 2 << 20;
    private static final int BYTES = 8 << 20;

    private static final int NONE = -1;

    /// What hashes leave out. All replicas of a session use the same times.
    ///
    /// @param deciding see [PurgeRules#deciding]
    /// @param purgesDeadRows whether compactions drop the values of dead view rows at once
    record Canonical(
            long nowSeconds,
            long graceSeconds,
            DroppedCells dropped,
            int deciding,
            boolean purgesDeadRows,
            ColdExclusion cold)
            implements PurgeRules {
        @Override
        public boolean mayPurge(long timestamp, int deletionTime, byte[] key, int keyOffset) {
            return Integer.toUnsignedLong(deletionTime)
                    < Math.min(nowSeconds - graceSeconds, cold.verifiedBefore());
        }

        @Override
        public boolean mayPurgeExpired(
                long timestamp, int deletionTime, int expiry, byte[] key, int keyOffset) {
            return Integer.toUnsignedLong(expiry) < cold.verifiedBefore()
                    && mayPurge(timestamp, deletionTime, key, keyOffset);
        }

        @Override
        public boolean mayPurgeDeadRow(long timestamp, byte[] rowKey, int length) {
            return purgesDeadRows;
        }

        @Override
        public boolean isDropped(int columnId, long timestamp) {
            return dropped.isGone(columnId, timestamp);
        }

        @Override
        public boolean hasElements() {
            return true;
        }
    }

    private final RowTree tree;
    private final long seed;
    private final Canonical rules;
    private final int scale;
    private final LongPredicate throttle;
    private final RowPurger purger = new RowPurger();
    private final EntryHash hasher = new EntryHash();
    private final ElementView element = new ElementView();
    private final RowView rowView = new RowView();
    private final ByteWriter purged = new ByteWriter();
    private final ByteWriter row = new ByteWriter(); // the key of the current row
    private final RowWriter rowWriter = new RowWriter();
    private final ByteWriter newer = new ByteWriter();
    private final long horizon;
    private final List<SoughtToken> sought = new ArrayList<>(); // empty for a contiguous range
    private int soughtAt;
    private int rowLeaf = NONE;
    private int deletionLeaf = NONE;
    private long deletionTimestamp = RowCursor.NO_DELETION;
    private int deletionTime;
    private long bytesRead;
    private long bytesThrottled;
    private boolean hasTime = true;

    /// @param isLeading whether this scan chooses the end of the page. The others get higher limits, so that they reach
    ///     that end although they have some more rows
    /// @param throttle takes the bytes read so far, after each slice, and may block; returns false if the page should end soon
    PageScanner(
            RowTree tree, long seed, Canonical rules, boolean isLeading, LongPredicate throttle) {
        this.tree = tree;
        this.seed = seed;
        this.rules = rules;
        this.throttle = throttle;
        horizon = rules.cold().horizon();
        scale = isLeading ? 1 : 2;
        tree.clear();
    }

    /// @param ranges ascending
    /// @param filterHashes for each range; see [SoughtToken]
    /// @return the bound at which the page ends; empty if it covers all ranges
    byte[] scan(ReadView view, List<KeyRange> ranges, long[] filterHashes) {
        view.readFor(Job.REPAIR);
        // One cursor over several tokens would fail for a missing range between them.
        boolean mayJoin = view.table().coverage().permits(Purpose.LOCAL_READ);
        int next = 0;
        while (next < ranges.size()) {
            KeyRange first = ranges.get(next);
            sought.clear();
            soughtAt = 0;
            for (; mayJoin && next < ranges.size() && isOneToken(ranges.get(next)); next++) {
                sought.add(
                        new SoughtToken(
                                RowKeys.token(ranges.get(next).start, 0), filterHashes[next]));
            }
            next += sought.isEmpty() ? 1 : 0;
            view.restrictToTokens(sought.isEmpty() ? null : sought);
            KeyRange range = new KeyRange(first.start, ranges.get(next - 1).end, false);
            try (RowCursor cursor =
                    view.cursor(
                            range.start,
                            0,
                            range.start.length,
                            range.end,
                            0,
                            range.end.length,
                            false,
                            ReadMode.SCAN)) {
                byte[] end = scan(cursor, range);
                if (end.length > 0) {
                    return end;
                }
            }
        }
        return RepairProtocol.NO_KEY;
    }

    /// Whether a range has all keys of one token and no others.
    static boolean isOneToken(KeyRange range) {
        return range.start.length == RowKeys.TOKEN_BYTES
                && range.end.length == RowKeys.TOKEN_BYTES
                && RowKeys.token(range.start, 0) != Long.MIN_VALUE
                && RowKeys.token(range.start, 0) + 1 == RowKeys.token(range.end, 0);
    }

    /// Skips what memtables have between the sought tokens.
    private Kind next(RowCursor cursor) {
        Kind kind = cursor.next();
        while (kind != Kind.END && !sought.isEmpty()) {
            long token = RowKeys.token(cursor.keyArray(), cursor.keyOffset());
            while (sought.get(soughtAt).token() < token) {
                soughtAt++;
            }
            long wanted = sought.get(soughtAt).token();
            if (wanted == token) {
                break;
            }
            cursor.skipTo(RowKeys.afterToken(wanted - 1), 0, RowKeys.TOKEN_BYTES);
            kind = cursor.next();
        }
        return kind;
    }

    long bytesRead() {
        return bytesRead;
    }

    private byte[] scan(RowCursor cursor, KeyRange range) {
        Kind kind = next(cursor);
        changeDeletion(
                range.start,
                0,
                range.start.length,
                cursor.beforeTimestamp(),
                cursor.beforeDeletionTime());
        for (; kind != Kind.END; kind = next(cursor)) {
            byte[] key = cursor.keyArray();
            int offset = cursor.keyOffset();
            int rowLength = rowLength(cursor, kind);
            if (kind == Kind.ROW || kind == Kind.BOUNDARY || !isInRow(key, offset, rowLength)) {
                if (isFull()) {
                    byte[] at = Arrays.copyOfRange(key, offset, offset + rowLength);
                    byte[] end = kind == Kind.BOUNDARY ? at : RowTree.boundBefore(at);
                    if (Arrays.compareUnsigned(end, range.start) > 0) {
                        changeDeletion(end, 0, end.length, RowCursor.NO_DELETION, 0);
                        return end;
                    }
                }
                row.clear().writeBytes(key, offset, rowLength);
                rowLeaf = NONE;
            }
            if (kind == Kind.BOUNDARY) {
                changeDeletion(
                        key,
                        offset,
                        rowLength,
                        cursor.afterTimestamp(),
                        cursor.afterDeletionTime());
                count(rowLength);
            } else {
                addEntry(cursor, kind);
                count(cursor.keyLength() + cursor.valueLength());
            }
        }
        changeDeletion(range.end, 0, range.end.length, RowCursor.NO_DELETION, 0);
        return RepairProtocol.NO_KEY;
    }

    private int rowLength(RowCursor cursor, Kind kind) {
        if (kind == Kind.ROW || kind == Kind.BOUNDARY) {
            return cursor.keyLength();
        }
        element.wrap(cursor.valueArray(), cursor.valueOffset(), cursor.valueLength());
        return cursor.keyLength() - element.suffixLength();
    }

    private boolean isInRow(byte[] key, int offset, int rowLength) {
        return Arrays.equals(row.array(), 0, row.length(), key, offset, offset + rowLength);
    }

    private boolean isFull() {
        return !hasTime
                || tree.size() >= scale * LEAVES
                || tree.keyBytes() >= scale * KEY_BYTES
                || bytesRead >= (long) scale * BYTES;
    }

    private void count(int bytes) {
        bytesRead += bytes;
        if (bytesRead - bytesThrottled >= PageThrottle.SLICE_BYTES) {
            hasTime = throttle.test(bytesRead);
            bytesThrottled = bytesRead;
        }
    }

    private void addEntry(RowCursor cursor, Kind kind) {
        byte[] value = cursor.valueArray();
        int offset = cursor.valueOffset();
        int length = cursor.valueLength();
        switch (purger.purge(
                kind,
                cursor.keyArray(),
                cursor.keyOffset(),
                cursor.keyLength(),
                value,
                offset,
                length,
                rules,
                purged.clear())) {
            case ALL -> addAfterHorizon(cursor, kind, value, offset, length);
            case SOME -> addAfterHorizon(cursor, kind, purged.array(), 0, purged.length());
            case NONE -> {}
        }
    }

    /// Cuts cell by cell, because another replica may have the old and the new cells of a row in different SSTables.
    private void addAfterHorizon(
            RowCursor cursor, Kind kind, byte[] value, int offset, int length) {
        if (horizon == Long.MIN_VALUE) {
            addCanonical(cursor, kind, value, offset, length);
        } else if (kind == Kind.ROW) {
            rowView.wrap(value, offset, length);
            rowWriter.beginAs(
                    newer.clear(),
                    value,
                    rowView,
                    rowView.timestamp() > horizon,
                    rowView.deletionTimestamp() > horizon);
            while (rowView.nextCell()) {
                if (rowView.cell().timestamp() > horizon) {
                    rowWriter.copy(value, rowView.cell());
                }
            }
            rowWriter.end();
            addCanonical(cursor, kind, newer.array(), 0, newer.length());
        } else if (element.wrap(value, offset, length).timestamp() > horizon) {
            addCanonical(cursor, kind, value, offset, length);
        }
    }

    private void addCanonical(RowCursor cursor, Kind kind, byte[] value, int offset, int length) {
        if (kind == Kind.ROW
                && (value[offset] & Cells.ROW_LIVENESS) == 0
                && RowReconciler.saysNothing(rowView.wrap(value, offset, length))) {
            return;
        }
        if (rowLeaf == NONE) {
            rowLeaf = addLeaf(row.array(), 0, row.length());
        }
        long hash = tree.leafHash(rowLeaf);
        if (kind != Kind.ROW) {
            int suffixAt = cursor.keyOffset() + row.length();
            hash =
                    EntryHash.ofBytes(
                            hash, cursor.keyArray(), suffixAt, cursor.keyLength() - row.length());
        }
        tree.setHash(rowLeaf, hasher.ofValue(hash, value, offset, length));
    }

    private int addLeaf(byte[] key, int offset, int length) {
        return tree.add(key, offset, length, EntryHash.ofBytes(seed, key, offset, length));
    }

    /// Ends the current range tombstone at a bound and begins the next one, unless the two are the same.
    private void changeDeletion(byte[] key, int offset, int length, long timestamp, int time) {
        boolean isKept =
                timestamp != RowCursor.NO_DELETION
                        && timestamp > horizon
                        && !rules.mayPurge(timestamp, time, key, offset);
        if (deletionLeaf != NONE) {
            if (isKept && timestamp == deletionTimestamp && time == deletionTime) {
                return;
            }
            if (tree.compareKey(deletionLeaf, key, offset, length) == 0) {
                tree.removeLast(); // it ends where the page begins
            } else {
                long hash = EntryHash.ofBytes(tree.leafHash(deletionLeaf), key, offset, length);
                tree.setHash(
                        deletionLeaf, EntryHash.ofNumbers(hash, deletionTimestamp, deletionTime));
                tree.setEnd(deletionLeaf, key, offset, length);
            }
        }
        deletionLeaf = isKept ? addLeaf(key, offset, length) : NONE;
        deletionTimestamp = timestamp;
        deletionTime = time;
    }
}
