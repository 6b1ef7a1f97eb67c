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

    /// Of the outputs for a wide span, one in so many is for a single window.
    private static final int SINGLES_SHARE = 8;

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

    /// Uses a number of outputs so that the fewest passes remain: one for each window if they suffice, and otherwise most of
    /// them as shared ones. Two passes then split nearly the square of that number.
    public static WindowSplit ofFewestPasses(
            TimeWindows windows, int outputs, long minTimestamp, long maxTimestamp) {
        long first = windows.of(minTimestamp);
        long last = windows.of(maxTimestamp);
        int singles = outputs / SINGLES_SHARE;
        return Long.compareUnsigned(last - first, outputs) < 0
                ? of(windows, outputs, minTimestamp, maxTimestamp)
                : new WindowSplit(windows, singles, first, last, outputs - singles);
    }

    /// The most passes that [#ofFewestPasses] needs for a complete split.
    public static int passes(
            TimeWindows windows, int outputs, long minTimestamp, long maxTimestamp) {
        int passes = 1;
        long distance = windows.of(maxTimestamp) - windows.of(minTimestamp);
        for (; Long.compareUnsigned(distance, outputs) >= 0; passes++) {
            distance = Long.divideUnsigned(distance, outputs - outputs / SINGLES_SHARE);
        }
        return passes;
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
