package io.helenus.sstable.columnar;

import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.sstable.model.ByteWriter;
import java.util.Arrays;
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
        SequenceEncoder encoder = new SequenceEncoder(out, false);
        SequenceDecoder decoder = new SequenceDecoder(in, false);
        for (int round = 0; round < 3000; round++) {
            long[] values = sequence(random, 1 + random.nextInt(80));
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

    @Test
    void everySeriesDecodesToItself() {
        Random random = new Random(1);
        BitWriter out = new BitWriter();
        BitReader in = new BitReader();
        SeriesEncoder encoder = new SeriesEncoder(out, new SequenceEncoder(out, true));
        SeriesDecoder decoder = new SeriesDecoder(in, new SequenceDecoder(in, true));
        for (int round = 0; round < 1500; round++) {
            int count = 1 + random.nextInt(400);
            int cut = random.nextInt(count);
            long[] first = sequence(random, count);
            System.arraycopy(sequence(random, cut), 0, first, 0, cut);
            int scale = random.nextInt(References.SCALES);
            long[] related =
                    Arrays.stream(first)
                            .map(value -> References.scale(value, scale) + random.nextInt(3))
                            .toArray();
            out.clear();
            encoder.clear();
            encoder.beginPartition(cut);
            encoder.write(first, count, true);
            encoder.write(related, count, true);
            ByteWriter bytes = out.finish();
            in.reset(bytes.array(), 0, bytes.length());
            decoder.clear();
            for (long[] expected : new long[][] {first, related}) {
                long[] decoded = new long[count];
                boolean _ = decoder.read(decoded, 0, count);
                assertThat(decoded).isEqualTo(expected);
            }
            assertThat(in.isAtEnd()).isTrue();
        }
    }

    private static long[] sequence(Random random, int count) {
        long[] values = new long[count];
        int shape = random.nextInt(9);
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
                        case 5 -> Double.doubleToLongBits(0.1 * random.nextInt(-999, 999));
                        case 6 -> Double.doubleToLongBits(Math.PI * random.nextInt(12));
                        case 7 -> random.nextLong() >> random.nextInt(shift, Long.SIZE);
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
