package io.helenus.engine.util.binary;

import io.helenus.sstable.model.ByteWriter;
import java.nio.ByteBuffer;
import java.util.UUID;

/// Reads and writes the fields for which [ByteWriter] and [ByteBuffer] have no method. Stateless.
public final class Binary {
    private Binary() {}

    public static ByteWriter writeUuid(ByteWriter out, UUID id) {
        return out.writeLong(id.getMostSignificantBits()).writeLong(id.getLeastSignificantBits());
    }

    public static UUID readUuid(ByteBuffer in) {
        return new UUID(in.getLong(), in.getLong());
    }

    /// A view of the bytes written so far.
    public static ByteBuffer wrap(ByteWriter out) {
        return ByteBuffer.wrap(out.array(), 0, out.length());
    }

    /// Copies the remaining bytes, and leaves the buffer's position unchanged.
    public static byte[] copy(ByteBuffer buffer) {
        byte[] bytes = new byte[buffer.remaining()];
        buffer.get(buffer.position(), bytes);
        return bytes;
    }
}
