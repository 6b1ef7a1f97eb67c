package io.helenus.test.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The checkers of benchmarks must notice any wrong byte, or what they pass means nothing.
@Tag("ci")
final class BenchValuesTest {
    private static ByteBuffer withChangedByte(ByteBuffer value, int at) {
        ByteBuffer changed = ByteBuffer.allocate(value.remaining()).put(value.duplicate()).flip();
        return changed.put(at, (byte) (changed.get(at) ^ 1));
    }

    @Test
    void everyByteOfARowCountsInItsChecksum() {
        ByteBuffer value = VolumeValues.value(7);
        long sum = VolumeValues.checksum(7, value);
        assertThat(value.remaining()).isEqualTo(VolumeValues.VALUE_BYTES);
        assertThat(VolumeValues.checksum(7, VolumeValues.value(7))).isEqualTo(sum);
        assertThat(VolumeValues.checksum(8, value)).isNotEqualTo(sum);
        for (int at = 0; at < VolumeValues.VALUE_BYTES; at++) {
            assertThat(VolumeValues.checksum(7, withChangedByte(value, at)))
                    .as("byte %d", at)
                    .isNotEqualTo(sum);
        }
    }
}
