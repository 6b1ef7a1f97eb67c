package io.helenus.engine.backup.archive.read;

import io.helenus.engine.backup.archive.format.ArchiveEvent.Downtime;
import io.helenus.engine.backup.archive.format.ArchiveStore;
import io.helenus.engine.backup.archive.format.ArchiveStore.StoredChunk;
import io.helenus.engine.backup.archive.format.LogChunk;
import io.helenus.engine.backup.archive.format.TimelineId;
import io.helenus.engine.storage.encryption.MissingKeyException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// The mutations of all tables that arrived at one node in a period.
///
/// @param chunks in log order
record LogWindow(
        ArchiveStore store, TimelineId timeline, List<StoredChunk> chunks, long from, long to)
        implements TransactionLog {
    /// The window around a moment, or the end of a timeline that does not reach it.
    ///
    /// @param lookBackMillis of the node's running time
    static LogWindow around(
            ArchiveStore store,
            StoredTimeline timeline,
            long moment,
            long lookBackMillis,
            long lookAheadMillis)
            throws IOException {
        long end = Math.min(moment, timeline.end());
        long from = end - lookBackMillis;
        for (Downtime down : timeline.downtimes().reversed()) {
            if (down.since() < end && down.time() > from) {
                from -= Math.min(end, down.time()) - down.since();
            }
        }
        long logEnd = timeline.head().logEnd();
        List<StoredChunk> uploaded =
                store.chunks(timeline.id()).stream()
                        .filter(chunk -> chunk.name().from() < logEnd)
                        .toList();
        return of(
                store,
                timeline.id(),
                uploaded,
                from,
                Math.min(moment + lookAheadMillis, timeline.abandonedAfter()));
    }

    private static LogWindow of(
            ArchiveStore store, TimelineId timeline, List<StoredChunk> all, long from, long to) {
        List<StoredChunk> chunks = new ArrayList<>();
        for (int i = 0; i < all.size() && all.get(i).name().firstArrival() <= to; i++) {
            if (i + 1 == all.size() || all.get(i + 1).name().firstArrival() >= from) {
                chunks.add(all.get(i));
            }
        }
        return new LogWindow(store, timeline, chunks, from, to);
    }

    @Override
    public LogWindow within(long first, long last) {
        return of(store, timeline, chunks, Math.max(from, first), Math.min(to, last));
    }

    @Override
    public long bytes() {
        return chunks.stream().mapToLong(StoredChunk::bytes).sum();
    }

    /// Downloads the chunks, one at a time.
    @Override
    public void read(LogChunk.Visitor visitor) throws IOException {
        for (StoredChunk chunk : chunks) {
            LogChunk content;
            try {
                content = store.chunk(timeline, chunk.name());
            } catch (MissingKeyException e) {
                if (e.isTemporary()) {
                    throw e;
                }
                continue; // like an expired chunk, it is outside this timeline's windows
            }
            boolean _ =
                    content.read(
                            to,
                            entry -> {
                                if (entry.arrival() >= from) {
                                    visitor.visit(entry);
                                }
                            });
        }
    }
}
