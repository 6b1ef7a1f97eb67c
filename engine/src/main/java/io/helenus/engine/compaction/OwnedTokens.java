package io.helenus.engine.compaction;

import io.helenus.engine.storage.TableStore;
import io.helenus.engine.storage.UnloggedChanges;
import java.util.List;

/// The token ranges of a table that this node replicates.
@FunctionalInterface
public interface OwnedTokens {
    /// Tokens after the start, up to and with the end.
    ///
    /// @param start before `end`; [Long#MIN_VALUE] for the beginning of the ring
    record Range(long start, long end) {
        public static final Range ALL = new Range(Long.MIN_VALUE, Long.MAX_VALUE);

        public Range {
            if (start >= end) {
                throw new IllegalArgumentException("range (%s, %s]".formatted(start, end));
            }
        }
    }

    /// Ascending, none overlapping another one.
    List<Range> of(TableStore table);

    /// The same ranges, as the storage engine names them.
    default List<UnloggedChanges.Tokens> tokensOf(TableStore table) {
        return of(table).stream()
                .map(range -> new UnloggedChanges.Tokens(range.start(), range.end()))
                .toList();
    }
}
