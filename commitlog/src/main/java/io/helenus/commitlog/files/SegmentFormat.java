package io.helenus.commitlog.files;

import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.util.List;

/// Offsets and sizes of a segment, as drawn in the documentation of [io.helenus.commitlog].
public final class SegmentFormat {
    public static final int PAGE_BYTES = 4096;

    public static final int MAGIC = 0x4843_4C47; // HCLG
    public static final int VERSION_PLAIN = 1;
    public static final int VERSION_ENCRYPTED = 2;

    /// The highest that this release reads.
    public static final int VERSION = VERSION_ENCRYPTED;

    public static final int MAGIC_AT = 0;
    public static final int VERSION_AT = 4;
    public static final int SEGMENT_ID_AT = 8;
    public static final int SEGMENT_BYTES_AT = 16;
    public static final int CREATED_AT = 20;
    public static final int HEADER_CRC_AT = 28;
    public static final int ENVELOPE_AT = 32;

    public static final List<Integer> MARKS_AT = List.of(1024, 512); // by sequence modulo 2
    public static final int MARK_SEQUENCE_AT = 0;
    public static final int MARK_DURABLE_TO_AT = 8;
    public static final int MARK_SEALED_AT = 12;
    public static final int MARK_CRC_AT = 20;
    public static final int MARK_BYTES = 24;

    public static final int RECORDS_AT = PAGE_BYTES;

    public static final int RECORD_LENGTH_AT = 0;
    public static final int RECORD_CRC_AT = 4;
    public static final int RECORD_HEADER_BYTES = 8;

    public static final int PART_TABLE_HIGH_AT = 0;
    public static final int PART_TABLE_LOW_AT = 8;
    public static final int PART_LENGTH_AT = 16;
    public static final int PART_HEADER_BYTES = 20;

    private static final int SALT_ID = 0x9E37_79B1;
    private static final int SALT_OFFSET = 0x85EB_CA77;
    private static final int SALT_LENGTH = 0xC2B2_AE3D;

    private SegmentFormat() {}

    /// Zeros in page-aligned native memory, which the garbage collector frees.
    public static ByteBuffer allocatePages(int bytes) {
        return Arena.ofAuto().allocate(bytes, PAGE_BYTES).asByteBuffer();
    }

    /// Differs for any two segment ids (modulo 2^32) at the same offset and length, since an odd factor
    /// is a bijection.
    public static int salt(long segmentId, int offset, int length) {
        return (int) segmentId * SALT_ID + offset * SALT_OFFSET + length * SALT_LENGTH;
    }
}
