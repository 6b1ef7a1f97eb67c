package io.helenus.engine.compaction;

import io.helenus.engine.storage.TableStore;
import io.helenus.gossip.ring.TokenRange;
import java.util.List;

/// The token ranges of a table that this node replicates.
@FunctionalInterface
public interface OwnedTokens {

    /// Ascending, and none wraps or overlaps another.
    List<TokenRange> of(TableStore table);

    /// The ranges that an operator's cleanup keeps: the owned ones, and the others that may have too few copies elsewhere.
    default List<TokenRange> keptByCleanup(TableStore table) {
        return of(table);
    }

    /// The first token of each of the ring's ranges that this node replicates, ascending. Ownership mostly changes at these.
    default List<Long> rangeStarts(TableStore table) {
        return List.of();
    }

    /// The owned ranges that the topology changes in progress will take away, divided wherever a step of them may end. Ascending,
    /// and none wraps.
    default List<TokenRange> departing(TableStore table) {
        return List.of();
    }
}
