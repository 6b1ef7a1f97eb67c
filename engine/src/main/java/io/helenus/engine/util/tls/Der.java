package io.helenus.engine.util.tls;

import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/// One ASN.1 value in DER, as far as private key containers need it. Malformed input causes a
/// `RuntimeException`.
final class Der {
    static final int INTEGER = 0x02;
    static final int OCTET_STRING = 0x04;
    static final int SEQUENCE = 0x30;
    private static final int LONG_FORM = 0x80;

    private final int tag;
    private final byte[] content;

    Der(int tag, byte[] content) {
        this.tag = tag;
        this.content = content;
    }

    static Der parse(byte[] encoded) {
        return read(ByteBuffer.wrap(encoded));
    }

    static Der sequence(Der... parts) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        for (Der part : parts) {
            out.writeBytes(part.encoded());
        }
        return new Der(SEQUENCE, out.toByteArray());
    }

    private static Der read(ByteBuffer in) {
        int tag = Byte.toUnsignedInt(in.get());
        long length = Byte.toUnsignedInt(in.get());
        if (length >= LONG_FORM) {
            long digits = length - LONG_FORM;
            length = 0;
            for (int i = 0; i < digits && length <= in.remaining(); i++) {
                length = length << Byte.SIZE | Byte.toUnsignedInt(in.get());
            }
        }
        if (length > in.remaining()) {
            throw new IllegalArgumentException("truncated DER value");
        }
        byte[] content = new byte[(int) length];
        in.get(content);
        return new Der(tag, content);
    }

    int tag() {
        return tag;
    }

    byte[] content() {
        return content;
    }

    String hex() {
        return HexFormat.of().formatHex(content);
    }

    int intValue() {
        return new BigInteger(content).intValueExact();
    }

    List<Der> children() {
        List<Der> children = new ArrayList<>();
        ByteBuffer in = ByteBuffer.wrap(content);
        while (in.hasRemaining()) {
            children.add(read(in));
        }
        return children;
    }

    Der child(int index) {
        return children().get(index);
    }

    byte[] encoded() {
        ByteBuffer out = ByteBuffer.allocate(content.length + 2 + Integer.BYTES).put((byte) tag);
        if (content.length < LONG_FORM) {
            out.put((byte) content.length);
        } else {
            int digits = Integer.BYTES - Integer.numberOfLeadingZeros(content.length) / Byte.SIZE;
            out.put((byte) (LONG_FORM | digits));
            for (int i = digits - 1; i >= 0; i--) {
                out.put((byte) (content.length >> (i * Byte.SIZE)));
            }
        }
        byte[] encoded = new byte[out.put(content).position()];
        out.get(0, encoded);
        return encoded;
    }
}
