package io.helenus.commitlog;

import io.helenus.commitlog.files.SegmentFormat;
import io.helenus.commitlog.memory.RecordTarget;
import io.helenus.commitlog.memory.StagedRecord;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.zip.CRC32C;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.SecretKey;
import javax.crypto.spec.GCMParameterSpec;

/// Encrypts or decrypts the records of one segment with AES-GCM. The nonce is the segment id and the record's
/// offset: each use of a file has a new key, and writes an offset only once. One thread at a time.
final class RecordCipher {
    static final int TAG_BYTES = 16;

    private static final String ALGORITHM = "AES/GCM/NoPadding";
    private static final int NONCE_BYTES = 12;

    /// Larger records are encrypted in pieces of this size.
    private static final int PIECE_BYTES = 8 << 10;

    /// What the cipher may hold back from one piece and emit with the next.
    private static final int BLOCK_BYTES = 16;

    private static final int HEADER_BYTES = SegmentFormat.RECORD_HEADER_BYTES;

    private final SecretKey key;
    private final long segmentId;
    private final Cipher cipher;
    private final StagedRecord staged = new StagedRecord();
    private final CRC32C crc = new CRC32C();
    private final ByteBuffer nonce = ByteBuffer.allocate(NONCE_BYTES);
    private final byte[] plain = new byte[PIECE_BYTES];
    private final ByteBuffer out =
            ByteBuffer.allocate(HEADER_BYTES + PIECE_BYTES + BLOCK_BYTES + TAG_BYTES);

    // Of the record that is being written.
    private int recordAt;
    private int written; // bytes of ciphertext in the segment
    private int gathered; // bytes in `plain`

    RecordCipher(SecretKey key, long segmentId) {
        this.key = key;
        this.segmentId = segmentId;
        try {
            cipher = Cipher.getInstance(ALGORITHM);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("The JDK does not provide " + ALGORITHM, e);
        }
    }

    /// Another cipher for the same segment.
    RecordCipher copy() {
        return new RecordCipher(key, segmentId);
    }

    /// Encrypts a record for an offset. The result is valid until the next call.
    StagedRecord stage(LogRecord parts, int at) {
        staged.begin(at, (int) parts.recordBytes() + TAG_BYTES);
        write(parts, staged, at);
        return staged;
    }

    /// Writes a record to a segment, its header last.
    void write(LogRecord parts, RecordTarget memory, int at) {
        recordAt = at;
        written = 0;
        gathered = 0;
        crc.reset();
        try {
            init(Cipher.ENCRYPT_MODE, at);
            parts.feed(this, memory);
            int last = cipher.doFinal(plain, 0, gathered, out.array(), HEADER_BYTES);
            boolean isOnePiece = written == 0;
            if (isOnePiece) {
                crc.update(out.array(), HEADER_BYTES, last);
                written = last;
            } else {
                emit(memory, last);
            }
            out.putInt(SegmentFormat.RECORD_LENGTH_AT, written);
            out.putInt(
                    SegmentFormat.RECORD_CRC_AT,
                    (int) crc.getValue() ^ SegmentFormat.salt(segmentId, at, written));
            memory.put(at, out.array(), 0, HEADER_BYTES + (isOnePiece ? last : 0));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Encryption failed", e);
        }
    }

    /// Takes the next plain bytes of the record that is being written.
    void add(RecordTarget memory, byte[] bytes, int offset, int length)
            throws GeneralSecurityException {
        int done = 0;
        while (done < length) {
            if (gathered == PIECE_BYTES) {
                emit(memory, cipher.update(plain, 0, gathered, out.array(), HEADER_BYTES));
                gathered = 0;
            }
            int count = Math.min(length - done, PIECE_BYTES - gathered);
            System.arraycopy(bytes, offset + done, plain, gathered, count);
            gathered += count;
            done += count;
        }
    }

    private void emit(RecordTarget memory, int bytes) {
        crc.update(out.array(), HEADER_BYTES, bytes);
        memory.put(recordAt + HEADER_BYTES + written, out.array(), HEADER_BYTES, bytes);
        written += bytes;
    }

    /// Decrypts the body of a record into an array, from its start.
    ///
    /// @param at the record's offset in the segment
    /// @return false if it fails authentication
    boolean decrypt(int at, byte[] body, int from, int length, byte[] into) {
        if (length < TAG_BYTES) {
            return false;
        }
        try {
            init(Cipher.DECRYPT_MODE, at);
            cipher.doFinal(body, from, length, into, 0);
            return true;
        } catch (AEADBadTagException e) {
            return false;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Decryption failed", e);
        }
    }

    private void init(int mode, int at) throws GeneralSecurityException {
        nonce.putLong(0, segmentId).putInt(Long.BYTES, at);
        cipher.init(mode, key, new GCMParameterSpec(TAG_BYTES * Byte.SIZE, nonce.array()));
    }
}
