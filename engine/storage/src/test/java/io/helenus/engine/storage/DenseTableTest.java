package io.helenus.engine.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.compaction.Compactions;
import io.helenus.engine.compaction.strategy.StrategyOptions;
import io.helenus.engine.compaction.strategy.StrategyOptions.Leveled;
import io.helenus.engine.compaction.strategy.StrategyOptions.SizeTiered;
import io.helenus.engine.compaction.strategy.StrategyOptions.TimeWindow;
import io.helenus.engine.compaction.strategy.StrategyOptions.Unified;
import io.helenus.engine.storage.mutation.MutationWriter;
import io.helenus.sstable.block.Compression;
import io.helenus.sstable.file.SSTableOptions;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.RowReader;
import io.helenus.sstable.model.RowWriter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.assertj.core.data.Percentage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A table on a small volume: what it occupies at any step, what it writes, and when its dead data goes.
@Tag("ci")
class DenseTableTest {
    private static final int FILE_BYTES = 32 << 10;
    private static final long CAPACITY = 128L * FILE_BYTES;
    private static final int VALUE_BYTES = 1_000;
    private static final int ROWS_PER_FLUSH = 40;
    private static final int GRACE = 100;

    private final Random random = new Random(1);
    private final CompactedTable t =
            new CompactedTable(
                            random,
                            Altered.withSSTable(
                                    TestNode.plainTable(),
                                    SSTableOptions.defaults()
                                            .withBlockBytes(2 << 10)
                                            .withCompression(Compression.none())))
                    .withOneClock();
    private final Map<Integer, Long> timestamps = new TreeMap<>();
    private long capacity = CAPACITY;
    private long timestamp;
    private long peak;
    private int rowsPerPartition = 1;

    static Stream<StrategyOptions> strategies() {
        return Stream.of(
                new SizeTiered(4, 32, 0, 0.5, 1.5),
                Unified.DEFAULT,
                new Leveled(FILE_BYTES, 10, true, SizeTiered.DEFAULT));
    }

    static Stream<StrategyOptions> allStrategies() {
        return Stream.concat(
                strategies(),
                Stream.of(new TimeWindow(1, 1_000, SizeTiered.DEFAULT, 600, false, true)));
    }

    private void start(StrategyOptions strategy) throws IOException {
        t.itemsPerStep = 64;
        t.node.fileBytes = FILE_BYTES;
        t.node.segmentBytes = 1 << 20;
        t.settings = Altered.withStrategy(CompactedTable.settings(GRACE), strategy);
        t.disk.setCapacity(capacity);
        t.start();
    }

    private void start() throws IOException {
        start(new SizeTiered(4, 32, 0, 0.5, 1.5));
    }

    @AfterEach
    void close() throws IOException {
        assertThat(t.events).noneMatch(event -> event.contains("failure"));
        t.close();
    }

    private void write(int row, ByteWriter value) {
        MutationWriter mutation = Cql.mutation(row / rowsPerPartition);
        Cql.entry(mutation, Cql.row(row % rowsPerPartition), value);
        assertThat(t.node.write(t.table(), mutation.finish()).applied).isTrue();
    }

    private void insert(int row) {
        write(
                row,
                Cql.insert(
                        ++timestamp,
                        ("<" + row + ">").repeat(VALUE_BYTES).substring(0, VALUE_BYTES)));
        timestamps.put(row, timestamp);
    }

    private void delete(int row) {
        ByteWriter value = new ByteWriter();
        new RowWriter().beginDeletedRow(value, ++timestamp, (int) t.nowSeconds).end();
        write(row, value);
        timestamps.remove(row);
    }

    /// @return the number of rows
    private int load(double share) {
        int rows = (int) (share * capacity / (VALUE_BYTES + 118));
        for (int row = 0; row < rows; row++) {
            insert(row);
            if (row % ROWS_PER_FLUSH == ROWS_PER_FLUSH - 1 || row == rows - 1) {
                flush();
            }
        }
        return rows;
    }

    private void overwrite(int rows, int count) {
        for (int i = 1; i <= count; i++) {
            insert(random.nextInt(rows));
            if (i % ROWS_PER_FLUSH == 0) {
                flush();
            }
        }
    }

    private void purgeWithin(long seconds) {
        t.table()
                .alter(
                        Altered.withErasure(
                                t.table().settings(), new Erasure(seconds, RowReader.ALL)));
    }

    private void flush() {
        var _ = t.table().flush();
        settle();
    }

    private void settle() {
        for (int step = 0; !t.node.executor.isEmpty(); step++) {
            assertThat(step).as("compaction comes to an end").isLessThan(100_000);
            if (step % 4 == 0) {
                long used = t.disk.dataBytes();
                peak = Math.max(peak, used);
                t.node.engine().budgets().volume().describe(capacity, capacity / 20, tableBytes());
            }
            t.node.executor.remove().run();
        }
    }

    private void pass(long seconds) {
        t.nowSeconds += seconds;
        t.node.nanos.addAndGet(TimeUnit.SECONDS.toNanos(seconds));
        t.compactions().tick();
        settle();
    }

    private long tableBytes() {
        return t.table().sstables().stream().mapToLong(SSTable::diskBytes).sum();
    }

    private long written(Compactions.Kind kind) {
        return t.compactions().bytesWritten().getOrDefault(kind, 0L);
    }

    private long written() {
        return t.compactions().bytesWritten().values().stream().mapToLong(bytes -> bytes).sum();
    }

    private void assertRows() {
        assertThat(t.visible().values().stream().map(item -> item.liveness().timestamp()).sorted())
                .isEqualTo(timestamps.values().stream().sorted().toList());
    }

    private void assertBoundedFiles() {
        assertThat(t.table().sstables()).allMatch(file -> file.diskBytes() <= 4 * FILE_BYTES);
    }

    @ParameterizedTest
    @MethodSource("strategies")
    void overwritesFitOnAVolumeThatIs85PercentLive(StrategyOptions strategy) throws IOException {
        start(strategy);
        int rows = load(0.85);
        assertThat((double) tableBytes() / capacity).isBetween(0.84, 0.87);
        assertThat(written(Compactions.Kind.GARBAGE_COLLECT))
                .as("sweeps while rows are only added")
                .isZero();
        for (int i = 0; i < rows / 2; i += ROWS_PER_FLUSH) {
            overwrite(rows, ROWS_PER_FLUSH);
            assertThat(tableBytes()).isLessThan(capacity * 95 / 100);
        }
        assertThat(peak).isLessThan(capacity);
        assertRows();
    }

    @Test
    void rowsOfWidePartitionsAreSweptToo() throws IOException {
        rowsPerPartition = 20;
        start();
        int rows = load(0.8);
        overwrite(rows, rows / 2 / ROWS_PER_FLUSH * ROWS_PER_FLUSH);
        assertThat(tableBytes()).isLessThan(capacity * 95 / 100);
        assertThat(peak).isLessThan(capacity);
        assertRows();
    }

    @ParameterizedTest
    @MethodSource("allStrategies")
    void noOperationNeedsASecondCopy(StrategyOptions strategy) throws IOException {
        start(strategy);
        load(0.8);
        List<Supplier<CompletableFuture<Compactions.Outcome>>> commands =
                List.of(
                        () -> t.compactions().major(t.table(), false),
                        () -> t.compactions().major(t.table(), true),
                        () -> t.compactions().garbageCollect(t.table(), Compactions.Garbage.CELL),
                        () -> t.compactions().rewrite(t.table(), _ -> true));
        for (var command : commands) {
            CompletableFuture<Compactions.Outcome> done = command.get();
            settle();
            assertThat(done.resultNow().stopped()).isZero();
            assertThat(done.resultNow().bytesIn()).isGreaterThan(capacity * 3 / 4);
        }
        t.compactions()
                .alter(
                        t.table(),
                        Altered.withStrategy(
                                t.settings,
                                strategy instanceof Leveled
                                        ? SizeTiered.DEFAULT
                                        : new Leveled(FILE_BYTES, 10, true, SizeTiered.DEFAULT)));
        pass(60);
        assertThat(peak).isLessThan(capacity);
        assertBoundedFiles();
        assertRows();
    }

    @Test
    void aSlicedMajorCompactionPurgesTombstonesOfAFileThatSpansAllSlices() throws IOException {
        start();
        int rows = load(0.6);
        for (int row = 0; row < rows; row += 10) {
            delete(row);
        }
        flush();
        pass(GRACE + 1);
        var _ = t.compactions().major(t.table(), false);
        settle();
        assertThat(t.table().sstables()).noneMatch(file -> file.reader().metadata().hasDeletions());
        assertThat(t.table().tracker().view().runs.count()).isOne();
        assertRows();
    }

    @ParameterizedTest
    @MethodSource("allStrategies")
    void deletedRowsGoWithoutAFlushOrACommand(StrategyOptions strategy) throws IOException {
        start(strategy);
        int rows = load(0.3);
        long before = tableBytes();
        for (int row = 0; row < rows; row++) {
            if (row % 10 != 0) {
                delete(row);
            }
        }
        for (int minute = 0; minute < 15; minute++) {
            pass(60);
        }
        assertThat(tableBytes()).isLessThan(before / 4);
        assertRows();
    }

    @Test
    void expiredRowsGoWithoutWrites() throws IOException {
        start();
        byte[] text = new byte[VALUE_BYTES];
        for (int row = 0; row < 1_000; row++) {
            ByteWriter value = new ByteWriter();
            int expiry = (int) t.nowSeconds + 500;
            RowWriter writer = new RowWriter().beginExpiringRow(value, ++timestamp, 500, expiry);
            writer.expiringCell(1, timestamp, 500, expiry, text, 0, text.length).end();
            write(row, value);
            if (row % 10 == 0) {
                insert(row);
            }
        }
        flush();
        long before = tableBytes();
        pass(400);
        assertThat(tableBytes()).isEqualTo(before);
        pass(300);
        assertThat(tableBytes()).isLessThan(before / 5);
        assertRows();
    }

    @Test
    void aRoomyVolumeKeepsSomeDeadDataAndReportsIt() throws IOException {
        start();
        t.compactions().setEnabled(false);
        int rows = load(0.3);
        long live = tableBytes();
        overwrite(rows, 9 * ROWS_PER_FLUSH);
        t.restart();
        t.compactions().setEnabled(false);
        pass(60);
        Compactions.Space space = t.compactions().space(t.table());
        assertThat(space.liveBytes()).isCloseTo(live, Percentage.withPercentage(10));
        assertThat(space.liveBytes() + space.deadBytes()).isEqualTo(tableBytes());
        assertThat(space.reclaimableBytes()).as("with compaction disabled").isZero();
        t.compactions().setEnabled(true);
        pass(60);
        assertThat(written(Compactions.Kind.GARBAGE_COLLECT)).isZero();
    }

    @Test
    void filesThatASnapshotHoldsAreSweptOnlyAfterItIsCleared() throws IOException {
        start();
        int rows = load(0.3);
        var snapshot = t.table().snapshot("held", null);
        long before = tableBytes();
        for (int row = 0; row < rows / 3 * 2; row++) {
            delete(row);
        }
        flush();
        pass(60);
        assertThat(written(Compactions.Kind.GARBAGE_COLLECT)).isZero();
        assertThat(t.compactions().space(t.table()).deadBytes()).isGreaterThan(before / 2);
        assertThat(t.compactions().space(t.table()).reclaimableBytes()).isLessThan(before / 10);
        for (Path file : t.disk.list(snapshot)) {
            t.disk.delete(file);
        }
        pass(60);
        assertThat(tableBytes()).isLessThan(before * 2 / 3);
        assertRows();
    }

    @Test
    void aMergeOfFilesThatASnapshotHoldsDoesNotFillTheVolume() throws IOException {
        start();
        load(0.6);
        Path _ = t.table().snapshot("held", null);
        purgeWithin(600);
        CompletableFuture<Compactions.Outcome> done = t.compactions().major(t.table(), false);
        settle();
        assertThat(done.exceptionNow()).hasMessageContaining("snapshots or backups hold");
        t.events.clear();
        for (int minute = 0; minute < 10; minute++) {
            pass(60);
        }
        assertThat(t.events).contains("no room");
        assertThat(peak).isLessThan(capacity * 70 / 100);
    }

    @Test
    void sweepsPauseWhileABackupPinsTheFilesThatTheyReplace() throws IOException {
        start();
        int rows = load(0.8);
        List<SSTable> pinned = t.table().retain(t.table().sstables());
        for (int row = 0; row < rows / 2; row++) {
            delete(row);
        }
        flush();
        pass(60);
        assertThat(peak).isLessThan(capacity * 90 / 100);
        pinned.forEach(SSTable::release);
        pass(1);
        assertThat(t.disk.dataBytes()).isLessThan(capacity * 70 / 100);
        assertRows();
    }

    @Test
    void aFullVolumeFreesItself() throws IOException {
        start();
        t.compactions().setEnabled(false);
        int rows = load(0.5);
        while (tableBytes() < capacity * 97 / 100) {
            overwrite(rows, ROWS_PER_FLUSH);
        }
        t.compactions().setEnabled(true);
        pass(60);
        assertThat(tableBytes()).isLessThan(capacity * 80 / 100);
        assertThat(peak).isLessThan(capacity);
        assertRows();
    }

    @Test
    void sweepsGoOnBesideAnOperatorsRequest() throws IOException {
        start();
        int rows = load(0.85);
        overwrite(rows, 10 * ROWS_PER_FLUSH);
        long swept = written(Compactions.Kind.GARBAGE_COLLECT);
        CompletableFuture<Compactions.Outcome> done = t.compactions().major(t.table(), false);
        for (int i = 0; i < 4 * ROWS_PER_FLUSH; i++) {
            insert(random.nextInt(rows));
        }
        var _ = t.table().flush();
        while (!done.isDone()) {
            t.node.executor.remove().run();
        }
        assertThat(written(Compactions.Kind.GARBAGE_COLLECT)).isGreaterThan(swept);
        assertThat(done.resultNow().stopped()).isZero();
        assertRows();
    }

    /// No file overwrites a copy of the same write, so only a merge removes it.
    @Test
    void duplicatesAreMerged() throws IOException {
        start();
        for (int copy = 0; copy < 3; copy++) {
            timestamp = 0;
            for (int row = 0; row < 500; row++) {
                insert(row);
            }
            flush();
        }
        pass(60);
        assertThat(tableBytes()).isLessThan(2 * 500 * VALUE_BYTES + 100 * VALUE_BYTES);
        assertRows();
    }

    @ParameterizedTest
    @MethodSource("allStrategies")
    void aLargeFileOfAnEarlierReleaseIsSplit(StrategyOptions strategy) throws IOException {
        start(strategy);
        t.node.engine().budgets().volume().configure(1L << 30, 0);
        for (int row = 0; row < 0.45 * capacity / (VALUE_BYTES + 118); row++) {
            insert(row);
        }
        t.flush();
        assertThat(t.table().sstables()).hasSize(1);
        t.restart();
        pass(60);
        assertBoundedFiles();
        assertThat(peak).isLessThan(capacity);
        assertRows();
    }

    @Test
    void aFileOfOnePartitionIsNotRewritten() throws IOException {
        rowsPerPartition = 1_000;
        start();
        for (int row = 0; row < 1_000; row++) {
            insert(row);
        }
        flush();
        pass(60);
        assertThat(written()).isZero();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 3_600})
    void aDeletedRowLeavesEveryFileWithinTheTablesLimit(int limit) throws IOException {
        start();
        purgeWithin(limit);
        load(0.3);
        pass(1_000);
        delete(77);
        for (int second = 0; second < GRACE + 3_600; second += 50) {
            insert(10_000 + second); // so the memtable is never idle
            pass(50);
        }
        boolean isStored = false;
        for (SSTable file : t.table().sstables()) {
            isStored |=
                    new String(t.disk.bytes(file.path()), StandardCharsets.ISO_8859_1)
                            .contains("<77>");
        }
        assertThat(isStored).isEqualTo(limit == 0);
        assertThat(t.table().sstables()).noneMatch(file -> file.reader().metadata().hasDeletions());
        assertRows();
    }
}
