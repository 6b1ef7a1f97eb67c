package io.helenus.sstable.codec;

import java.util.zip.CRC32C;

/// Computes the checksum that the stored formats use.
public final class Checksums {
    private Checksums() {}

    public static int crc32c(byte[] bytes, int offset, int length) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, offset, length);
        return (int) crc.getValue();
    }
}
