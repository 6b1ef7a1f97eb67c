package io.helenus.engine.query.select;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.helenus.engine.query.PartitionKeys;
import io.helenus.engine.query.plan.Workspace;
import io.helenus.engine.query.selector.ComputedRow;
import io.helenus.engine.replication.read.PositionRange;
import io.helenus.engine.schema.ColumnSchema;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.schema.system.VirtualKey;
import io.helenus.engine.schema.system.VirtualListing;
import io.helenus.engine.schema.system.VirtualQuery;
import io.helenus.engine.util.budget.LoopLimits;
import io.helenus.gossip.ring.TokenRange;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.RowKeys;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Executes one page of a SELECT over a virtual table. It passes the key restrictions to the table, and continues after the last key
/// of the previous page. Single-use; not thread-safe.
final class VirtualScan implements VirtualListing.Visitor {
    private final SelectPlan plan;
    private final Workspace workspace;
    private final SelectValues values;
    private final PageWriter page;
    private final TableSchema table;
    private final int[] columnOfFetched;
    private final @Nullable SortedSet<byte[]> keys;
    private final @Nullable TokenRange tokens;
    private final List<PositionRange> ranges;
    private byte[] partition = {};
    private int scanId;
    private int seen;

    VirtualScan(SelectPlan plan, Workspace workspace, SelectValues values, PageWriter page) {
        this.plan = plan;
        this.workspace = workspace;
        this.values = values;
        this.page = page;
        table = plan.table();
        columnOfFetched = new int[plan.fetched().size()];
        for (int i = 0; i < columnOfFetched.length; i++) {
            columnOfFetched[i] = table.columns().indexOf(plan.fetched().get(i));
        }
        var partitions = plan.where().partitions();
        keys = partitions.isKeys() ? sorted(partitions.keys(workspace.evaluation)) : null;
        tokens = partitions.isKeys() ? TokenRange.ALL : partitions.tokens(workspace.evaluation);
        ranges = plan.where().clustering().ranges(workspace.evaluation);
    }

    private static SortedSet<byte[]> sorted(List<byte[]> keys) {
        SortedSet<byte[]> sorted = new TreeSet<>(Arrays::compareUnsigned);
        sorted.addAll(keys);
        return sorted;
    }

    /// @param max the rows and groups that may be computed or visited on this thread
    void run(VirtualRead read, int max) {
        PagingState resumed = values.resumed();
        VirtualKey from = null;
        scanId = resumed == null ? (int) read.nowMicros() & Integer.MAX_VALUE : resumed.keyIndex();
        if (resumed != null) {
            int start = RowKeys.PARTITION_KEY_OFFSET;
            partition = Arrays.copyOfRange(resumed.lastKey(), start, resumed.partitionLength());
            from = new VirtualKey(partition, resumed.position(plan.reversed()));
            page.startPartition(resumed.leftInPartition());
        }
        VirtualQuery query = new VirtualQuery(names(), plan.reversed(), read.viewer());
        var key = new PausedScans.Key(scanId, table.id(), query.names(), query.reversed());
        PausedScans.Scan paused =
                resumed == null ? null : read.paused().take(key, read.nowMicros());
        // A permission may have been revoked, or another client may present the paging state.
        if (paused != null && !paused.listing().isFor(read.viewer())) {
            paused = null;
        }
        PausedScans.Scan scan =
                paused != null
                        ? paused
                        : new PausedScans.Scan(
                                new VirtualListing(read.table(), query), read.nowMicros());
        boolean continues = paused != null; // also if this attempt restarts on another thread
        try {
            boolean hasEnded = scan.listing().walk(from, max, this);
            continues = !hasEnded && scan.listing().work() > LoopLimits.ROWS;
        } finally {
            if (continues) {
                read.paused().put(key, scan);
            }
        }
    }

    /// See [VirtualQuery#names].
    private Map<String, Set<String>> names() {
        Map<String, Set<String>> names = new HashMap<>();
        int parts = table.partitionKey().size();
        for (int i = 0; keys != null && i < parts; i++) {
            Set<String> texts = new HashSet<>();
            for (byte[] key : keys) {
                int at = PartitionKeys.valueOffset(key, 0, i, parts);
                texts.add(
                        new String(
                                key,
                                at,
                                PartitionKeys.valueLength(key, at, key.length, parts),
                                UTF_8));
            }
            names.put(table.partitionKey().get(i).name(), texts);
        }
        // A range has one value of a column if both its bounds begin with that component.
        int[] offsets = new int[ranges.size()];
        for (ColumnSchema column : table.clustering()) {
            Set<String> texts = new HashSet<>();
            for (int i = 0; i < offsets.length; i++) {
                byte[] start = ranges.get(i).start();
                int common = Arrays.mismatch(start, ranges.get(i).end());
                ByteWriter value = new ByteWriter(32);
                if (offsets[i] >= common) {
                    return names;
                }
                offsets[i] = column.type().decodeKey(start, offsets[i], column.descending(), value);
                if (offsets[i] > common) {
                    return names;
                }
                texts.add(new String(value.array(), 0, value.length(), UTF_8));
            }
            names.put(column.name(), texts);
        }
        return names;
    }

    @Override
    public boolean selects(VirtualKey key) {
        if (keys != null
                ? !keys.contains(key.partition())
                : tokens == null || !tokens.contains(key.token())) {
            return false;
        }
        // A sorted page must number the same rows each time.
        boolean isDone = plan.distinct() || !plan.sorted() && page.isPartitionDone();
        if (isDone && Arrays.equals(key.partition(), partition)) {
            return false;
        }
        byte[] prefix = key.position();
        int found = PositionRange.search(ranges, prefix, 0, prefix.length);
        int next = -found - 1;
        return found >= 0 || next < ranges.size() && startsWith(ranges.get(next).start(), prefix);
    }

    private static boolean startsWith(byte[] position, byte[] prefix) {
        return RowKeys.startsWith(position, 0, position.length, prefix, 0, prefix.length);
    }

    @Override
    public boolean row(VirtualKey key, byte[] @Nullable [] rowValues) {
        if (!Arrays.equals(key.partition(), partition)) {
            partition = key.partition();
            page.endPartition();
            page.startPartition(values.perPartitionLimit());
        }
        int mark = workspace.evaluation.arena().length();
        Row row = new Row(rowValues);
        if (values.accepts(plan, row)) {
            ByteWriter rowKey = new ByteWriter();
            RowKeys.writePartition(rowKey, key.token(), partition, 0, partition.length);
            rowKey.writeBytes(key.position());
            // A sorted page breaks ties by the key index, and reads all rows again for the next.
            page.take(row, rowKey.array(), 0, rowKey.length(), plan.sorted() ? ++seen : scanId);
        }
        workspace.evaluation.arena().setLength(mark);
        return !page.isDone();
    }

    private final class Row extends ComputedRow {
        private final byte[] @Nullable [] rowValues;

        Row(byte[] @Nullable [] rowValues) {
            super(workspace.evaluation);
            this.rowValues = rowValues;
        }

        @Override
        public byte @Nullable [] value(int index) {
            return rowValues[columnOfFetched[index]];
        }
    }
}
