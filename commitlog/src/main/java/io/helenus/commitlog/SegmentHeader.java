package io.helenus.commitlog;

import io.helenus.commitlog.files.LogFiles;
import io.helenus.commitlog.files.SegmentFormat;
import io.helenus.commitlog.files.SegmentKeys;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/// The header of a segment, and its encoding.
record SegmentHeader(long segmentId, int segmentBytes, long createdAtMicros) {
    static final int BYTES = SegmentFormat.HEADER_CRC_AT + Integer.BYTES;
    private static final int ENVELOPE_END = SegmentFormat.ENVELOPE_AT + SegmentKeys.ENVELOPE_BYTES;

    /// The whole header page: both marks are zeros, which no valid mark is.
    ///
    /// @param envelope of the segment's key; null if it is not encrypted
    ByteBuffer encode(byte @Nullable [] envelope) {
        ByteBuffer page = ByteBuffer.allocate(SegmentFormat.RECORDS_AT);
        page.putInt(SegmentFormat.MAGIC_AT, SegmentFormat.MAGIC);
        page.putInt(SegmentFormat.VERSION_AT, SegmentFormat.VERSION_PLAIN);
        if (envelope != null) {
            page.putInt(SegmentFormat.VERSION_AT, SegmentFormat.VERSION_ENCRYPTED);
            page.put(SegmentFormat.ENVELOPE_AT, envelope);
        }
        page.putLong(SegmentFormat.SEGMENT_ID_AT, segmentId);
        page.putInt(SegmentFormat.SEGMENT_BYTES_AT, segmentBytes);
        page.putLong(SegmentFormat.CREATED_AT, createdAtMicros);
        page.putInt(SegmentFormat.HEADER_CRC_AT, checksum(page));
        return page;
    }

    /// @param page from the start of the file to its limit, which may be less than a page
    static SegmentHeader decode(Path file, ByteBuffer page) {
        if (page.limit() < SegmentFormat.RECORDS_AT) {
            throw new CorruptSegmentException(
                    file, page.limit(), "the file ends within the header page");
        }
        int magic = page.getInt(SegmentFormat.MAGIC_AT);
        if (magic != SegmentFormat.MAGIC) {
            throw new CorruptSegmentException(
                    file,
                    SegmentFormat.MAGIC_AT,
                    "magic is 0x%08x, expected 0x%08x".formatted(magic, SegmentFormat.MAGIC));
        }
        int expected = checksum(page);
        int actual = page.getInt(SegmentFormat.HEADER_CRC_AT);
        if (actual != expected) {
            throw new CorruptSegmentException(
                    file,
                    SegmentFormat.HEADER_CRC_AT,
                    "header checksum is 0x%08x, expected 0x%08x".formatted(actual, expected));
        }
        requireKnownVersion(file, page);
        if (page.getInt(SegmentFormat.VERSION_AT) == 0) {
            throw new CorruptSegmentException(file, SegmentFormat.VERSION_AT, "version is 0");
        }
        long named = SegmentName.segmentId(file);
        long segmentId = page.getLong(SegmentFormat.SEGMENT_ID_AT);
        if (segmentId != named) {
            throw new CorruptSegmentException(
                    file,
                    SegmentFormat.SEGMENT_ID_AT,
                    "segment id is %s, the file name says %s".formatted(segmentId, named));
        }
        return new SegmentHeader(
                segmentId,
                page.getInt(SegmentFormat.SEGMENT_BYTES_AT),
                page.getLong(SegmentFormat.CREATED_AT));
    }

    /// Looks for nothing but a later release's version: what else may be wrong, [#decode] finds out.
    ///
    /// @param page from the start of the file to its limit, at least [#BYTES] if it has as many
    static void requireKnownVersion(Path file, ByteBuffer page) {
        if (isHeader(page)) {
            int version = page.getInt(SegmentFormat.VERSION_AT);
            if (Integer.compareUnsigned(version, SegmentFormat.VERSION) > 0) {
                throw new SegmentVersionException(file, version);
            }
        }
    }

    private static boolean isHeader(ByteBuffer page) {
        return page.limit() >= BYTES
                && page.getInt(SegmentFormat.MAGIC_AT) == SegmentFormat.MAGIC
                && page.getInt(SegmentFormat.HEADER_CRC_AT) == checksum(page);
    }

    /// The header and the envelope of a file, or as much of them as it has.
    static ByteBuffer readStart(LogFiles files, Path file) throws IOException {
        return files.readStart(file, ENVELOPE_END);
    }

    /// A recycled file keeps its stale records, so only one that is encrypted as new ones are may be recycled.
    static boolean isRecyclable(LogFiles files, Path file) throws IOException {
        return files.keys().isCurrent(file, envelope(readStart(files, file)));
    }

    /// The envelope of an encrypted segment's key; null if the segment is plain or its header is damaged.
    static byte @Nullable [] envelope(ByteBuffer page) {
        if (page.limit() < ENVELOPE_END
                || !isHeader(page)
                || page.getInt(SegmentFormat.VERSION_AT) != SegmentFormat.VERSION_ENCRYPTED) {
            return null;
        }
        byte[] envelope = new byte[SegmentKeys.ENVELOPE_BYTES];
        page.get(SegmentFormat.ENVELOPE_AT, envelope);
        return envelope;
    }

    private static int checksum(ByteBuffer page) {
        CRC32C crc = new CRC32C();
        crc.update(page.array(), page.arrayOffset(), BYTES - Integer.BYTES);
        return (int) crc.getValue();
    }
}
