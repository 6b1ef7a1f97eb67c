package io.helenus.sstable.model;

/// A view of the value of an element or a column header, read in place. Reusable; not thread-safe.
public final class ElementView {
    private final CellView cell = new CellView();
    private int suffixLength;
    private long timestamp;
    private int deletionTime;
    private boolean columnDeletion;
    private int spellingOffset;
    private int spellingLength;

    public ElementView wrap(byte[] array, int offset, int length) {
        int flags = array[offset] & 0xff;
        columnDeletion = flags == Cells.COLUMN_DELETION;
        if (!columnDeletion && flags != Cells.ELEMENT) {
            throw new IllegalArgumentException(
                    "Entry at %s of %s bytes has flags 0x%02x: not an element"
                            .formatted(offset, length, flags));
        }
        int at = offset + 1;
        suffixLength = (int) Cells.varint(array, at);
        at += Cells.varintLength(array, at);
        timestamp = ByteWriter.getLong(array, at);
        at += Long.BYTES;
        spellingLength = -1;
        spellingOffset = 0;
        if (columnDeletion) {
            deletionTime = ByteWriter.getInt(array, at);
        } else {
            deletionTime = 0;
            int end = cell.read(array, at, timestamp);
            if (end < offset + length) {
                spellingLength = (int) Cells.varint(array, end);
                spellingOffset = end + Cells.varintLength(array, end);
            }
        }
        return this;
    }

    /// What kind of entry a value belongs to, from its first byte.
    public static RowCursor.Kind kind(byte[] array, int offset) {
        int flags = array[offset] & 0xff;
        if (flags < Cells.ELEMENT) {
            return RowCursor.Kind.ROW;
        }
        return flags == Cells.ELEMENT ? RowCursor.Kind.ELEMENT : RowCursor.Kind.COLUMN_DELETION;
    }

    /// The timestamp of an element or a column header, without decoding the rest.
    public static long timestamp(byte[] value, int offset) {
        return ByteWriter.getLong(value, timestampAt(value, offset));
    }

    private static int timestampAt(byte[] value, int offset) {
        return offset + 1 + Cells.varintLength(value, offset + 1);
    }

    /// Whether an element is neither a tombstone nor expired, without decoding its value.
    public static boolean isLive(byte[] value, int offset, long nowSeconds) {
        int at = timestampAt(value, offset) + Long.BYTES;
        int flags = value[at++];
        if ((flags & (Cells.CELL_TOMBSTONE | Cells.CELL_EXPIRES)) == 0) {
            return true;
        }
        if ((flags & Cells.CELL_TOMBSTONE) != 0) {
            return false;
        }
        if ((flags & Cells.CELL_TIMESTAMP) != 0) {
            at += Cells.varintLength(value, at);
        }
        at += Cells.varintLength(value, at); // the TTL
        return Cells.isAlive(ByteWriter.getInt(value, at), nowSeconds);
    }

    public boolean isColumnDeletion() {
        return columnDeletion;
    }

    /// Bytes of the key after the position of the row that this belongs to.
    public int suffixLength() {
        return suffixLength;
    }

    public long timestamp() {
        return timestamp;
    }

    /// Of a column header, unsigned seconds.
    public int deletionTime() {
        return deletionTime;
    }

    /// Of an element: bytes of its path as it was spelled, or -1 if the key gives them.
    public int spellingLength() {
        return spellingLength;
    }

    public int spellingOffset() {
        return spellingOffset;
    }

    /// Of an element.
    public CellView cell() {
        return cell;
    }

    /// The bytes of a cursor's current key without an element's suffix.
    public static int rowKeyLength(RowCursor item) {
        return switch (item.kind()) {
            case ELEMENT, COLUMN_DELETION ->
                    item.keyLength() - suffixLength(item.valueArray(), item.valueOffset());
            case ROW, BOUNDARY, END -> item.keyLength();
        };
    }

    /// The bytes of an entry's key after its row's position, given the entry's value; 0 for a row.
    public static int suffixLength(byte[] value, int offset) {
        return value[offset] < 0 ? (int) Cells.varint(value, offset + 1) : 0;
    }
}
