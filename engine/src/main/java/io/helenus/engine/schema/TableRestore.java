package io.helenus.engine.schema;

import io.helenus.engine.types.Names;
import java.time.Instant;
import java.util.UUID;

/// The state of the `RESTORE TABLE` that created a table. It is part of the table's definition, so every node knows
/// whether the table is complete, also after a restart.
///
/// @param coordinator host id of the node that writes the rows
/// @param message why the restore failed, or warnings about its result; empty if there are none
public record TableRestore(
        Source source,
        Instant startedAt,
        UUID coordinator,
        Status status,
        Checkpoint checkpoint,
        String message) {
    /// The metadata log stores the ordinal, so add constants only at the end.
    public enum Status {
        RUNNING,
        COMPLETED,
        FAILED
    }

    /// The archived table, and the moment to which it is restored.
    public record Source(String keyspace, String table, UUID id, Instant moment) {
        /// `keyspace.table`, as CQL spells it.
        public String name() {
            return Names.maybeQuote(keyspace) + "." + Names.maybeQuote(table);
        }
    }

    /// The leading parts of the archive whose rows are durable on the replicas.
    ///
    /// @param fingerprint a hash of those parts' names
    /// @param totalBytes the size of all parts
    public record Checkpoint(int parts, UUID fingerprint, long bytes, long totalBytes) {}

    public TableRestore withCoordinator(UUID hostId) {
        return new TableRestore(source, startedAt, hostId, status, checkpoint, message);
    }

    public TableRestore with(Status newStatus, Checkpoint newCheckpoint, String newMessage) {
        return new TableRestore(
                source, startedAt, coordinator, newStatus, newCheckpoint, newMessage);
    }

    void write(SchemaOutput out) {
        out.string(source.keyspace).string(source.table).uuid(source.id);
        out.i64(source.moment.toEpochMilli()).i64(startedAt.toEpochMilli());
        out.uuid(coordinator).u8(status.ordinal());
        out.i32(checkpoint.parts).uuid(checkpoint.fingerprint);
        out.i64(checkpoint.bytes).i64(checkpoint.totalBytes).string(message);
    }

    static TableRestore read(SchemaInput in) {
        return new TableRestore(
                new Source(in.string(), in.string(), in.uuid(), Instant.ofEpochMilli(in.i64())),
                Instant.ofEpochMilli(in.i64()),
                in.uuid(),
                status(in.u8()),
                new Checkpoint(in.i32(), in.uuid(), in.i64(), in.i64()),
                in.string());
    }

    private static Status status(int ordinal) {
        if (ordinal >= Status.values().length) {
            throw new InvalidSchemaBytesException("restore with status " + ordinal);
        }
        return Status.values()[ordinal];
    }
}
