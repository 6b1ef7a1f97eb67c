package io.helenus.sstable.window;

import io.helenus.sstable.file.SSTableOptions;

/// Assigns windows to a bounded number of outputs. The first windows that occur get an output each. The others share
/// outputs that divide the input's time span evenly, so the number of passes that a complete split needs is logarithmic.
///
/// @param singlesMax how many windows get an output of their own
/// @param firstWindow where the first shared output begins
/// @param lastWindow where the last shared output ends
/// @param sharedMax how many outputs the other windows share
public record WindowSplit(
        TimeWindows windows, int singlesMax, long firstWindow, long lastWindow, int sharedMax) {
    private static final int SHARED_OUTPUTS = 8;

    /// A writer that trains a dictionary buffers megabytes of samples.
    private static final int DICTIONARY_OUTPUTS_MAX = 3;

    public WindowSplit {
        if (singlesMax < 1 || sharedMax < 1) {
            throw new IllegalArgumentException(
                    "%s single and %s shared outputs".formatted(singlesMax, sharedMax));
        }
    }

    /// For an input whose timestamps are unknown: all further windows share one output.
    public static WindowSplit of(TimeWindows windows, int singlesMax) {
        return new WindowSplit(windows, singlesMax, 0, 0, 1);
    }

    /// For an input whose timestamps lie between two bounds.
    public static WindowSplit of(
            TimeWindows windows, int singlesMax, long minTimestamp, long maxTimestamp) {
        return new WindowSplit(
                windows,
                singlesMax,
                windows.of(minTimestamp),
                windows.of(maxTimestamp),
                SHARED_OUTPUTS);
    }

    /// The same with fewer outputs, if writers with these options need much memory.
    public WindowSplit limitedFor(SSTableOptions options) {
        return options.trainsDictionary()
                ? new WindowSplit(
                        windows,
                        Math.min(singlesMax, DICTIONARY_OUTPUTS_MAX),
                        firstWindow,
                        lastWindow,
                        Math.min(sharedMax, DICTIONARY_OUTPUTS_MAX))
                : this;
    }

    public int outputsMax() {
        return singlesMax + sharedMax;
    }

    /// The index of the shared output for a window.
    int shared(long window) {
        if (sharedMax == 1 || window <= firstWindow || lastWindow <= firstWindow) {
            return 0;
        }
        long width = Long.divideUnsigned(lastWindow - firstWindow, sharedMax) + 1;
        return (int) Long.divideUnsigned(Math.min(window, lastWindow) - firstWindow, width);
    }
}
