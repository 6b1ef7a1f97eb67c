package io.helenus.engine.query.select;

import io.helenus.engine.schema.system.VirtualListing;
import java.lang.ref.SoftReference;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Holds the listings of virtual tables between the pages of a scan, so that a node lists and sorts a table's keys once for all
/// pages. It is only a cache: without its listing, a page computes a new one and seeks to the paging position. Any thread.
public final class PausedScans {
    private static final int SCANS_MAX = 16;

    /// The greatest age of the rows on a later page.
    private static final long AGE_MICROS_MAX = 10_000_000;

    /// A client may change its bound values between pages.
    ///
    /// @param id is chosen for the first page, and passed on in the paging state
    record Key(int id, UUID table, Map<String, Set<String>> names, boolean reversed) {}

    record Scan(VirtualListing listing, long begunMicros) {}

    /// The references are soft, because a listing is as large as its table and its client may never return.
    private final SequencedMap<Key, SoftReference<Scan>> scans = new LinkedHashMap<>();

    /// Removes a scan, so that only one thread has it.
    synchronized @Nullable Scan take(Key key, long nowMicros) {
        SoftReference<Scan> held = scans.remove(key);
        Scan scan = held == null ? null : held.get();
        return scan != null && Math.abs(nowMicros - scan.begunMicros) < AGE_MICROS_MAX
                ? scan
                : null;
    }

    synchronized void put(Key key, Scan scan) {
        scans.putLast(key, new SoftReference<>(scan));
        if (scans.size() > SCANS_MAX) {
            scans.pollFirstEntry();
        }
    }
}
