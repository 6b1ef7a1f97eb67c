package io.helenus.engine.replication.paxos;

import io.helenus.sstable.model.ByteWriter;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The value of a proposal that replaces a partition's register, and may write to the partition in the same commit log
/// record. Below feature level 7, an LWT proposed a bare mutation, which never starts with these tags.
///
/// | field    | type   | meaning                |
/// |----------|--------|------------------------|
/// | tag      | u8     | `7f`; `7c`, version 2, if it is plain or has several mutations |
/// | flags    | u8     | 1 held, 2 synced, 4 plain |
/// | value    | u32, n |                        |
/// | mutation | …      | to the end; see [MutationList] |
///
/// @param isHeld whether the value stands for unfinished work; it does not expire then
/// @param isSynced whether the proposer waits until a quorum has fsynced the commit; required with a mutation. Otherwise a
///     replica may lose the commit, and the next proposer repeats it from the accepted proposal
/// @param isPlain whether it is an LWT's on a table without a `transactional_mode`, which only the next request finishes
/// @param mutation empty for none
@SuppressWarnings("ArrayRecordComponent") // never compared
public record RegisterChange(
        byte[] value, boolean isHeld, boolean isSynced, boolean isPlain, byte[] mutation) {
    private static final byte TAG = 0x7f;
    private static final byte TAG_2 = 0x7c;
    private static final int HELD = 1;
    private static final int SYNCED = 2;
    private static final int PLAIN = 4;
    private static final int VALUE_AT = 2 + Integer.BYTES;

    byte[] encode() {
        return new ByteWriter(VALUE_AT + value.length + mutation.length)
                .writeByte(isPlain || MutationList.hasSeveral(mutation) ? TAG_2 : TAG)
                .writeByte((isHeld ? HELD : 0) | (isSynced ? SYNCED : 0) | (isPlain ? PLAIN : 0))
                .writeInt(value.length)
                .writeBytes(value)
                .writeBytes(mutation)
                .toArray();
    }

    /// The register once this is decided.
    Register in(Ballot ballot) {
        return new Register(ballot.micros(), value, isHeld);
    }

    /// Keeps the expiring registers, which a repair of the table's rows does not copy.
    RegisterChange withoutMutation() {
        return new RegisterChange(
                value, isHeld, isSynced, isPlain, MutationList.withoutMutations(mutation));
    }

    /// Whether acceptors have to finish a proposal whose coordinator has died.
    static boolean needsRecovery(Proposal proposal) {
        return isValueOf(proposal) && (proposal.change()[1] & PLAIN) == 0;
    }

    static boolean isHeld(Proposal proposal) {
        return isValueOf(proposal) && (proposal.change()[1] & HELD) != 0;
    }

    static boolean isValueOf(Proposal proposal) {
        return proposal.change().length >= VALUE_AT
                && (proposal.change()[0] == TAG || proposal.change()[0] == TAG_2);
    }

    /// Whether the encoded value of a proposal has a mutation, or is a bare one.
    static boolean writes(byte[] array, int offset, int length) {
        return length >= VALUE_AT
                && (array[offset] != TAG && array[offset] != TAG_2
                        || ByteWriter.getInt(array, offset + 2) < length - VALUE_AT);
    }

    /// Null for a bare mutation.
    static @Nullable RegisterChange of(Proposal proposal) {
        if (!isValueOf(proposal)) {
            return null;
        }
        byte[] bytes = proposal.change();
        int end = VALUE_AT + ByteWriter.getInt(bytes, 2);
        Objects.checkFromToIndex(VALUE_AT, end, bytes.length);
        return new RegisterChange(
                Arrays.copyOfRange(bytes, VALUE_AT, end),
                (bytes[1] & HELD) != 0,
                (bytes[1] & SYNCED) != 0,
                (bytes[1] & PLAIN) != 0,
                Arrays.copyOfRange(bytes, end, bytes.length));
    }
}
