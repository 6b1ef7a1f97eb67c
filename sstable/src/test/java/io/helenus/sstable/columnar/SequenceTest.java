package io.helenus.sstable.columnar;

import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.sstable.model.ByteWriter;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class SequenceTest {
    private static final long[] EXTREMES = {
        0, -1, 1, Long.MIN_VALUE, Long.MAX_VALUE, Integer.MIN_VALUE
    };

    @Test
    void everySequenceDecodesToItself() {
        Random random = new Random(1);
        BitWriter out = new BitWriter();
        BitReader in = new BitReader();
        SequenceEncoder encoder = new SequenceEncoder(out);
        SequenceDecoder decoder = new SequenceDecoder(in);
        for (int round = 0; round < 3000; round++) {
            long[] values = sequence(random);
            out.clear();
            encoder.write(values, values.length);
            ByteWriter bytes = out.finish();
            in.reset(bytes.array(), 0, bytes.length());
            long[] decoded = new long[values.length];
            decoder.read(decoded, 0, decoded.length);
            assertThat(decoded).isEqualTo(values);
            assertThat(in.isAtEnd()).isTrue();
        }
    }

    private static long[] sequence(Random random) {
        long[] values = new long[1 + random.nextInt(80)];
        int shape = random.nextInt(6);
        int shift = random.nextInt(Long.SIZE);
        long last = random.nextLong();
        for (int i = 0; i < values.length; i++) {
            last =
                    switch (random.nextInt(100) == 0 ? 0 : shape) {
                        case 0 -> EXTREMES[random.nextInt(EXTREMES.length)];
                        case 1 -> last + 1000 * (random.nextLong() >> shift);
                        case 2 -> Double.doubleToLongBits(random.nextInt(-999, 999) / 100.0);
                        case 3 -> Float.floatToIntBits(random.nextInt(-999, 999) / 10f);
                        case 4 -> random.nextInt(20) == 0 ? random.nextLong() : last;
                        default -> random.nextLong() >> shift;
                    };
            values[i] = last;
        }
        return values;
    }

    @Test
    void thePredictedTokenIsThePartitioners() {
        assertThat(TokenPredictor.predict(new byte[] {0, 0, 0, 1}, 0, 4) ^ Long.MIN_VALUE)
                .isEqualTo(-4069959284402364209L);
    }
}
