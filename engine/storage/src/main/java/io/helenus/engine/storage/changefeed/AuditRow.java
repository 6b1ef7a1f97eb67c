package io.helenus.engine.storage.changefeed;

import io.helenus.sstable.model.ByteWriter;
import java.util.UUID;

/// A log row of version 6 (layout: see the package), which states a fact about a change of its stream. Only its key has meaning.
///
/// @param subject the replica or the audience that the fact concerns
public record AuditRow(ChangeId change, long subject) {
    private static final byte VERSION = 6;

    /// The change has reached a replica after a consumer may have read past its time there.
    public static AuditRow late(ChangeId change, UUID replica) {
        return new AuditRow(
                change, replica.getMostSignificantBits() ^ replica.getLeastSignificantBits());
    }

    /// The change has been logged again for an audience, or needs no delivery.
    public static AuditRow delivered(ChangeId change, long audience) {
        return new AuditRow(change, audience);
    }

    public ChangeId id() {
        return new ChangeId(-change.time(), change.origin() ^ subject, change.index());
    }

    /// It expires with its change.
    public byte[] entry(int ttlSeconds) {
        return BookkeepingCell.entry(
                change.time(), ttlSeconds, new ByteWriter().writeByte(VERSION));
    }
}
