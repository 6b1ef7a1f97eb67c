package io.helenus.tools.command.migrate;

import io.helenus.tools.lib.cli.CommandFailure;
import io.helenus.tools.lib.client.Retries;
import io.helenus.tools.lib.scan.Parallel;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/// Detects that one cluster's table was truncated during the run. Not all servers report a `TRUNCATE`, so it samples the
/// first partitions that the run scans, and looks them up on both clusters at the end. Any thread.
final class TruncationGuard {
    private static final int SAMPLE_ROWS = 32;

    /// One lookup may see half of a dual write, or a replica that lags.
    private static final int LOOKUPS = 3;

    /// A row that is about to expire may have expired on the other cluster.
    private static final int EXPIRY_SECONDS = 60;

    private final Retries retries;
    private final List<RowImage> sample = new CopyOnWriteArrayList<>();

    TruncationGuard(Retries retries) {
        this.retries = retries;
    }

    /// Receives each scanned row of the source.
    void offer(RowImage row) {
        if (sample.size() < SAMPLE_ROWS
                && sample.stream().noneMatch(each -> each.token().equals(row.token()))) {
            List<ByteBuffer> key = // copied, to release the page
                    row.key().stream().map(part -> ByteBuffer.wrap(Values.bytes(part))).toList();
            sample.add(new RowImage(row.isStatic(), row.token(), key, List.of(), 0));
        }
    }

    /// @param copier copies a row's partition again; null in a verification, for which any lost row is a difference
    /// @throws CommandFailure if either cluster has lost rows
    void check(TableReader source, TableReader target, Parallel.@Nullable Task<RowImage> copier)
            throws InterruptedException {
        List<RowImage> rows = List.copyOf(sample);
        List<RowImage> missingOnTarget = new CopyOnWriteArrayList<>();
        AtomicInteger missingOnSource = new AtomicInteger();
        Parallel.forEach(
                rows,
                TableCopier.REQUESTS_PER_RANGE,
                row -> {
                    if (isMissing(row, target, source)) {
                        missingOnTarget.add(row);
                    } else if (isMissing(row, source, target)) {
                        missingOnSource.incrementAndGet();
                    }
                });
        // Applications may delete some rows of the source during a copy.
        if (missingOnSource.get() > (copier == null ? 0 : rows.size() / 2)) {
            throw lost("source", "truncate the target's table and copy it again");
        }
        for (RowImage row : missingOnTarget) {
            if (copier != null) {
                copier.run(row); // a deleted row stays hidden by its tombstone
            }
            if (copier == null || exists(row, target)) {
                throw lost("target", "copy the table again");
            }
        }
    }

    private boolean isMissing(RowImage row, TableReader side, TableReader other)
            throws InterruptedException {
        for (int i = 0; i < LOOKUPS; i++) {
            if (exists(row, side) || !retries.run(_ -> isLasting(other.lookup(row)))) {
                return false;
            }
        }
        return true;
    }

    private boolean exists(RowImage row, TableReader side) throws InterruptedException {
        return retries.run(_ -> side.lookup(row) != null);
    }

    private static boolean isLasting(@Nullable RowImage row) {
        return row != null
                && (row.cells().isEmpty()
                        || row.cells().stream()
                                .anyMatch(cell -> cell.ttl() == 0 || cell.ttl() > EXPIRY_SECONDS));
    }

    private static CommandFailure lost(String side, String advice) {
        return new CommandFailure(
                "the %s lost rows during the run, as after a TRUNCATE; %s".formatted(side, advice));
    }
}
