package io.helenus.shell.text;

import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;

/// Decodes text and tracks the current position. Returns the available characters instead of waiting for more. Not
/// thread-safe.
final class StrictReader extends Reader {
    private static final int BUFFER_BYTES = 8 << 10;

    private final InputStream in;
    private final Charset charset;
    private final CharsetDecoder decoder;
    private final ByteBuffer bytes = ByteBuffer.allocate(BUFFER_BYTES);
    private boolean ended;
    private long bytesBefore; // the buffer's first one
    private long line = 1;
    private long column = 1;

    /// @param head what was read of the stream already
    /// @param skipped how many bytes of it are no text
    StrictReader(InputStream in, byte[] head, int skipped, Charset charset) {
        this.in = in;
        this.charset = charset;
        decoder = charset.newDecoder(); // which reports what it cannot decode
        bytes.put(head, skipped, head.length - skipped).flip();
        bytesBefore = skipped;
    }

    @Override
    public int read(char[] target, int offset, int length) throws IOException {
        if (length == 0) {
            return 0;
        }
        CharBuffer out = CharBuffer.wrap(target, offset, length).slice();
        while (true) {
            CoderResult result = decoder.decode(bytes, out, ended);
            if (out.position() > 0) {
                count(target, offset, out.position());
                return out.position();
            }
            if (result.isError()) {
                throw undecodable(result.length());
            }
            if (result.isOverflow()) { // a pair of surrogates where there is room for one
                throw new IOException("a buffer of one character is too small");
            }
            if (ended) {
                return -1;
            }
            fill();
        }
    }

    private void fill() throws IOException {
        bytesBefore += bytes.position();
        bytes.compact();
        int read = in.read(bytes.array(), bytes.position(), bytes.remaining());
        ended = read < 0;
        bytes.position(bytes.position() + Math.max(0, read)).flip();
    }

    private void count(char[] text, int offset, int length) {
        for (int i = offset; i < offset + length; i++) {
            column++;
            if (text[i] == '\n') {
                line++;
                column = 1;
            }
        }
    }

    private UndecodableTextException undecodable(int length) {
        StringBuilder hex = new StringBuilder("0x");
        for (int i = 0; i < length; i++) {
            hex.append("%02x".formatted(bytes.get(bytes.position() + i)));
        }
        return new UndecodableTextException(
                "%s:%s: %s (byte %s) is not text in %s; set the encoding with --input-encoding"
                        .formatted(line, column, hex, bytesBefore + bytes.position() + 1, charset));
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
