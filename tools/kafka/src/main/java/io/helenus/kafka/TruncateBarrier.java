package io.helenus.kafka;

import io.helenus.kafka.RangeOffset.Sent;
import io.helenus.tools.lib.feed.Progress;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.storage.OffsetStorageReader;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Orders a table's one truncate record with the records of all its ranges, by their offsets (protocol: see the package). A task
/// has one for each of its tables.
final class TruncateBarrier {
    private static final Logger LOG = LoggerFactory.getLogger(TruncateBarrier.class);

    private final SourceConfig config;
    private final List<TableRange> ranges;
    private final @Nullable OffsetStorageReader committed;
    private final Map<TableRange, RangeOffset> offsets;
    private long refreshedNanos = System.nanoTime();

    /// @param ranges all of the table's, in order
    /// @param committed null if this task has all ranges, so that its producer orders their records
    TruncateBarrier(
            SourceConfig config,
            List<TableRange> ranges,
            Map<TableRange, RangeOffset> offsets,
            @Nullable OffsetStorageReader committed) {
        this.config = config;
        this.ranges = ranges;
        this.offsets = new HashMap<>(offsets);
        this.committed = committed;
    }

    /// Notes the offset with which a poll ends.
    void published(TableRange range, RangeOffset offset) {
        if (committed == null) {
            offsets.put(range, offset);
        }
    }

    /// Stops a range before a truncation. An earlier truncate record does not release it, as it may have repeated old rows since.
    RangeOffset arrive(RangeOffset offset, String truncation) {
        return offset.withBarrier(
                truncation, Math.max(offset.seen(), lastSent().number()), offset.sent());
    }

    /// @return the offset after the truncation, with a new `sent` if this range has to publish the record; null to keep waiting
    @Nullable RangeOffset tryPass(TableRange range, RangeOffset offset) {
        String truncation = Objects.requireNonNull(offset.waitsAt());
        refresh(SourceConfig.POLL_INTERVAL);
        Sent last = lastSent();
        if (last.number() > offset.seen() && last.position().equals(truncation)) {
            return offset.withBarrier(null, last.number(), offset.sent());
        }
        TableRange sender = null;
        long number = 0;
        for (TableRange each : ranges) {
            RangeOffset other = offsets.get(each);
            if (other == null || !other.hasReached(truncation)) {
                return null;
            }
            if (sender == null && truncation.equals(other.waitsAt())) {
                sender = each;
            }
            number = Math.max(number, other.seen() + 1);
        }
        return range.equals(sender)
                ? offset.withBarrier(null, number, new Sent(number, truncation))
                : null;
    }

    /// @return the offset of a new snapshot if a truncate record was published after the range had passed its position; else null
    @Nullable RangeOffset snapshotIfErased(RangeOffset offset) {
        refresh(SourceConfig.HEARTBEAT_INTERVAL);
        Sent last = lastSent();
        if (last.number() <= offset.seen() || !offset.isPast(last.position())) {
            return null;
        }
        return offset.withBarrier(null, last.number(), offset.sent())
                .with(Progress.beforeSnapshot(offset.progress().position()));
    }

    private Sent lastSent() {
        return offsets.values().stream()
                .map(RangeOffset::sent)
                .max(Comparator.comparingLong(Sent::number))
                .orElse(Sent.NONE);
    }

    /// @param interval the setting that limits the age of the offsets
    private void refresh(String interval) {
        if (committed != null && System.nanoTime() - refreshedNanos >= config.nanos(interval)) {
            try {
                offsets.putAll(TableRange.readOffsets(ranges, committed));
            } catch (ConnectException e) {
                LOG.warn("Cannot read the offsets of {}; retrying", ranges.get(0).tableName(), e);
            }
            refreshedNanos = System.nanoTime();
        }
    }
}
