package io.helenus.commitlog;

import io.helenus.commitlog.memory.RecordTarget;
import java.security.GeneralSecurityException;

/// A record that is about to be appended. Its parts are replayed together or not at all. One thread at a time.
public abstract sealed class LogRecord permits RecordBuffer, RecordParts {
    /// The number of parts.
    public abstract int count();

    /// Size in the log, all headers included.
    public abstract long recordBytes();

    /// Forgets all parts.
    public abstract void clear();

    abstract long tableIdHigh(int part);

    abstract long tableIdLow(int part);

    /// Marks the tables of all parts as dirty up to an offset.
    void markTables(DirtyTables dirty, int offset) {
        for (int part = 0; part < count(); part++) {
            dirty.mark(tableIdHigh(part), tableIdLow(part), offset);
        }
    }

    /// Does the work of [#checksum] in advance, if the record can keep the result.
    void precomputeChecksum() {}

    /// CRC32C of all parts as they will stand in the segment. Not salted yet.
    abstract int checksum();

    /// Puts the record into a segment.
    abstract void writeTo(RecordTarget memory, int at, int saltedChecksum);

    /// Passes all parts to a cipher, as they would stand in a plain segment.
    abstract void feed(RecordCipher cipher, RecordTarget memory) throws GeneralSecurityException;
}
