package io.helenus.tools.command.bench.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.nio.ByteBuffer;
import java.util.SplittableRandom;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class GeneratedDataTest {
    @Test
    void aValueMatchesOnlyItsKeyWithEveryByteIntact() {
        ByteBuffer value = CheckedValues.of(7, 99, 100);

        assertThat(CheckedValues.matches(7, value, 100)).isTrue();
        assertThat(CheckedValues.matches(8, value, 100)).isFalse();
        assertThat(CheckedValues.matches(7, value.slice(0, 99), 100)).isFalse();
        for (int at = 0; at < 100; at++) {
            ByteBuffer changed = CheckedValues.of(7, 99, 100).put(at, (byte) (value.get(at) ^ 1));
            assertThat(CheckedValues.matches(7, changed, 100)).as("byte %d", at).isFalse();
        }
    }

    /// Loaded tables outlive a release. The value is the first output of the reference SplitMix64 for seed 0.
    @Test
    void theHashIsSplitMix64() {
        assertThat(Hashing.hash(0, 0)).isEqualTo(0xe220a8397b1dcdafL);
    }

    @Test
    void zipfianKeysHaveTheirTheoreticalFrequencies() {
        SplittableRandom random = new SplittableRandom(1);
        LongSupplier keys = Distribution.ZIPFIAN.over(10, () -> random);
        double[] shares = new double[10];
        for (int i = 0; i < 100_000; i++) {
            shares[(int) keys.getAsLong()] += 1e-5;
        }

        double sum = IntStream.rangeClosed(1, 10).mapToDouble(rank -> Math.pow(rank, -0.99)).sum();
        for (int key = 0; key < 10; key++) {
            assertThat(shares[key]).isCloseTo(Math.pow(key + 1, -0.99) / sum, within(0.005));
        }
    }

    @Test
    void sequentialKeysWrapAround() {
        assertThat(LongStream.generate(Distribution.SEQUENTIAL.over(3)).limit(5))
                .containsExactly(0L, 1L, 2L, 0L, 1L);
    }
}
