package io.helenus.engine.coordinator;

import io.helenus.engine.schema.TableSchema;

/// A node that has to take part in a [ReplicaSync] does not.
public final class ReplicaSyncException extends Exception {
    private static final long serialVersionUID = 1;

    ReplicaSyncException(String message) {
        super(message);
    }

    /// The same, with the name of the table that it was about.
    public ReplicaSyncException in(TableSchema table) {
        return new ReplicaSyncException("%s (table %s)".formatted(getMessage(), table));
    }
}
