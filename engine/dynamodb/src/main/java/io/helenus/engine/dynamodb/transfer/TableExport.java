package io.helenus.engine.dynamodb.transfer;

import io.helenus.engine.backup.archive.read.NotRestorableException;
import io.helenus.engine.backup.objectstore.SharedStore;
import io.helenus.engine.backup.restore.ArchivedRows;
import io.helenus.engine.dynamodb.api.Input;
import io.helenus.engine.dynamodb.item.ItemCursor;
import io.helenus.engine.dynamodb.table.ItemTable;
import io.helenus.engine.dynamodb.transfer.format.ItemWriter;
import io.helenus.engine.schema.TableRestore;
import io.helenus.engine.storage.read.TokenSplits;
import io.helenus.engine.types.item.Item;
import io.helenus.gossip.ring.RangeSet;
import java.io.IOException;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// One attempt at an export. Blocks.
final class TableExport {
    private static final Logger LOG = LoggerFactory.getLogger(TableExport.class);

    /// Bounds the scratch space: a token range has about this many bytes of the archive.
    private static final long RANGE_BYTES = 2L << 30;

    private final JobRun run;
    private final Job job;
    private final ExportRequest request;
    private final ItemWriter format;

    TableExport(JobRun run, Job job) {
        this.run = run;
        this.job = job;
        request = ExportRequest.read(new Input(job.request()));
        format = ItemWriter.of(request.format());
    }

    void run() throws IOException, NotRestorableException {
        Locations.Resolved target = request.resolve(run.node, job.role());
        try (SharedStore store = run.node.stores().open(target.store());
                ExportFiles files = new ExportFiles(run, job, request, target, store)) {
            files.begin();
            try (ArchivedRows after = open(job.sources().getLast(), "after");
                    ArchivedRows before =
                            request.from() == null
                                    ? null
                                    : open(job.sources().getFirst(), "before")) {
                ItemTable table =
                        Objects.requireNonNull(ItemTable.offline(after.keyspace(), after.table()));
                RangeSet wanted = before == null ? RangeSet.ALL : after.changedSince(before);
                for (RangeSet part :
                        ranges(after.bytes() + (before == null ? 0 : before.bytes()))) {
                    RangeSet range = part.intersect(wanted);
                    if (range.isEmpty()) {
                        continue;
                    }
                    try (var now = items(after, range, table, job.sources().getLast());
                            var earlier =
                                    before == null
                                            ? null
                                            : items(
                                                    before,
                                                    range,
                                                    table,
                                                    job.sources().getFirst())) {
                        if (earlier == null) {
                            writeItems(now, files);
                        } else {
                            writeChanges(earlier, now, table, files);
                        }
                    }
                }
            }
            run.checkpoint(files.finish(), null);
        }
    }

    private ArchivedRows open(TableRestore.Source source, String name)
            throws IOException, NotRestorableException {
        return new ArchivedRows(
                run.node.restores(),
                source,
                job.start(),
                job.id() + "-" + name,
                run.waiter,
                warning -> LOG.warn("Export {}: {}", job.id(), warning));
    }

    private static ArchivedItems items(
            ArchivedRows rows, RangeSet range, ItemTable table, TableRestore.Source source)
            throws IOException {
        return new ArchivedItems(rows.read(range), table, source.moment());
    }

    /// Divides the ring into equal parts.
    static List<RangeSet> ranges(long bytes) {
        long count = bytes / RANGE_BYTES + 1;
        SortedSet<Long> starts = new TreeSet<>();
        for (long i = 0; i < count; i++) {
            starts.add(Long.MIN_VALUE + i * Long.divideUnsigned(-1, count));
        }
        return TokenSplits.between(starts).stream().map(RangeSet::of).toList();
    }

    private void writeItems(ArchivedItems rows, ExportFiles files) throws IOException {
        for (; rows.hasRow(); rows.advance()) {
            byte[] json = rows.json();
            if (json != null) {
                int size = ItemCursor.size(job.table(), json);
                files.add(format.item(json), size);
            }
        }
    }

    /// An item that was added and deleted within the period has no record, as in DynamoDB.
    private void writeChanges(
            ArchivedItems before, ArchivedItems after, ItemTable table, ExportFiles files)
            throws IOException {
        // For deletions without a row tombstone: by TRUNCATE, of a whole partition, or already
        // purged.
        long endMicros = job.exportTime().toEpochMilli() * 1000 - 1;
        while (before.hasRow() || after.hasRow()) {
            run.waiter.requireRunning();
            int order = before.compareKey(after);
            byte[] was = order <= 0 ? before.json() : null;
            byte[] is = order >= 0 ? after.json() : null;
            long micros = order >= 0 ? after.timestampOr(endMicros) : endMicros;
            if (!Arrays.equals(was, is) || (is != null && micros != before.timestampOr(0))) {
                Item oldImage = was == null ? null : ItemCursor.parse(job.table(), was);
                Item newImage = is == null ? null : ItemCursor.parse(job.table(), is);
                Item latest = Objects.requireNonNull(newImage == null ? oldImage : newImage);
                Map<String, Item> images = new LinkedHashMap<>();
                images.put("Keys", table.keyAttributes(latest));
                if (oldImage != null && request.hasOldImages()) {
                    images.put("OldImage", oldImage);
                }
                if (newImage != null) {
                    images.put("NewImage", newImage);
                }
                files.add(format.change(micros, images), latest.size());
            }
            if (order <= 0) {
                before.advance();
            }
            if (order >= 0) {
                after.advance();
            }
        }
    }
}
