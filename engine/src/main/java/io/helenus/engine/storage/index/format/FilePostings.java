package io.helenus.engine.storage.index.format;

import io.helenus.sstable.file.ReadBuffer;
import io.helenus.sstable.file.ReadMode;
import io.helenus.sstable.file.SSTableCursor;
import io.helenus.sstable.file.SSTableReader;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.RowCursor;
import org.jspecify.annotations.Nullable;

/// The postings of an SSTable. Pins the index's file while it is open.
public final class FilePostings implements Postings {
    /// The partition that all rows of an index's file are in.
    static final byte[] PARTITION = new byte[Long.BYTES + Short.BYTES];

    private final SSTableCursor cursor;
    private final SSTableReader reader;
    private final ByteWriter key = new ByteWriter(64);
    private boolean closed;

    private FilePostings(SSTableCursor cursor, SSTableReader reader) {
        this.cursor = cursor;
        this.reader = reader;
    }

    /// @param buffer of the thread
    /// @param from the first key of a posting
    /// @param to the one after the last
    /// @return null if the file is closed already, as nobody needs that index any more
    public static @Nullable FilePostings open(
            SSTableReader reader, ReadBuffer buffer, byte[] from, byte[] to, ReadMode mode) {
        if (!reader.retain()) {
            return null;
        }
        FilePostings opened = new FilePostings(new SSTableCursor(buffer), reader);
        byte[] start = opened.key.clear().writeBytes(PARTITION).writeBytes(from).toArray();
        byte[] end = opened.key.clear().writeBytes(PARTITION).writeBytes(to).toArray();
        SSTableCursor _ =
                opened.cursor.open(reader, start, 0, start.length, end, 0, end.length, false, mode);
        return opened;
    }

    /// About which share of the postings a search means, by where in the file they are.
    public static double share(SSTableReader reader, ReadBuffer buffer, IndexSearch search) {
        long before = position(reader, buffer, search.from());
        return (double) (position(reader, buffer, search.to()) - before) / reader.fileBytes();
    }

    private static long position(SSTableReader reader, ReadBuffer buffer, byte[] key) {
        try (FilePostings at = open(reader, buffer, key, new byte[] {(byte) 0xff}, ReadMode.FILL)) {
            return at == null || !at.next() ? reader.fileBytes() : at.cursor.filePosition();
        }
    }

    @Override
    public boolean next() {
        return cursor.next() != RowCursor.Kind.END;
    }

    @Override
    public void skipTo(byte[] term, byte[] place, int offset, int length) {
        key.clear().writeBytes(PARTITION).writeBytes(term).writeBytes(place, offset, length);
        cursor.skipTo(key.array(), 0, key.length());
    }

    @Override
    public byte[] array() {
        return cursor.keyArray();
    }

    @Override
    public int offset() {
        return cursor.keyOffset() + PARTITION.length;
    }

    @Override
    public int length() {
        return cursor.keyLength() - PARTITION.length;
    }

    @Override
    public void close() {
        if (!closed) {
            closed = true;
            cursor.close();
            reader.release();
        }
    }
}
