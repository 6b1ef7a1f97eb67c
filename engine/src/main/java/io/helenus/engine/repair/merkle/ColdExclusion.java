package io.helenus.engine.repair.merkle;

import io.helenus.engine.storage.ReadView;
import io.helenus.engine.storage.SSTable;
import io.helenus.engine.storage.verification.PurgeLimits;
import java.util.List;
import java.util.function.Predicate;

/// Takes the verified data of old time windows out of a scan (why that is safe: see the package).
final class ColdExclusion {
    private ColdExclusion() {}

    /// Removes SSTables from a view.
    ///
    /// @param horizon of the table's `cold_storage` option
    /// @param verified for the ranges of the session
    /// @return the timestamp up to which the scan leaves out the remaining entries too
    static long apply(ReadView view, long horizon, PurgeLimits verified) {
        Predicate<SSTable> isExcluded =
                file ->
                        file.isCold()
                                || file.file().maxTimestamp() <= horizon
                                        && verified.isVerified(file);
        List<SSTable> scanned = view.sstables().stream().filter(isExcluded.negate()).toList();
        view.restrictTo(scanned);
        boolean hasLateWrites =
                scanned.stream()
                        .anyMatch(file ->
                                file.file().minTimestamp() <= horizon
                                        && !verified.isVerified(file));
        return hasLateWrites ? Long.MIN_VALUE : horizon;
    }
}
