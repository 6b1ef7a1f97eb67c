package io.helenus.sstable.codec;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Random;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class SnappyTest {
    record Packed(String plain, String packed) {}

    /// As github.com/golang/snappy writes them.
    static Stream<Packed> packedElsewhere() {
        return Stream.of(
                new Packed("", "00"),
                new Packed("a", "010061"),
                new Packed(
                        "Wikipedia is a free, web-based, collaborative, multilingual encyclopedia project.",
                        "51f05057696b697065646961206973206120667265652c207765622d62617365642c20636f6c6c"
                                + "61626f7261746976652c206d756c74696c696e6775616c20656e6379636c6f7065646961"
                                + "2070726f6a6563742e"),
                new Packed("ab".repeat(100), "c801046162fe0200fe0200fe02000902"),
                new Packed(
                        "0123456789".repeat(8) + "x".repeat(200),
                        "98022430313233343536373839fe0a00090a0078fe0100fe0100fe01000d01"));
    }

    @ParameterizedTest
    @MethodSource("packedElsewhere")
    void readsWhatOthersWrite(Packed row) {
        byte[] packed = HexFormat.of().parseHex(row.packed());
        byte[] plain = new byte[Snappy.plainBytes(packed, 0, packed.length)];
        Snappy.decompress(packed, 0, packed.length, plain, plain.length);
        assertThat(new String(plain, StandardCharsets.UTF_8)).isEqualTo(row.plain());
    }

    /// Pieces of what came before and new bytes, as rows are.
    private static byte[] bytes(Random random, int length) {
        byte[] bytes = new byte[length];
        int done = 0;
        while (done < length) {
            int count = Math.min(length - done, 1 + random.nextInt(1 << random.nextInt(12)));
            if (done > 0 && random.nextInt(4) > 0) {
                int from = random.nextInt(done);
                for (int i = 0; i < count; i++) {
                    bytes[done + i] = bytes[from + i];
                }
            } else {
                byte[] fresh = new byte[count];
                random.nextBytes(fresh);
                System.arraycopy(fresh, 0, bytes, done, count);
            }
            done += count;
        }
        return bytes;
    }

    @Property(tries = 500, seed = "1")
    void whatWasPackedComesBack(
            @ForAll @IntRange(max = 300_000) int plainBytes, @ForAll long seed) {
        byte[] plain = bytes(new Random(seed), plainBytes);
        byte[] packed = new byte[Snappy.compressedBytesMax(plainBytes)];
        int packedBytes = Snappy.compress(plain, plainBytes, packed);
        assertThat(Snappy.plainBytes(packed, 0, packedBytes)).isEqualTo(plainBytes);
        byte[] back = new byte[plainBytes + 1];
        Snappy.decompress(packed, 0, packedBytes, back, plainBytes);
        assertThat(Arrays.equals(back, 0, plainBytes, plain, 0, plainBytes)).isTrue();
        assertThat(plainBytes).isLessThanOrEqualTo(Snappy.RATIO_MAX * packedBytes);
    }

    @Property(tries = 2000, seed = "1")
    void damageIsNoticedOrGivesOtherBytes(
            @ForAll @IntRange(min = 1, max = 2000) int length, @ForAll long seed) {
        Random random = new Random(seed);
        byte[] packed = new byte[Snappy.compressedBytesMax(length)];
        int bytes = Snappy.compress(bytes(random, length), length, packed);
        for (int i = 0; i < 1 + random.nextInt(3); i++) {
            packed[random.nextInt(bytes)] = (byte) random.nextInt();
        }
        int cut = random.nextInt(3) == 0 ? random.nextInt(bytes) : bytes;
        byte[] exact = Arrays.copyOf(packed, cut);
        try {
            int plain = Math.min(Snappy.plainBytes(exact, 0, cut), 1 << 20);
            Snappy.decompress(exact, 0, cut, new byte[plain], plain);
        } catch (Snappy.DamagedException e) {
            assertThat(e).hasMessageStartingWith("Snappy block is damaged: ");
        }
    }
}
