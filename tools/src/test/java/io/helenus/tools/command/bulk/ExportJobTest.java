package io.helenus.tools.command.bulk;

import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.tools.lib.scan.Partitioner;
import org.junit.jupiter.api.Test;

class ExportJobTest {
    @Test
    void rangesEndWhereReleasedPartFilesAndMigrationCheckpointsDo() {
        assertThat(ExportJob.bound(0)).isEqualTo(Long.MIN_VALUE);
        assertThat(ExportJob.bound(64)).isEqualTo(Long.MAX_VALUE);
        for (int i = 1; i < 64; i++) {
            long multiple = (i - 32L) << 58;
            assertThat(ExportJob.bound(i)).isEqualTo(multiple);
            assertThat(Partitioner.MURMUR3.boundary(i)).isEqualTo(multiple - 1);
        }
    }
}
