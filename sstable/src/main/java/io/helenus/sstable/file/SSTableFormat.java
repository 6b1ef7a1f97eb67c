package io.helenus.sstable.file;

import io.helenus.sstable.block.BlockFormat;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.zip.CRC32C;

/// Constants of the file layout that the package describes.
final class SSTableFormat {
    /// `HELENSST`.
    static final long MAGIC = 0x48454C454E535354L;

    /// What an encrypted file starts with, if it is opened without the layer that decrypts it.
    static final long ENCRYPTED_MAGIC = 0x894843525950540AL;

    /// `HELENCLD`: the stub of a cold SSTable, if it is opened without the layer that reads through it.
    static final long STUB_MAGIC = 0x48454C454E434C44L;

    static final int HEADER_BYTES = 16;
    static final int HEADER_VERSION_AT = 8;
    static final int HEADER_CRC_AT = 12;

    static final int FOOTER_BYTES = 64;
    static final int FOOTER_ROOT_AT = 0;
    static final int FOOTER_SCHEMA_AT = 12;
    static final int FOOTER_STATISTICS_AT = 24;
    static final int FOOTER_FILE_BYTES_AT = 36;
    static final int FOOTER_LENGTH_AT = 44;
    static final int FOOTER_CRC_AT = 48;
    static final int FOOTER_VERSION_AT = 52;
    static final int FOOTER_MAGIC_AT = 56;

    /// What follows a block's payload: raw length, codec, checksum.
    static final int BLOCK_TRAILER_BYTES = Integer.BYTES + 1 + Integer.BYTES;

    /// Only among exported blocks: the empty frame whose raw length is the code of the file's layout.
    static final int LAYOUT_FRAME = 127;

    static final int VALUE_BYTES_MAX = 512 << 20;
    static final int SCHEMA_BYTES_MAX = 64 << 20;
    static final int BLOCK_TARGET_BYTES_MAX = 16 << 20;

    static final int INDEX_RESTART_INTERVAL = 8;

    private static final int HEX_BYTES_MAX = 512;

    /// Partitions of one filter page; more of them close the index page early.
    static final int FILTER_PAGE_PARTITIONS_MAX = 1 << 16;

    static {
        if (BlockFormat.KEY_BYTES_MAX + VALUE_BYTES_MAX + 2L * BLOCK_TARGET_BYTES_MAX
                > BlockFormat.BLOCK_BYTES_MAX) {
            throw new AssertionError("a block must hold any one item");
        }
    }

    private SSTableFormat() {}

    /// For messages; of a long key only the head.
    static String hex(byte[] array, int offset, int length) {
        int shown = Math.min(length, HEX_BYTES_MAX);
        String hex = HexFormat.of().formatHex(array, offset, offset + shown);
        return shown == length ? hex : hex + "... (" + length + " bytes)";
    }

    /// Of all of the footer but the checksum itself.
    static int footerCrc(byte[] footer) {
        CRC32C crc = new CRC32C();
        crc.update(footer, 0, FOOTER_CRC_AT);
        crc.update(footer, FOOTER_VERSION_AT, FOOTER_BYTES - FOOTER_VERSION_AT);
        return (int) crc.getValue();
    }

    /// A copy of the schema header of a new file.
    static byte[] checkedSchema(Path path, byte[] header) {
        if (header.length > SCHEMA_BYTES_MAX) {
            throw new IllegalArgumentException(
                    "%s: schema header is %s bytes, limit is %s"
                            .formatted(path, header.length, SCHEMA_BYTES_MAX));
        }
        return header.clone();
    }
}
