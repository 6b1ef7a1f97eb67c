package io.helenus.engine.replication.paxos;

import io.helenus.engine.storage.mutation.MutationReader;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.RowKeys;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/// Packs the mutations of one partition into the bytes that a proposal has for them. None is empty, and one is itself.
/// Several are the tag `7e` and each with a u32 length; no mutation starts with that tag.
///
/// From feature level 11, an element can also be an [ExpiringRegister]. It is decided, committed and repeated with the mutations,
/// but only the acceptors get it.
public final class MutationList {
    private static final byte TAG = 0x7e;

    private MutationList() {}

    /// Keeps the mutations apart, as each may have a change mark.
    public static byte[] of(List<byte[]> mutations) {
        if (mutations.size() < 2) {
            return mutations.isEmpty() ? new byte[0] : mutations.getFirst();
        }
        int bytes = 1;
        for (byte[] each : mutations) {
            bytes += Integer.BYTES + each.length;
        }
        ByteWriter out = new ByteWriter(bytes).writeByte(TAG);
        mutations.forEach(each -> out.writeInt(each.length).writeBytes(each));
        return out.toArray();
    }

    /// Makes one mutation of several that have the same schema epoch and no change mark.
    public static byte[] merged(List<byte[]> mutations) {
        if (mutations.size() < 2) {
            return of(mutations);
        }
        ByteWriter out = new ByteWriter().writeBytes(mutations.getFirst());
        for (byte[] each : mutations.subList(1, mutations.size())) {
            int at = MutationReader.partitionOffset(each, 0, each.length);
            at += RowKeys.partitionLength(each, at);
            out.writeBytes(each, at, each.length - at);
        }
        return out.toArray();
    }

    public static boolean hasSeveral(byte[] packed) {
        return packed.length > 0 && packed[0] == TAG;
    }

    /// The mutations of the table, without the expiring registers.
    ///
    /// @throws IndexOutOfBoundsException if the bytes are malformed
    public static List<byte[]> split(byte[] packed) {
        List<byte[]> mutations = new ArrayList<>(elements(packed));
        mutations.removeIf(ExpiringRegister::isEncodedIn);
        return mutations;
    }

    /// The list with only its expiring registers.
    static byte[] withoutMutations(byte[] packed) {
        return of(elements(packed).stream().filter(ExpiringRegister::isEncodedIn).toList());
    }

    /// @throws IndexOutOfBoundsException if the bytes are malformed
    public static List<byte[]> elements(byte[] packed) {
        if (!hasSeveral(packed)) {
            return packed.length == 0 ? List.of() : List.of(packed);
        }
        List<byte[]> mutations = new ArrayList<>();
        for (int at = 1; at < packed.length; ) {
            int from = at + Integer.BYTES;
            at = from + ByteWriter.getInt(packed, at);
            Objects.checkFromToIndex(from, at, packed.length);
            mutations.add(Arrays.copyOfRange(packed, from, at));
        }
        return mutations;
    }
}
