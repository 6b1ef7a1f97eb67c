package io.helenus.commitlog;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SegmentMemoryKindTest {
    @ParameterizedTest
    @CsvSource({
        "MAPPED, true, MAPPED",
        "MAPPED, false, MEMORY_SEGMENT",
        "MEMORY_SEGMENT, false, MEMORY_SEGMENT",
        "CHANNEL, false, CHANNEL"
    })
    void chronicleBytesIsUsedOnlyWhereNoMsyncIsNeeded(
            SegmentKind wanted, boolean fsyncCoversMappings, SegmentKind used) {
        assertThat(SegmentFactory.usable(wanted, fsyncCoversMappings)).isEqualTo(used);
    }
}
