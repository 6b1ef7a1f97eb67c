package io.helenus.sstable.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.sstable.model.Plain.Entry;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;

/// Each fast path of the model against the general code that it bypasses, and a check that it is taken.
class FastPathsPropertyTest {
    private static final int TRIES = 20_000;
    private static final int SLOTS = 3;
    private static final int[] COLUMNS = {0, 1, 127, 128};
    private static final byte[] KEY = new byte[12];

    private final Random random = new Random(1);

    private byte[] randomRow() {
        return Plain.encode(Plain.random(RowCursor.Kind.ROW, random), Plain.SUFFIX_BYTES);
    }

    @Test
    void liveRowReaderAgreesWithRowReader() {
        RowReader general = new RowReader();
        ReadTally tally = new ReadTally();
        LiveRowReader fast = new LiveRowReader(tally);
        int taken = 0;
        for (int i = 0; i < TRIES; i++) {
            byte[] row = randomRow();
            int[] slots = randomSlots();
            long now = random.nextInt(4);
            long purgeableBefore = random.nextInt(4);
            general.tally().start(purgeableBefore, Integer.MAX_VALUE, Long.MAX_VALUE);
            tally.start(purgeableBefore, Integer.MAX_VALUE, Long.MAX_VALUE);
            boolean live =
                    general.openRow(KEY, 0, KEY.length, row, 0, row.length, slots, SLOTS, now);
            fast.open(slots, SLOTS, now);
            boolean isSimple = (row[0] & (Cells.ROW_DELETION | Cells.ROW_SPELLING)) == 0;
            assertThat(fast.read(row, 0)).isEqualTo(live && isSimple);
            if (live && isSimple) {
                taken++;
                fast.count(KEY.length + row.length);
                assertThat(tally.tombstones()).isEqualTo(general.tally().tombstones());
                assertThat(tally.bytes()).isEqualTo(general.tally().bytes());
                assertSameValues(fast, general);
            }
        }
        assertThat(taken).isGreaterThan(TRIES / 10);
    }

    private int[] randomSlots() {
        int[] slots = new int[129];
        Arrays.fill(slots, RowReader.UNWANTED);
        int next = 0;
        for (int column : COLUMNS) {
            if (next < SLOTS && random.nextBoolean()) {
                slots[column] = next++;
            } else if (random.nextBoolean()) {
                slots[column] = RowReader.DROPPED;
            }
        }
        return slots;
    }

    private static void assertSameValues(LiveRowReader fast, RowReader general) {
        for (int slot = 0; slot < SLOTS; slot++) {
            assertThat(fast.valueLength(slot)).isEqualTo(general.cellLength(slot));
            if (general.cellLength(slot) >= 0) {
                assertThat(fast.valueOffset(slot)).isEqualTo(general.cellOffset(slot));
            }
        }
    }

    @Test
    void supersedingRowIsTheMergedRow() {
        RowReconciler reconciler = new RowReconciler();
        int taken = 0;
        for (int i = 0; i < TRIES; i++) {
            byte[] a = randomRow();
            byte[] b = randomRow();
            int order = reconciler.superseding(a, 0, a.length, b, 0, b.length);
            if (order != 0) {
                taken++;
                ByteWriter merged = new ByteWriter();
                reconciler.merge(a, 0, a.length, b, 0, b.length, merged);
                byte[] newer = order > 0 ? a : b;
                Entry expected = Plain.decode(merged.array(), 0, merged.length());
                assertThat(Plain.decode(newer, 0, newer.length)).isEqualTo(expected);
            }
        }
        assertThat(taken).isGreaterThan(100);
    }

    @Test
    void writeFewCopiesEveryLength() {
        byte[] from = new byte[40];
        random.nextBytes(from);
        for (int count = 0; count <= from.length; count++) {
            int offset = from.length - count;
            assertThat(new ByteWriter(1).writeByte(7).writeFew(from, offset, count).toArray())
                    .isEqualTo(
                            new ByteWriter()
                                    .writeByte(7)
                                    .writeBytes(from, offset, count)
                                    .toArray());
        }
    }
}
