package io.helenus.sstable.file;

import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.sstable.file.Items.Item;
import io.helenus.sstable.file.Items.Range;
import io.helenus.sstable.model.MergeCursor;
import io.helenus.sstable.model.RowCursor;
import io.helenus.sstable.model.RowCursor.Kind;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/// Merges of cursors that read large values only when they are emitted.
final class DeferredValuesTest {
    private final List<Long> largeReads = new ArrayList<>();

    private static RowCursor merge(
            List<SSTableReader> files,
            Supplier<SSTableCursor> cursors,
            Range range,
            boolean reverse,
            ReadMode mode) {
        RowCursor[] sources =
                files.stream()
                        .map(file -> Items.open(cursors.get(), file, range, reverse, mode))
                        .toArray(RowCursor[]::new);
        return new MergeCursor().open(sources, sources.length, reverse);
    }

    private Supplier<SSTableCursor> deferring() {
        DeferredValues shared = new DeferredValues(largeReads::add);
        shared.shareAmong(1_000);
        ReadBuffer buffer = new ReadBuffer();
        return () -> new SSTableCursor(buffer).deferValues(shared);
    }

    private static Item enlarged(Item item, Random random) {
        if (item.kind() != Kind.ROW || random.nextInt(3) > 0) {
            return item;
        }
        String text =
                Long.toHexString(random.nextLong()).repeat(random.nextInt(5) == 0 ? 10_000 : 1_200);
        Item row = Items.row(item.key().array(), "", random.nextInt(9), text);
        return new Item(Kind.ROW, item.key(), row.value(), item.before(), item.after());
    }

    @Property(tries = 40, seed = "1")
    void deferringChangesNoResult(@ForAll long seed) throws IOException {
        Random random = new Random(seed);
        List<Item> items = Items.random(random, 4, 12);
        List<SSTableReader> files = new ArrayList<>();
        for (int file = 0; file < 3; file++) {
            List<Item> some =
                    items.stream()
                            .filter(item ->
                                    item.kind() == Kind.BOUNDARY
                                            || item.equals(items.getFirst())
                                            || random.nextBoolean())
                            .map(item -> enlarged(item, random))
                            .toList();
            SSTableOptions options = Items.randomOptions(random);
            files.add(
                    Items.writeAndOpen(
                            some, file == 0 ? options.withBlockBytes(64 << 10) : options));
        }
        for (int walk = 0; walk < 6; walk++) {
            Range range = random.nextBoolean() ? Range.ALL : Items.randomRange(random, items);
            boolean reverse = random.nextBoolean();
            ReadMode mode = random.nextBoolean() ? ReadMode.SCAN : ReadMode.FILL;
            try (RowCursor actual = merge(files, deferring(), range, reverse, mode);
                    RowCursor expected = merge(files, SSTableCursor::new, range, reverse, mode)) {
                while (actual.next() != Kind.END) {
                    assertThat(expected.next()).isEqualTo(actual.kind());
                    assertThat(Items.current(actual)).isEqualTo(Items.current(expected));
                    if (random.nextInt(8) == 0) {
                        byte[] key = Items.randomBound(random, items).array();
                        actual.skipTo(key, 0, key.length);
                        expected.skipTo(key, 0, key.length);
                    }
                }
                assertThat(expected.next()).isEqualTo(Kind.END);
            }
        }
    }

    @Example
    void aLaterPageReadsOnlyTheValueThatItReturns() throws IOException {
        List<Item> rows = new ArrayList<>();
        List<SSTableReader> files = new ArrayList<>();
        for (int file = 0; file < 10; file++) {
            rows.add(
                    Items.row(
                            Items.partition(1, "k"),
                            "4" + file,
                            1,
                            Integer.toString(file).repeat(200_000)));
            files.add(Items.writeAndOpen(List.of(rows.getLast()), SSTableOptions.defaults()));
        }
        for (Item row : rows) {
            largeReads.clear();
            try (RowCursor page =
                    merge(
                            files,
                            deferring(),
                            new Range(row.key(), row.key(), false),
                            false,
                            ReadMode.SCAN)) {
                assertThat(page.next()).isEqualTo(Kind.ROW);
                assertThat(Items.current(page)).isEqualTo(row);
            }
            assertThat(largeReads).hasSize(row.equals(rows.getFirst()) ? files.size() : 1);
        }
    }
}
