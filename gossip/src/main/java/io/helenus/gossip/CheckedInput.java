package io.helenus.gossip;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;

/// Reads untrusted bytes. Each length is checked against its limit and against the remaining input before memory is
/// allocated for it. Integers are big-endian.
///
/// Every method takes the name of the field that it reads, including its article, for error messages.
public abstract class CheckedInput {
    private final ByteBuffer buffer;

    /// @param source is left as it is
    protected CheckedInput(ByteBuffer source) {
        buffer = source.slice().order(ByteOrder.BIG_ENDIAN);
    }

    /// The error that the format has, with the place that has been reached.
    ///
    /// @param what goes on after "at byte 7"
    public abstract RuntimeException wrong(String what);

    /// How many bytes have been read.
    protected final int position() {
        return buffer.position();
    }

    protected final int remaining() {
        return buffer.remaining();
    }

    private void need(int bytes, String what) {
        if (buffer.remaining() < bytes) {
            throw wrong(
                    "%s needs %s bytes, %s are left".formatted(what, bytes, buffer.remaining()));
        }
    }

    /// Refuses a message that is longer than any may be. To be asked first.
    public final void expectAtMost(int bytesMax) {
        if (buffer.remaining() > bytesMax) {
            throw wrong("begin %s bytes, the limit is %s".formatted(buffer.remaining(), bytesMax));
        }
    }

    public final void expectEnd() {
        if (buffer.hasRemaining()) {
            throw wrong("it should end, %s bytes are left".formatted(buffer.remaining()));
        }
    }

    public final int u8(String what) {
        need(1, what);
        return Byte.toUnsignedInt(buffer.get());
    }

    public final boolean flag(String what) {
        int value = u8(what);
        if (value > 1) {
            throw wrong("ends a flag, %s, that is %s".formatted(what, value));
        }
        return value == 1;
    }

    public final long i64(String what) {
        need(Long.BYTES, what);
        return buffer.getLong();
    }

    public final UUID uuid(String what) {
        need(2 * Long.BYTES, what);
        return new UUID(buffer.getLong(), buffer.getLong());
    }

    /// A u16 length and UTF-8.
    public final String text(String what, int bytesMax) {
        need(Short.BYTES, what);
        int length = Short.toUnsignedInt(buffer.getShort());
        requireLength(what, length, bytesMax);
        ByteBuffer bytes = buffer.slice(buffer.position(), length);
        try {
            String text = StandardCharsets.UTF_8.newDecoder().decode(bytes).toString();
            buffer.position(buffer.position() + length);
            return text;
        } catch (CharacterCodingException _) {
            throw wrong(what + " is not UTF-8");
        }
    }

    /// An i32 length and so many bytes: a view, not a copy.
    public final ByteBuffer bytes(String what, int bytesMax) {
        need(Integer.BYTES, what);
        int length = buffer.getInt();
        requireLength(what, length, bytesMax);
        ByteBuffer part = buffer.slice(buffer.position(), length);
        buffer.position(buffer.position() + length);
        return part;
    }

    private void requireLength(String what, int length, int bytesMax) {
        if (length < 0 || length > bytesMax) {
            throw wrong("begins %s of %s bytes, the limit is %s".formatted(what, length, bytesMax));
        }
        need(length, what);
    }

    /// An i32 count and so many items.
    ///
    /// @param itemBytesMin what one item takes at least
    /// @param item reads the next one from here
    public final <T> List<T> list(String what, int max, int itemBytesMin, Supplier<T> item) {
        need(Integer.BYTES, what);
        int count = buffer.getInt();
        if (count < 0 || count > max) {
            throw wrong("begin %s %s, the limit is %s".formatted(count, what, max));
        }
        need(Math.toIntExact(Math.min((long) count * itemBytesMin, Integer.MAX_VALUE)), what);
        List<T> items = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            items.add(item.get());
        }
        return items;
    }

    /// A u8 length, the address and a u16 port.
    public final Endpoint endpoint(String what) {
        int length = u8(what);
        return switch (length) {
            case Endpoint.IPV4_BYTES -> {
                need(length + Short.BYTES, what);
                int address = buffer.getInt();
                yield Endpoint.ipv4(address, Short.toUnsignedInt(buffer.getShort()));
            }
            case Endpoint.IPV6_BYTES -> {
                need(length + Short.BYTES, what);
                long high = buffer.getLong();
                long low = buffer.getLong();
                yield Endpoint.ipv6(high, low, Short.toUnsignedInt(buffer.getShort()));
            }
            default ->
                    throw wrong(
                            "begins %s of %s bytes, known are %s and %s"
                                    .formatted(
                                            what,
                                            length,
                                            Endpoint.IPV4_BYTES,
                                            Endpoint.IPV6_BYTES));
        };
    }

    /// Refuses items that are not in order, or of which one is there twice.
    public final <T extends Comparable<T>> void requireAscending(String what, List<T> items) {
        for (int i = 1; i < items.size(); i++) {
            if (items.get(i - 1).compareTo(items.get(i)) >= 0) {
                throw wrong(
                        "end %s that are not in order: %s comes after %s"
                                .formatted(what, items.get(i), items.get(i - 1)));
            }
        }
    }
}
