package io.helenus.engine.backup.restore;

import io.helenus.engine.backup.archive.read.ArchivePart;
import io.helenus.engine.maintenance.load.RowSink;
import io.helenus.engine.maintenance.load.TokenFilter;
import io.helenus.gossip.ring.RangeSet;
import io.helenus.gossip.ring.TokenRange;
import io.helenus.sstable.model.RowCursor;
import io.helenus.sstable.model.RowKeys;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Collects the tokens at which a table may differ between two moments. A table is the merge of its parts, so a partition can
/// differ only if one of the parts that the moments do not share has it, or if it has a TTL. One thread.
final class ChangedTokens implements RowSink {
    /// Beyond this, most blocks of the table would be read anyway.
    private static final int TOKENS_MAX = 100_000;

    private final Set<Long> tokens = new HashSet<>();

    /// The parts whose partitions have to be collected. Blocks.
    static List<ArchivePart> partsBetween(
            List<ArchivePart> earlier, List<ArchivePart> later, Runnable checkRunning) {
        Map<String, ArchivePart> unmatched = new LinkedHashMap<>();
        earlier.forEach(part -> unmatched.put(part.name(), part));
        List<ArchivePart> parts = new ArrayList<>();
        for (ArchivePart part : later) {
            checkRunning.run();
            ArchivePart before = unmatched.remove(part.name());
            parts.addAll(before == null ? List.of(part) : part.changesSince(before));
        }
        parts.addAll(unmatched.values());
        return parts;
    }

    @Override
    public void rows(RowCursor cursor) {
        while (!isAll() && cursor.next() != RowCursor.Kind.END) {
            tokens.add(RowKeys.token(cursor.keyArray(), cursor.keyOffset()));
        }
    }

    @Override
    public void mutation(byte[] array, int offset, int length) {
        if (!isAll()) {
            tokens.add(TokenFilter.token(array, offset, length));
        }
    }

    boolean isAll() {
        return tokens.size() > TOKENS_MAX;
    }

    RangeSet toRanges() {
        return isAll()
                ? RangeSet.ALL
                : new RangeSet(
                        tokens.stream()
                                .map(RangeSet::position)
                                .map(token -> TokenRange.between(token, token))
                                .toList());
    }
}
