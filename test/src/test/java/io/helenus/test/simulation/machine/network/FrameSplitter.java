package io.helenus.test.simulation.machine.network;

import io.helenus.engine.cluster.messaging.MessagingVersion;
import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.test.simulation.machine.Host;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.Consumer;
import java.util.zip.CRC32C;

/// Splits one direction of a messaging connection; [io.helenus.engine.cluster.messaging] has the format.
final class FrameSplitter {
    private static final byte[] HELLO = {'H', 'E', 'L', 'N', 1, 2};
    private static final int HELLO_BYTES = 8;
    private static final int FRAME_OVERHEAD = 48;
    private static final int VERB_AT = 8;
    private static final int KIND_AT = 10;
    private static final int CHECKSUM_AT = 40;
    private static final int KIND_MASK = 7;
    private static final int RESPONSE = 3;
    private static final int NEWEST_VERSION_AT = 3;

    private final ByteBuf pending = Unpooled.buffer();
    private final int version;
    private int parts;

    /// @param version if it is an older one, the greeting is rewritten to offer it
    FrameSplitter(int version) {
        this.version = version;
    }

    static boolean isMessaging(byte[] first) {
        return first.length >= HELLO.length
                && Arrays.equals(first, 0, HELLO.length, HELLO, 0, HELLO.length);
    }

    static MessageFilter.Frame describe(Host from, Host to, byte[] frame) {
        ByteBuffer bytes = ByteBuffer.wrap(frame);
        return new MessageFilter.Frame(
                from,
                to,
                Verb.of(bytes.getChar(VERB_AT)),
                (frame[KIND_AT] & KIND_MASK) >= RESPONSE,
                bytes);
    }

    static byte[] withUnknownVerb(byte[] frame) {
        ByteBuffer bytes = ByteBuffer.wrap(frame.clone()).putShort(VERB_AT, Short.MAX_VALUE);
        CRC32C checksum = new CRC32C();
        checksum.update(bytes.array(), 0, CHECKSUM_AT);
        return bytes.putInt(CHECKSUM_AT, (int) checksum.getValue()).array();
    }

    void split(byte[] bytes, Consumer<byte[]> handshake, Consumer<byte[]> frames) {
        pending.discardReadBytes().writeBytes(bytes);
        while (pending.isReadable(Integer.BYTES)) {
            int length =
                    switch (parts) {
                        case 0 -> HELLO_BYTES;
                        case 1 -> Short.BYTES + pending.getUnsignedShort(pending.readerIndex());
                        default -> FRAME_OVERHEAD + pending.getInt(pending.readerIndex());
                    };
            if (!pending.isReadable(length)) {
                return;
            }
            byte[] part = new byte[length];
            pending.readBytes(part);
            if (parts == 1 && version < MessagingVersion.CURRENT) {
                offerVersion(part);
            }
            (parts++ < 2 ? handshake : frames).accept(part);
        }
    }

    private void offerVersion(byte[] greeting) {
        int end = greeting.length - Integer.BYTES;
        greeting[NEWEST_VERSION_AT] = (byte) version;
        CRC32C checksum = new CRC32C();
        checksum.update(greeting, 0, end);
        ByteBuffer.wrap(greeting).putInt(end, (int) checksum.getValue());
    }
}
