package io.helenus.tools.lib.feed;

import com.datastax.oss.driver.api.core.servererrors.QueryValidationException;
import io.helenus.tools.lib.feed.FeedClient.Page;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Compares delivered events with the table, and produces a correction for each row that a copy would have wrong (see the package).
final class Verifier {
    private static final int CONCURRENT_READS = 32;

    // A step ends when it holds this much.
    private static final int STEP_ROWS = 2_000;
    private static final long STEP_BYTES = 8 << 20;

    private final FeedClient client;
    private final Overwrites overwrites;
    private final Deque<RowLookup> pending = new ArrayDeque<>();
    private String lastPosition = "";
    private boolean hasWarned;

    Verifier(FeedClient client) {
        this.client = client;
        overwrites = new Overwrites(client);
    }

    void add(ChangeEvent event) {
        if (!event.isLoad()) {
            overwrites.add(event);
            pending.add(new RowLookup(event, null));
            lastPosition = event.last().position();
        }
    }

    boolean isIdle() {
        return pending.isEmpty();
    }

    /// Verifies a bounded part of the pending events.
    void step(FeedCursor.Sink sink) throws InterruptedException {
        List<Mismatch> mismatches = findMismatches();
        if (!mismatches.isEmpty()) {
            // After the reads, so that the feed has the later writes that they saw.
            overwrites.lookAhead();
            mismatches.removeIf(this::isOverwritten);
        }
        if (mismatches.stream().anyMatch(each -> !each.correction().isSnapshot())) {
            client.refreshTable(); // a row also seems absent if its key has just been masked
        }
        if (canLookUp()) {
            Map<List<ByteBuffer>, ChangeEvent> corrections = new LinkedHashMap<>();
            mismatches.forEach(
                    each -> corrections.put(each.correction().keyBytes(), each.correction()));
            corrections.values().forEach(sink::event);
        }
        if (isIdle()) {
            overwrites.discardUpTo(lastPosition);
        }
    }

    private List<Mismatch> findMismatches() throws InterruptedException {
        List<Mismatch> mismatches = new ArrayList<>();
        long bytes = 0;
        while (!isIdle() && mismatches.size() < STEP_ROWS && bytes < STEP_BYTES) {
            List<RowLookup> lookups = nextLookups();
            List<Page> pages = read(lookups);
            for (int i = 0; i < pages.size(); i++) {
                ChangeEvent event = lookups.get(i).event();
                Page page = pages.get(i);
                if (page.next() != null && (page.rows().isEmpty() || !event.isUpsert())) {
                    pending.add(new RowLookup(event, page.next()));
                    if (page.rows().isEmpty()) {
                        continue; // the row may be on the next page
                    }
                }
                for (Mismatch mismatch : Mismatch.find(client.table(), event, page.rows())) {
                    if (!isOverwritten(mismatch)) {
                        mismatches.add(mismatch);
                        bytes += mismatch.correction().row().bytes();
                    }
                }
            }
        }
        return mismatches;
    }

    private List<RowLookup> nextLookups() {
        List<RowLookup> lookups = new ArrayList<>();
        while (!isIdle() && lookups.size() < CONCURRENT_READS) {
            RowLookup lookup = pending.remove();
            if (canLookUp() && lookup.isExpressible() && !isOverwritten(lookup.event())) {
                lookups.add(lookup);
            }
        }
        return lookups;
    }

    /// @return no pages if a key column was renamed or masked; the lookups are then pending again
    private List<Page> read(List<RowLookup> lookups) throws InterruptedException {
        FeedTable known = client.table();
        try {
            return client.lookUp(lookups);
        } catch (QueryValidationException e) {
            client.refreshTable();
            if (client.table().equals(known)) {
                throw e;
            }
            lookups.forEach(lookup -> pending.add(new RowLookup(lookup.event(), null)));
            return List.of();
        }
    }

    private boolean isOverwritten(ChangeEvent event) {
        String position = event.last().position();
        return event.isUpsert()
                ? overwrites.covers(event.keyBytes(), event.writtenColumns(), position)
                : overwrites.isDeleted(event.keyBytes(), position);
    }

    private boolean isOverwritten(Mismatch mismatch) {
        return overwrites.covers(
                mismatch.correction().keyBytes(), mismatch.columns(), mismatch.position());
    }

    private boolean canLookUp() {
        FeedTable table = client.table();
        if (table.hasMaskedKey() && !hasWarned) {
            hasWarned = true;
            client.warn(
                    "Changes of %s are not verified, because a primary key column is masked"
                            .formatted(table.name()));
        }
        return !table.hasMaskedKey();
    }
}
