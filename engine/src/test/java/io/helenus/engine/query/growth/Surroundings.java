package io.helenus.engine.query.growth;

import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// What lies around the target rows of a [GrowthTable]. It is in SSTables, unless the name says otherwise.
enum Surroundings {
    PARTITIONS,
    ROWS,
    MEMTABLE_ROWS,
    ROW_TOMBSTONES,
    EXPIRED_ROWS,
    RANGE_TOMBSTONES,
    RANGE_DELETED_ROWS,
    PARTITION_DELETED_ROWS,
    MEMTABLE_DELETED_ROWS,
    MEMTABLE_VERSIONS,
    SSTABLE_VERSIONS,
    ELEMENTS,
    MEMTABLE_OVERWRITTEN_ELEMENTS,
    UNSELECTED_BYTES,
    MEMTABLE_UNSELECTED_BYTES,
    INDEX_MATCHES,
    MEMTABLE_INDEX_MATCHES,
    SSTABLES,
    TIME_WINDOWS;

    private static final int ITEMS = 100;
    private static final int FILES = 2;
    private static final int VERSIONS = 10;
    private static final int BYTES = 20_000;
    private static final int WINDOW_ROWS = 10;
    private static final int WINDOW_SECONDS = 60;

    /// Tables without collections have a read path of their own.
    boolean hasCollections() {
        return name().endsWith("ELEMENTS");
    }

    /// Writes the surroundings and the target rows.
    void fill(GrowthTable table, int scale) {
        surround(table, scale);
        table.insertTargets();
        if (!name().startsWith("MEMTABLE")) {
            table.flush();
        }
        table.advanceClock(2); // past the TTL
    }

    private void surround(GrowthTable table, int scale) {
        int items = ITEMS * scale;
        switch (this) {
            case PARTITIONS -> table.write(IntStream.rangeClosed(1, items), k -> otherRow(k, 5));
            case ROWS, MEMTABLE_ROWS -> insertNeighbours(table, items);
            case ROW_TOMBSTONES ->
                    table.write(neighbours(items), c -> "DELETE FROM @ WHERE k = 0 AND c = " + c);
            case EXPIRED_ROWS ->
                    table.write(neighbours(items), c -> otherRow(0, c) + " USING TTL 1");
            case RANGE_TOMBSTONES ->
                    table.write(
                            neighbours(items),
                            c ->
                                    "DELETE FROM @ WHERE k = 0 AND c > %s AND c < %s"
                                            .formatted(c, c + 1));
            case RANGE_DELETED_ROWS -> {
                insertNeighbours(table, items);
                table.flush();
                table.run("DELETE FROM @ WHERE k = 0 AND c < 0");
                table.run("DELETE FROM @ WHERE k = 0 AND c >= " + GrowthTable.TARGETS);
            }
            case PARTITION_DELETED_ROWS, MEMTABLE_DELETED_ROWS -> {
                insertNeighbours(table, items);
                if (this == PARTITION_DELETED_ROWS) {
                    table.flush();
                }
                table.run("DELETE FROM @ WHERE k = 0");
            }
            case MEMTABLE_VERSIONS ->
                    IntStream.range(0, VERSIONS * scale).forEach(_ -> table.insertTargets());
            case SSTABLE_VERSIONS -> inFiles(table, scale, _ -> table.insertTargets());
            case ELEMENTS -> table.updateTargets("m = m + " + map(-items / 2, items / 2));
            case MEMTABLE_OVERWRITTEN_ELEMENTS ->
                    IntStream.range(0, VERSIONS * scale)
                            .forEach(i ->
                                    table.updateTargets(
                                            "l = [1, 2, 3], m = " + map(3 * i, 3 * i + 3)));
            case UNSELECTED_BYTES, MEMTABLE_UNSELECTED_BYTES ->
                    table.updateTargets("big = '" + "x".repeat(BYTES * scale) + "'");
            case INDEX_MATCHES, MEMTABLE_INDEX_MATCHES ->
                    table.write(
                            IntStream.rangeClosed(1, 2 * items),
                            k -> k % 2 == 0 ? otherRow(k, 5) : GrowthTable.insert(k, 5, -k, k, 1));
            case SSTABLES ->
                    inFiles(
                            table,
                            scale,
                            file ->
                                    table.write(
                                            IntStream.rangeClosed(1, 20),
                                            i -> otherRow(20 * file + i, 5)));
            case TIME_WINDOWS ->
                    inFiles(
                            table,
                            scale,
                            file -> {
                                int first = (file - FILES * scale) * WINDOW_ROWS;
                                table.write(
                                        IntStream.range(first, first + WINDOW_ROWS),
                                        c -> otherRow(0, c));
                                table.advanceClock(WINDOW_SECONDS);
                            });
        }
    }

    private static void inFiles(GrowthTable table, int scale, IntConsumer write) {
        for (int file = 0; file < FILES * scale; file++) {
            write.accept(file);
            table.flush();
        }
    }

    private static void insertNeighbours(GrowthTable table, int count) {
        table.write(neighbours(count), c -> otherRow(0, c));
    }

    /// So many clustering values on either side of the targets.
    private static IntStream neighbours(int count) {
        return IntStream.range(0, count)
                .flatMap(i -> IntStream.of(-1 - i, GrowthTable.TARGETS + i));
    }

    /// A row that no indexed condition matches.
    private static String otherRow(int k, int c) {
        int negative = -k - Math.abs(c);
        return GrowthTable.insert(k, c, negative, negative, 0);
    }

    private static String map(int from, int to) {
        return IntStream.range(from, to)
                .mapToObj(key -> key + ": 0")
                .collect(Collectors.joining(", ", "{", "}"));
    }
}
