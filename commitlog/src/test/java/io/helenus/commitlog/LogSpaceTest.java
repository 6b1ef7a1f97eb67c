package io.helenus.commitlog;

import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.commitlog.files.LogSpace;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class LogSpaceTest {
    @Test
    void aWatchedVolumeIsNearlyFullUntilSpaceIsFreed() {
        LogSpace space = new LogSpace(1 << 20, 8 << 20, () -> {});
        space.checkFreeSpace();
        assertThat(space.isNearlyFull()).isFalse();

        AtomicLong free = new AtomicLong(100 << 20);
        space.watch(free::get);
        assertThat(space.isNearlyFull()).isTrue();

        free.set(2L << 30);
        space.checkFreeSpace();
        assertThat(space.isNearlyFull()).isFalse();
    }
}
