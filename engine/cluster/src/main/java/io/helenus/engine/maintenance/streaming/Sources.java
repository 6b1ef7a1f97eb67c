package io.helenus.engine.maintenance.streaming;

import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// The replicas that [SourcePlanner] has chosen for a token range. Immutable.
///
/// @param from host ids; empty if no replica of the range is left
/// @param fallback host ids of the replicas to read wherever a source has a corrupt SSTable
/// @param skipsReplicas whether the choice leaves out a replica that cannot stream, and so relies on the state of the others
/// @param obstacle why a catch-up cannot be complete yet; null if nothing holds it up
public record Sources(
        Set<UUID> from,
        Set<UUID> fallback,
        Completeness completeness,
        boolean skipsReplicas,
        @Nullable String obstacle) {

    public enum Completeness {
        /// The receiver gets all that its cause requires.
        COMPLETE,
        /// A replica that is down or corrupt may have further writes.
        PARTIAL,
        /// Every replica is corrupt, and sends what it has left.
        REMAINS
    }

    /// The share of one of the sources.
    Sources only(UUID source) {
        Completeness share =
                completeness == Completeness.REMAINS ? completeness : Completeness.PARTIAL;
        return new Sources(Set.of(source), Set.of(source), share, false, obstacle);
    }
}
