package io.helenus.engine.storage.manifest;

import io.helenus.engine.error.NewerVersionException;
import io.helenus.engine.util.binary.Binary;
import io.helenus.sstable.codec.Checksums;
import io.helenus.sstable.model.ByteWriter;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Reads and writes the bytes of a manifest (layout: see the package). Pure.
final class ManifestFormat {
    static final int HEADER_BYTES = 28;

    private static final int MAGIC = 0x484D_414E; // HMAN
    private static final int VERSION = 4;

    /// Without the time of a purge. Still written for such tables, so that a node at the start barrier can return to release 1.3.
    private static final int VERSION_3 = 3;

    /// Without an incarnation. Still written for such tables, so that a node can be rolled back below feature level 6.
    private static final int VERSION_2 = 2;

    /// The first one: without components.
    private static final int VERSION_1 = 1;

    private static final int VERSION_AT = 4;
    private static final int TABLE_ID_AT = 8;
    private static final int HEADER_CRC_AT = 24;
    private static final int NUMBER_AT = 4;
    private static final int HEAD_CRC_AT = 8;
    private static final int HEAD_BYTES = 12;
    private static final int CRC_BYTES = 4;
    private static final int SECTOR_BYTES = 512;

    private final UUID tableId;

    ManifestFormat(UUID tableId) {
        this.tableId = tableId;
    }

    /// What reading a whole manifest found.
    ///
    /// @param edits how many are valid
    /// @param validBytes where they end: what follows is the torn last edit
    /// @param isPresentVersion whether it may be appended to
    record Read(int edits, int validBytes, boolean isPresentVersion) {}

    void writeHeader(ByteWriter out, ManifestState content) {
        int older = content.incarnation == 0 ? VERSION_2 : VERSION_3;
        out.writeInt(MAGIC).writeInt(content.purgedAtSeconds == 0 ? older : VERSION);
        Binary.writeUuid(out, tableId);
        out.writeInt(Checksums.crc32c(out.array(), out.length() - HEADER_CRC_AT, HEADER_CRC_AT));
    }

    void writeEdit(ByteWriter out, ManifestEdit edit, int number) {
        ByteWriter items = edit.items();
        if (items.length() == 0) {
            throw new IllegalArgumentException("An edit without items");
        }
        out.writeInt(items.length()).writeInt(number);
        out.writeInt(headCrc(items.length(), number));
        out.writeBytes(items.array(), 0, items.length());
        int covered = Integer.BYTES + items.length();
        out.writeInt(Checksums.crc32c(out.array(), out.length() - covered, covered));
    }

    /// @throws ManifestException if it is damaged elsewhere than in a torn last edit
    /// @throws NewerVersionException if a later release wrote it
    Read read(Path file, byte[] bytes, ManifestState into) {
        readHeader(file, bytes);
        int at = HEADER_BYTES;
        int number = 0;
        while (at < bytes.length) {
            String wrong = wrongWith(bytes, at, number + 1);
            if (wrong != null) {
                if (isTorn(bytes, at, number + 1)) {
                    break;
                }
                throw new ManifestException(file, at, wrong);
            }
            int length = ByteWriter.getInt(bytes, at);
            try {
                into.apply(bytes, at + HEAD_BYTES, at + HEAD_BYTES + length);
            } catch (IllegalArgumentException | ArithmeticException e) {
                ManifestException damaged =
                        new ManifestException(file, at, String.valueOf(e.getMessage()));
                damaged.initCause(e);
                throw damaged;
            }
            number++;
            at += HEAD_BYTES + length + CRC_BYTES;
        }
        if (number == 0) {
            throw new ManifestException(file, at, "there is no edit");
        }
        boolean isPresentVersion = ByteWriter.getInt(bytes, VERSION_AT) != VERSION_1;
        return new Read(number, at, isPresentVersion);
    }

    /// Where the first edit of a valid manifest ends.
    static int firstEditEnd(byte[] bytes) {
        return HEADER_BYTES + HEAD_BYTES + ByteWriter.getInt(bytes, HEADER_BYTES) + CRC_BYTES;
    }

    static int firstEditCrc(byte[] bytes) {
        return ByteWriter.getInt(bytes, firstEditEnd(bytes) - CRC_BYTES);
    }

    private void readHeader(Path file, byte[] bytes) {
        if (bytes.length < HEADER_BYTES) {
            throw new ManifestException(
                    file, 0, "the file has only %s bytes".formatted(bytes.length));
        }
        if (ByteWriter.getInt(bytes, 0) != MAGIC) {
            throw new ManifestException(file, 0, "the file is not a manifest");
        }
        if (ByteWriter.getInt(bytes, HEADER_CRC_AT) != Checksums.crc32c(bytes, 0, HEADER_CRC_AT)) {
            throw new ManifestException(file, HEADER_CRC_AT, "the header's checksum is wrong");
        }
        int version = ByteWriter.getInt(bytes, VERSION_AT);
        if (NewerVersionException.isNewer(version, VERSION)) {
            throw new NewerVersionException(file.toString(), version, VERSION);
        }
        if (version < VERSION_1 || version > VERSION) {
            throw new ManifestException(file, VERSION_AT, "version is " + version);
        }
        UUID found = Binary.readUuid(ByteBuffer.wrap(bytes).position(TABLE_ID_AT));
        if (!found.equals(tableId)) {
            throw new ManifestException(
                    file, TABLE_ID_AT, "it belongs to table %s, not %s".formatted(found, tableId));
        }
    }

    /// What contradicts itself in the edit at `at`, or null.
    private @Nullable String wrongWith(byte[] bytes, int at, int number) {
        if (bytes.length - at < HEAD_BYTES) {
            return "the file ends within an edit's head";
        }
        int length = ByteWriter.getInt(bytes, at);
        int foundNumber = ByteWriter.getInt(bytes, at + NUMBER_AT);
        if (ByteWriter.getInt(bytes, at + HEAD_CRC_AT) != headCrc(length, foundNumber)) {
            return "the checksum of an edit's head is wrong";
        }
        if (foundNumber != number || length <= 0) {
            return "edit number is %s, expected %s; length is %s"
                    .formatted(foundNumber, number, length);
        }
        if (bytes.length - at - HEAD_BYTES - CRC_BYTES < length) {
            return "the file ends within an edit";
        }
        int crc = Checksums.crc32c(bytes, at + HEAD_CRC_AT, Integer.BYTES + length);
        if (ByteWriter.getInt(bytes, at + HEAD_BYTES + length) != crc) {
            return "the checksum of an edit is wrong";
        }
        return null;
    }

    /// Whether the bad edit at `at` is what a crash leaves. If its head is good, its end is known: a
    /// torn edit is the last, and is cut or has a sector of zeros. If its head is not, then the head is
    /// cut, or a sector that the head touches is zeros from there on and no later edit follows.
    private boolean isTorn(byte[] bytes, int at, int number) {
        int rest = bytes.length - at;
        if (rest < HEAD_BYTES) {
            return true;
        }
        int length = ByteWriter.getInt(bytes, at);
        boolean headIsGood =
                ByteWriter.getInt(bytes, at + HEAD_CRC_AT) == headCrc(length, number)
                        && ByteWriter.getInt(bytes, at + NUMBER_AT) == number
                        && length > 0;
        if (!headIsGood) {
            int headEnd = at + HEAD_BYTES;
            return hasZeroSector(bytes, at, headEnd, bytes.length)
                    && !hasLaterEdit(bytes, headEnd, number);
        }
        if (rest - HEAD_BYTES - CRC_BYTES < length) {
            return true;
        }
        int end = at + HEAD_BYTES + length + CRC_BYTES;
        return end == bytes.length && hasZeroSector(bytes, at, end, end);
    }

    /// An edit is written only after the previous one is durable, so its head is proof enough.
    private boolean hasLaterEdit(byte[] bytes, int from, int number) {
        for (int at = from; at <= bytes.length - HEAD_BYTES; at++) {
            int found = ByteWriter.getInt(bytes, at + NUMBER_AT);
            if (found > number
                    && ByteWriter.getInt(bytes, at + HEAD_CRC_AT)
                            == headCrc(ByteWriter.getInt(bytes, at), found)) {
                return true;
            }
        }
        return false;
    }

    /// Whether one of the sectors that `[from, to)` touches is zeros where it lies in `[from, limit)`.
    private static boolean hasZeroSector(byte[] bytes, int from, int to, int limit) {
        int at = from;
        while (at < to) {
            int sectorEnd = Math.min((at / SECTOR_BYTES + 1) * SECTOR_BYTES, limit);
            boolean zeros = true;
            for (int i = at; i < sectorEnd; i++) {
                zeros &= bytes[i] == 0;
            }
            if (zeros) {
                return true;
            }
            at = sectorEnd;
        }
        return false;
    }

    private int headCrc(int length, int number) {
        ByteWriter head = Binary.writeUuid(new ByteWriter(24), tableId);
        head.writeInt(length).writeInt(number);
        return Checksums.crc32c(head.array(), 0, head.length());
    }
}
