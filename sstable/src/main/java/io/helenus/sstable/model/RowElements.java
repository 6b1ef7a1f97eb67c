package io.helenus.sstable.model;

import java.util.Arrays;
import java.util.function.LongConsumer;

/// The elements of the multi-cell columns of a [RowReader]'s current row, grouped by column and ascending by path.
/// Allocates nothing once its buffers have grown. Not thread-safe.
public final class RowElements {
    // The fields of an element. Its path, value and path spelling follow each other in the arena.
    private static final int COLUMN = 0;
    private static final int PATH_OFFSET = 1;
    private static final int PATH_LENGTH = 2;
    private static final int VALUE_LENGTH = 3;
    private static final int SPELLING_LENGTH = 4;
    private static final int TTL = 5;
    private static final int EXPIRY = 6;
    private static final int FIELDS = 7;

    /// An element's share of the arrays that describe it.
    private static final int ELEMENT_OVERHEAD_BYTES = 48;

    private final LongConsumer elementGrowth;

    /// Of the wanted elements of the current row, and the most that the listener has allowed for a row.
    private long elementBytes;

    private long allowedElementBytes = 16 << 10;
    private final ByteWriter arena;
    private int count;
    private int[] fields = new int[16 * FIELDS];
    private long[] timestamps = new long[16];
    private int[] slotFirst = new int[0];
    private int[] slotCount = new int[0];

    /// Columns deleted as a whole, of this row.
    private int deletedColumns;

    private int[] deletedColumn = new int[4];
    private long[] columnDeletedTo = new long[4];

    RowElements(ByteWriter arena, LongConsumer elementGrowth) {
        this.arena = arena;
        this.elementGrowth = elementGrowth;
    }

    long allowedBytes() {
        return allowedElementBytes;
    }

    void setSlots(int slots) {
        slotFirst = new int[slots];
        slotCount = new int[slots];
    }

    void clear() {
        if (count > 0) {
            Arrays.fill(slotCount, 0);
        }
        count = 0;
        elementBytes = 0;
        deletedColumns = 0;
    }

    /// Copies the live element that a cursor is at.
    void add(int columnId, RowCursor from, ElementView element) {
        reserve(element.suffixLength() + from.valueLength() + ELEMENT_OVERHEAD_BYTES);
        CellView cell = element.cell();
        int pathLength = element.suffixLength() - RowKeys.COLUMN_ID_BYTES;
        int spelling = element.spellingLength();
        int at = append(columnId, cell.timestamp);
        fields[at + PATH_OFFSET] = arena.length();
        fields[at + PATH_LENGTH] = pathLength;
        fields[at + VALUE_LENGTH] = cell.valueLength;
        fields[at + SPELLING_LENGTH] = spelling;
        fields[at + TTL] = cell.ttl;
        fields[at + EXPIRY] = cell.time;
        arena.writeBytes(
                from.keyArray(), from.keyOffset() + from.keyLength() - pathLength, pathLength);
        arena.writeBytes(from.valueArray(), cell.valueOffset, cell.valueLength);
        if (spelling > 0) {
            arena.writeBytes(from.valueArray(), element.spellingOffset(), spelling);
        }
    }

    /// Whether a column keeps the row alive depends only on its newest element, so one stands for all.
    void addUnwanted(int columnId, long timestamp) {
        if (count > 0 && field(count - 1, COLUMN) == columnId) {
            timestamps[count - 1] = Math.max(timestamps[count - 1], timestamp);
        } else {
            int _ = append(columnId, timestamp);
        }
    }

    /// Leaves one spare element at the end, for swapping.
    ///
    /// @return the offset of the new element's fields
    private int append(int columnId, long timestamp) {
        if (count + 1 == timestamps.length) {
            timestamps = Arrays.copyOf(timestamps, 2 * timestamps.length);
            fields = Arrays.copyOf(fields, 2 * fields.length);
        }
        int at = count * FIELDS;
        fields[at + COLUMN] = columnId;
        timestamps[count++] = timestamp;
        return at;
    }

    private void reserve(int bytes) {
        elementBytes += bytes;
        if (elementBytes > allowedElementBytes) {
            long wanted = Math.max(elementBytes, allowedElementBytes + (16 << 10));
            elementGrowth.accept(wanted);
            allowedElementBytes = wanted;
        }
    }

    void addColumnDeletion(int columnId, long timestamp) {
        if (deletedColumns == deletedColumn.length) {
            deletedColumn = Arrays.copyOf(deletedColumn, 2 * deletedColumns);
            columnDeletedTo = Arrays.copyOf(columnDeletedTo, 2 * deletedColumns);
        }
        deletedColumn[deletedColumns] = columnId;
        columnDeletedTo[deletedColumns++] = timestamp;
    }

    /// Drops what is deleted, brings the rest into path order, and notes where each column's begin.
    ///
    /// @return whether any element is live, wanted or not
    boolean finish(long rowDeletedTo, int[] slotOfColumn, boolean reversed) {
        boolean live = false;
        int kept = 0;
        for (int i = 0; i < count; i++) {
            int columnId = field(i, COLUMN);
            long deletedTo = rowDeletedTo;
            for (int c = 0; c < deletedColumns; c++) {
                if (deletedColumn[c] == columnId) {
                    deletedTo = Math.max(deletedTo, columnDeletedTo[c]);
                }
            }
            if (timestamps[i] > deletedTo) {
                live = true;
                if (RowReader.slot(slotOfColumn, columnId) >= 0) {
                    move(i, kept++);
                }
            }
        }
        count = kept;
        if (reversed) {
            for (int i = 0, j = kept - 1; i < j; i++, j--) {
                move(i, kept);
                move(j, i);
                move(kept, j);
            }
        }
        for (int i = 0; i < kept; i++) {
            int slot = slotOfColumn[field(i, COLUMN)];
            if (slotCount[slot]++ == 0) {
                slotFirst[slot] = i;
            }
        }
        return live;
    }

    private void move(int from, int to) {
        if (from != to) {
            System.arraycopy(fields, from * FIELDS, fields, to * FIELDS, FIELDS);
            timestamps[to] = timestamps[from];
        }
    }

    private int field(int element, int field) {
        return fields[element * FIELDS + field];
    }

    /// Live elements of the column in a slot; they are numbered from [#first].
    public int count(int slot) {
        return slotCount[slot];
    }

    public int first(int slot) {
        return slotFirst[slot];
    }

    /// Holds the paths and values.
    public byte[] array() {
        return arena.array();
    }

    public long timestamp(int element) {
        return timestamps[element];
    }

    public int pathOffset(int element) {
        return field(element, PATH_OFFSET);
    }

    public int pathLength(int element) {
        return field(element, PATH_LENGTH);
    }

    public int valueOffset(int element) {
        return pathOffset(element) + pathLength(element);
    }

    public int valueLength(int element) {
        return field(element, VALUE_LENGTH);
    }

    /// The path's original bytes lie in [#array] at [#pathSpellingOffset]; -1 if the path gives them.
    public int pathSpellingLength(int element) {
        return field(element, SPELLING_LENGTH);
    }

    public int pathSpellingOffset(int element) {
        return valueOffset(element) + valueLength(element);
    }

    public int ttl(int element) {
        return field(element, TTL);
    }

    public int expiry(int element) {
        return field(element, EXPIRY);
    }
}
