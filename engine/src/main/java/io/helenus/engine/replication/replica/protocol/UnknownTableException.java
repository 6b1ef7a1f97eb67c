package io.helenus.engine.replication.replica.protocol;

import java.util.UUID;

/// This node does not have the table: it was dropped, or its files could not be opened.
public final class UnknownTableException extends RuntimeException {
    public UnknownTableException(UUID table) {
        super("There is no table with id " + table, null, false, false);
    }
}
