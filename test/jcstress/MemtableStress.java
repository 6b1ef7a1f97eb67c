package io.helenus.jcstress;

import io.helenus.engine.storage.memtable.ChunkPool;
import io.helenus.engine.storage.memtable.Memtable;
import io.helenus.engine.storage.memtable.MemtableCursor;
import io.helenus.engine.storage.memtable.MemtableReaders;
import io.helenus.engine.storage.memtable.MemtableRow;
import io.helenus.engine.storage.mutation.MutationWriter;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.RowCursor;
import io.helenus.sstable.model.RowKeys;
import io.helenus.sstable.model.RowView;
import io.helenus.sstable.model.RowWriter;
import java.util.List;
import java.util.Random;
import org.openjdk.jcstress.annotations.Actor;
import org.openjdk.jcstress.annotations.Expect;
import org.openjdk.jcstress.annotations.JCStressTest;
import org.openjdk.jcstress.annotations.Outcome;
import org.openjdk.jcstress.annotations.State;
import org.openjdk.jcstress.infra.results.J_Result;

/// Races between one writer and one reader of a memtable that frees superseded versions after every write.
public class MemtableStress {
    private static final byte[] KEY = {1};
    private static final byte[] FIRST = {0x40, 1, RowKeys.ROW_END};
    private static final byte[] SECOND = {0x40, 2, RowKeys.ROW_END};

    private final MemtableReaders readers = new MemtableReaders();
    private final Memtable memtable =
            new Memtable(readers, new ChunkPool(0), _ -> {}, new Random(1), List.of(), 1, 1);
    private final MemtableCursor cursor = new MemtableCursor(readers);

    /// The fourth partition with a deletion grows the array of deletions, and later ones the chunk tables.
    @JCStressTest
    @State
    @Outcome(id = "7", expect = Expect.ACCEPTABLE, desc = "The earlier deletion is visible")
    public static class DeletionSurvivesGrowth {
        private final MemtableStress table = new MemtableStress();

        public DeletionSurvivesGrowth() {
            table.delete(1, 3);
        }

        @Actor
        public void writer() {
            table.delete(4, 24);
        }

        @Actor
        public void reader(J_Result result) {
            byte[] key = partition(1).writeBytes(FIRST).toArray();
            MemtableRow row = new MemtableRow();
            result.r1 = 7;
            for (int i = 0; i < 24 && result.r1 == 7; i++) {
                table.memtable.readRow(key, 0, key.length, row, table.cursor);
                result.r1 = row.deletionTimestamp();
            }
        }
    }

    /// The second write reuses the blocks of the initial versions, unless the reader has pinned them.
    @JCStressTest
    @State
    @Outcome(id = "11|22|33", expect = Expect.ACCEPTABLE, desc = "Both rows of one mutation")
    public static class PinKeepsVersions {
        private final MemtableStress table = new MemtableStress();

        public PinKeepsVersions() {
            table.write(1);
        }

        @Actor
        public void writer() {
            table.write(2);
            table.write(3);
        }

        @Actor
        public void reader(J_Result result) {
            byte[] key = partition(1).toArray();
            var rows = table.cursor.open(table.memtable, key, 0, key.length, key, 0, -1, false);
            RowView row = new RowView();
            while (rows.next() != RowCursor.Kind.END) {
                row.wrap(rows.valueArray(), rows.valueOffset(), rows.valueLength());
                result.r1 = 10 * result.r1 + row.timestamp();
            }
        }
    }

    private static ByteWriter partition(long token) {
        ByteWriter key = new ByteWriter();
        RowKeys.writePartition(key, token, KEY, 0, 1);
        return key;
    }

    private void write(long timestamp) {
        ByteWriter row = new ByteWriter();
        new RowWriter().beginLiveRow(row, timestamp).end();
        MutationWriter mutation = new MutationWriter().begin(1, 1, KEY, 0, 1);
        mutation.entry(FIRST, 0, FIRST.length, row.array(), 0, row.length());
        apply(mutation.entry(SECOND, 0, SECOND.length, row.array(), 0, row.length()));
    }

    private void delete(int firstToken, int lastToken) {
        for (int token = firstToken; token <= lastToken; token++) {
            apply(new MutationWriter().begin(1, token, KEY, 0, 1).partitionDeletion(7, 1));
        }
    }

    private void apply(MutationWriter mutation) {
        ByteWriter bytes = mutation.finish();
        if (!memtable.group().enter() || !memtable.apply(bytes.array(), 0, bytes.length(), null)) {
            throw new IllegalStateException("The only writer was queued");
        }
    }
}
