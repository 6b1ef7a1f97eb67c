package io.helenus.engine.replication.transaction;

import java.util.UUID;

/// The partition that stores a transaction's outcome for one of its tables: the last one of that table in lock order.
///
/// @param incarnation of the table when the transaction began
public record TableHome(PartitionAddress address, long incarnation) {
    UUID table() {
        return address.key().table();
    }
}
