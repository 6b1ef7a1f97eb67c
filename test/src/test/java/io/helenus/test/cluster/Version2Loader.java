package io.helenus.test.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.gossip.Endpoint;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.zip.CRC32C;

/// Sends the bytes that a bulk tool of messaging version 2 sends for one small file. Shares no code with the product.
final class Version2Loader {
    private static final byte[] HELLO = HexFormat.of().parseHex("48454c4e01010000");
    private static final int OPEN = 1;
    private static final int FILE = 3;
    private static final int DATA = 5;
    private static final int STORED = 7;
    private static final int FAILED = 8;
    private static final int REFUSED = 1;
    private static final int HEAD_BYTES = 5;

    private Version2Loader() {}

    /// @return why the node refused the file; empty if it stored it
    static String load(Endpoint node, String keyspace, String table, Path file) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        try (Socket socket = new Socket(node.address(), node.port())) {
            OutputStream out = socket.getOutputStream();
            DataInputStream in = new DataInputStream(socket.getInputStream());
            out.write(HELLO);
            in.skipNBytes(HELLO.length);
            ByteBuffer payload = ByteBuffer.allocate(bytes.length + Long.BYTES);
            send(out, OPEN, string(string(payload, keyspace), table));
            ByteBuffer opened = receive(in);
            // Unless its last field is one range, the whole ring, that tool silently leaves rows
            // out.
            opened.position(opened.limit() - Short.BYTES - 2 * Long.BYTES);
            assertThat(opened.getShort()).isOne();
            assertThat(opened.getLong()).isEqualTo(opened.getLong());
            send(
                    out,
                    FILE,
                    string(
                            payload.putLong(bytes.length).putInt(crc(bytes, bytes.length)),
                            "1.sst"));
            ByteBuffer _ = receive(in); // go on
            send(out, DATA, payload.putLong(0).put(bytes));
            ByteBuffer _ = receive(in); // received
            ByteBuffer outcome = receive(in);
            int type = outcome.get();
            if (type == STORED) {
                return "";
            }
            assertThat(type).isEqualTo(FAILED);
            assertThat((int) outcome.getShort()).isEqualTo(REFUSED);
            return StandardCharsets.UTF_8
                    .decode(outcome.position(outcome.position() + Integer.BYTES))
                    .toString();
        }
    }

    private static ByteBuffer string(ByteBuffer out, String text) {
        return out.putShort((short) text.length()).put(text.getBytes(StandardCharsets.US_ASCII));
    }

    private static int crc(byte[] bytes, int length) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, 0, length);
        return (int) crc.getValue();
    }

    /// Clears the payload.
    private static void send(OutputStream out, int type, ByteBuffer payload) throws IOException {
        int length = payload.position();
        ByteBuffer frame = ByteBuffer.allocate(HEAD_BYTES + length + Integer.BYTES);
        frame.putInt(length).put((byte) type).put(payload.flip());
        out.write(frame.putInt(crc(frame.array(), HEAD_BYTES + length)).array());
        payload.clear();
    }

    /// @return type and payload
    private static ByteBuffer receive(DataInputStream in) throws IOException {
        ByteBuffer frame = ByteBuffer.wrap(in.readNBytes(in.readInt() + 1));
        in.skipNBytes(Integer.BYTES);
        return frame;
    }
}
