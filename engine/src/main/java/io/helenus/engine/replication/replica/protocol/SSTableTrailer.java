package io.helenus.engine.replication.replica.protocol;

import io.helenus.sstable.model.ByteWriter;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;

/// Lists the SSTables that a replica read. It follows the last section of the response to a profiled [ReadRequest].
///
/// | field       | type    | meaning         |
/// |-------------|---------|-----------------|
/// | generations | n × i64 | of the SSTables |
/// | n           | u32     | their number    |
///
/// @param responseBytes the length of the response without the trailer
public record SSTableTrailer(int responseBytes, Set<Long> generations) {
    public SSTableTrailer {
        generations = Set.copyOf(generations);
    }

    public static void append(Collection<Long> generations, ByteWriter response) {
        generations.forEach(response::writeLong);
        response.writeInt(generations.size());
    }

    /// @param length of the response with the trailer, which starts at index 0
    /// @throws ReplicaFormatException if the response does not end with a trailer
    public static SSTableTrailer read(byte[] response, int length) {
        int end = length - Integer.BYTES;
        int count = end < 0 ? -1 : ByteWriter.getInt(response, end);
        if (count < 0 || count > end / Long.BYTES) {
            throw new ReplicaFormatException(
                    "Profiled read response of %s bytes lists %s SSTables"
                            .formatted(length, count));
        }
        int start = end - count * Long.BYTES;
        Set<Long> generations = new HashSet<>();
        for (int at = start; at < end; at += Long.BYTES) {
            generations.add(ByteWriter.getLong(response, at));
        }
        return new SSTableTrailer(start, generations);
    }
}
