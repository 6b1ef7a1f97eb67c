package io.helenus.engine.maintenance.streaming;

import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.maintenance.streaming.TransferMessages.Chunk;
import io.helenus.engine.maintenance.streaming.TransferMessages.Opened;
import io.helenus.engine.maintenance.streaming.TransferMessages.Read;
import io.helenus.engine.maintenance.streaming.TransferMessages.Selection;
import io.helenus.engine.maintenance.streaming.TransferMessages.Span;
import io.helenus.engine.storage.manifest.Component;
import io.helenus.gossip.ring.RangeSet;
import io.helenus.gossip.ring.TokenRange;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/// The bytes that nodes of different releases exchange.
final class TransferMessagesTest {
    private static final String SELECTION =
            "0000000000000001 0000000000000002 01 00000001 0000000000000003 0000000000000004";
    private static final String OPENED =
            "0000000000000005 00000001 7fffffffffffffff 0000000000000007 01";
    private static final String OFFER =
            "0000000000000001 0000000000000002 0000000000000003 01 00000004 08 0000000000000009"
                    + " 00000001 00000005 696e646578 00000005 0000000000000006 00000007";

    private static ByteBuffer bytes(String hex) {
        return ByteBuffer.wrap(HexFormat.of().parseHex(hex.replace(" ", "")));
    }

    @Test
    void selection() {
        Selection plain = new Selection(new UUID(1, 2), RangeSet.of(new TokenRange(3, 4)), true);
        assertThat(Selection.decode(bytes(SELECTION))).isEqualTo(plain);
        assertThat(plain.encode()).isEqualTo(bytes(SELECTION));
        assertThat(Selection.decode(bytes(SELECTION + "01"))).as("of release 2.0").isEqualTo(plain);
    }

    @Test
    void sizes() {
        List<SizedRange> sizes = List.of(new SizedRange(new TokenRange(1, 2), 4, 3));
        String hex = "00000001 0000000000000001 0000000000000002 0000000000000004 0000000000000003";
        List<SizedRange> current = List.of(sizes.getFirst().withSegmentBytesMin(5));
        assertThat(TransferMessages.encodeSizes(current))
                .isEqualTo(bytes(hex + "0000000000000005"));
        assertThat(TransferMessages.decodeSizes(bytes(hex + "0000000000000005")))
                .isEqualTo(current);
    }

    @Test
    void opened() {
        Opened empty = new Opened(5, List.of(), true, List.of(), List.of());
        assertThat(empty.encode())
                .isEqualTo(bytes("0000000000000005 00000000 7fffffffffffffff 01 00000000"));
        assertThat(Opened.decode(empty.encode())).isEqualTo(empty);

        OfferedFile offer =
                new OfferedFile(
                        new TokenRange(1, 2),
                        3,
                        true,
                        4,
                        8,
                        9,
                        List.of(new Component("index", 5, 6, 7)));
        Opened offering = new Opened(5, List.of(7L), true, List.of(offer), List.of(new UUID(1, 2)));
        String views = "00000001 0000000000000001 0000000000000002";
        assertThat(offering.encode()).isEqualTo(bytes(OPENED + OFFER + views));
        assertThat(Opened.decode(bytes(OPENED + OFFER + views))).isEqualTo(offering);
    }

    @Test
    void reads() {
        ByteBuffer ofBlocks = bytes("0000000000000001 00000002 00000001 03");
        assertThat(new Read(1, 2, new byte[] {3}).encode()).isEqualTo(ofBlocks);
        assertThat(Read.decode(ofBlocks).position()).containsExactly(3);
        assertThat(Span.decode(ofBlocks)).isNull();

        Span stored = new Span(OfferedFile.DATA, 3, 4);
        ByteBuffer ofFile =
                bytes("0000000000000001 00000002 00000000 ffffffff 0000000000000003 00000004");
        assertThat(stored.encode(new Read(1, 2, new byte[0]))).isEqualTo(ofFile);
        assertThat(Read.decode(ofFile).position()).isEmpty();
        assertThat(Span.decode(ofFile)).isEqualTo(stored);
    }

    @Test
    void chunk() {
        assertThat(Chunk.finish(Chunk.begin().writeByte(1), new byte[] {2}, new byte[] {3}))
                .isEqualTo(bytes("00000001 01 00000001 02 00000001 03"));
    }
}
