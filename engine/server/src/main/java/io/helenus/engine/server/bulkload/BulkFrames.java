package io.helenus.engine.server.bulkload;

import io.helenus.sstable.codec.Checksums;
import io.helenus.sstable.model.ByteWriter;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/// Writes and reads frames (layout: see the package). Stateless.
final class BulkFrames {
    /// A message.
    ///
    /// @param payload from its position to its limit
    record Frame(int type, ByteBuffer payload) {
        /// @throws StreamException if it is of another type
        Frame require(int expected) throws StreamException {
            if (type != expected) {
                throw new StreamException(
                        "expected message type %s, received %s".formatted(expected, type));
            }
            return this;
        }
    }

    private BulkFrames() {}

    /// Starts a frame; [#end] finishes it.
    static ByteWriter begin(ByteWriter out, int type) {
        return out.clear().writeInt(0).writeByte(type);
    }

    static ByteWriter end(ByteWriter out) {
        out.setInt(0, out.length() - StreamFormat.HEAD_BYTES);
        return out.writeInt(Checksums.crc32c(out.array(), 0, out.length()));
    }

    static void writeString(ByteWriter out, String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        if (bytes.length > 0xffff) {
            throw new IllegalArgumentException("A string of %s bytes".formatted(bytes.length));
        }
        out.writeShort(bytes.length).writeBytes(bytes);
    }

    static String string(ByteBuffer in) throws StreamException {
        return text(in, Short.toUnsignedInt(in.getShort()));
    }

    static String text(ByteBuffer in) throws StreamException {
        return text(in, in.getInt());
    }

    private static String text(ByteBuffer in, int length) throws StreamException {
        return new String(bytes(in, length), StandardCharsets.UTF_8);
    }

    static byte[] bytes(ByteBuffer in, int length) throws StreamException {
        if (length < 0 || length > in.remaining()) {
            throw new StreamException(
                    "a part of %s bytes in a message with %s left"
                            .formatted(length, in.remaining()));
        }
        byte[] bytes = new byte[length];
        in.get(bytes);
        return bytes;
    }

    /// A whole frame, checked.
    ///
    /// @throws IOException if it is damaged
    static Frame of(byte[] frame) throws IOException {
        int end = frame.length - StreamFormat.CHECKSUM_BYTES;
        int expected = ByteWriter.getInt(frame, end);
        int found = Checksums.crc32c(frame, 0, end);
        if (found != expected) {
            throw new IOException(
                    "a message was corrupted in transit: checksum 0x%08x, expected 0x%08x"
                            .formatted(found, expected));
        }
        return new Frame(
                frame[Integer.BYTES],
                ByteBuffer.wrap(frame, StreamFormat.HEAD_BYTES, end - StreamFormat.HEAD_BYTES));
    }

    static Frame read(DataInputStream in) throws IOException {
        int length = in.readInt();
        if (length < 0 || length > StreamFormat.PAYLOAD_BYTES_MAX) {
            throw new StreamException(
                    "a message of %s bytes, the limit is %s"
                            .formatted(length, StreamFormat.PAYLOAD_BYTES_MAX));
        }
        byte[] frame = new byte[StreamFormat.HEAD_BYTES + length + StreamFormat.CHECKSUM_BYTES];
        ByteBuffer.wrap(frame).putInt(length);
        in.readFully(frame, Integer.BYTES, frame.length - Integer.BYTES);
        return of(frame);
    }

    /// Reads a payload; one that is too short is the sender's mistake.
    interface Reading<T> {
        T from(ByteBuffer payload) throws IOException;
    }

    static <T> T parse(Frame frame, Reading<T> reading) throws IOException {
        try {
            return reading.from(frame.payload());
        } catch (BufferUnderflowException e) {
            throw new StreamException("message %s is too short".formatted(frame.type()));
        }
    }
}
