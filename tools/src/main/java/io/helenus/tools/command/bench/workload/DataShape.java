package io.helenus.tools.command.bench.workload;

import java.util.function.LongSupplier;

/// The data of the standard workloads.
///
/// @param firstRow the smallest key of the key-value and counter tables
/// @param rows the number of their keys
/// @param partitions of the time series
/// @param readPercent of the mixed workload
/// @param transactionSize the partitions of one transaction
/// @param checks whether responses are compared with what was written
public record DataShape(
        long firstRow,
        long rows,
        int valueBytes,
        int partitions,
        Distribution distribution,
        int readPercent,
        int transactionSize,
        boolean checks) {

    LongSupplier keys() {
        LongSupplier offsets = distribution.over(rows);
        return () -> firstRow + offsets.getAsLong();
    }
}
