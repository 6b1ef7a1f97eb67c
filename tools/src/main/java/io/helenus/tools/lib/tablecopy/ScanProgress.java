package io.helenus.tools.lib.tablecopy;

import io.helenus.tools.lib.output.ProgressReporter;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/// Counts the rows and token ranges of a scan for the progress line. Any thread.
final class ScanProgress {
    private final String title;
    private final int resumedRanges;
    private final int totalRanges;
    private final long startNanos = System.nanoTime();
    private final AtomicLong rows = new AtomicLong();
    private final AtomicInteger ranges = new AtomicInteger();

    ScanProgress(String title, int resumedRanges, int totalRanges) {
        this.title = title;
        this.resumedRanges = resumedRanges;
        this.totalRanges = totalRanges;
    }

    void addRows(long count) {
        rows.addAndGet(count);
    }

    void finishRange() {
        ranges.incrementAndGet();
    }

    long rows() {
        return rows.get();
    }

    double seconds() {
        return (System.nanoTime() - startNanos) / 1e9;
    }

    String text() {
        return String.format(
                Locale.ROOT,
                "%s %s, %,.0f rows/s%s",
                title,
                ProgressReporter.bar((long) resumedRanges + ranges.get(), totalRanges),
                rows.get() / seconds(),
                ProgressReporter.left(
                        ranges.get(), (long) totalRanges - resumedRanges, startNanos));
    }
}
