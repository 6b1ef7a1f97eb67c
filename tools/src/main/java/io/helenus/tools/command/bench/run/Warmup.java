package io.helenus.tools.command.bench.run;

import java.time.Duration;

/// Decides when a warm-up ends: after its minimum, as soon as the server's JIT compiler is nearly idle.
public final class Warmup {
    private static final double JIT_SHARE_MAX = 0.03;
    private static final int QUIET_SAMPLES = 3;

    private final Duration minimum;
    private final Duration maximum;
    private int quietSamples;

    public Warmup(Duration minimum, Duration maximum) {
        this.minimum = minimum;
        this.maximum = maximum;
    }

    Duration maximum() {
        return maximum;
    }

    /// Called once a second.
    ///
    /// @param cpu what the server has used since the previous call
    boolean isOver(long elapsedNanos, ServerCpu.Reading cpu) {
        quietSamples = cpu.jitNanos() <= JIT_SHARE_MAX * cpu.totalNanos() ? quietSamples + 1 : 0;
        return elapsedNanos >= minimum.toNanos() && quietSamples >= QUIET_SAMPLES;
    }
}
