package io.helenus.engine.storage.changefeed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.helenus.engine.GoldenFile;
import io.helenus.engine.schema.TableOptions;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.schema.options.ChangeFeedOption;
import io.helenus.engine.storage.mutation.MutationFormatException;
import io.helenus.engine.storage.mutation.MutationReader;
import io.helenus.engine.storage.mutation.MutationWriter;
import io.helenus.engine.types.NativeType;
import io.helenus.sstable.model.ByteWriter;
import io.helenus.sstable.model.RowKeys;
import io.helenus.sstable.model.RowWriter;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/// The stored forms of a change: the mark in hints, the batchlog and Paxos state, and the log row.
final class ChangeFormatTest {
    private static final UUID TRANSACTION = new UUID(1, 2);
    private static final ChangeId ID = new ChangeId(1_800_000_000_000_000L, -7, 3);
    private static final long TOKEN = 42;

    private static ByteWriter mutation(int value) {
        byte[] key = new ByteWriter().writeInt(1).toArray();
        ByteWriter row = new ByteWriter();
        new RowWriter()
                .beginLiveRow(row, 5)
                .cell(1, 5, new ByteWriter().writeInt(value).toArray(), 0, 4)
                .end();
        return new MutationWriter()
                .begin(9, TOKEN, key, 0, key.length)
                .partitionDeletion(4, 4)
                .entry(new ByteWriter().writeByte(RowKeys.ROW_END), row)
                .finish();
    }

    private static TableSchema table() {
        return TableSchema.builder("ks", "t", TRANSACTION)
                .partitionKey("k", NativeType.INT)
                .options(
                        TableOptions.DEFAULT.withChangeFeed(
                                ChangeFeedOption.of(Map.of("enabled", "true"))))
                .build();
    }

    private static byte[] marked() {
        ByteWriter mutation = mutation(10);
        ChangeMark.append(
                mutation,
                ID.index(),
                new ChangeMark.Details(
                        ChangeKind.WRITE, TRANSACTION, 4, mutation(11), mutation(12)));
        byte[] bytes = mutation.toArray();
        ChangeMark.stamp(bytes, ChangeMark.find(bytes, 0, bytes.length), ID.time(), ID.origin());
        return bytes;
    }

    @Test
    void aMarkedMutationBecomesALogRow() throws IOException {
        byte[] marked = GoldenFile.requireSame("change-mark-v1.bin", marked());
        int mark = ChangeMark.find(marked, 0, marked.length);
        ByteWriter written =
                new ChangeLogWriter(table(), null).rowOf(marked, 0, mark, marked.length);
        byte[] row = GoldenFile.requireSame("change-row-v1.bin", written.toArray());

        MutationReader reader = new MutationReader().wrap(row, 0, row.length);
        reader.check();
        reader.next();
        ByteWriter key =
                new ByteWriter()
                        .writeBytes(row, reader.partitionOffset(), reader.partitionLength())
                        .writeBytes(row, reader.positionOffset(), reader.positionLength());
        ChangeRecord record = new ChangeRecord();
        assertThat(record.wrap(row, reader.valueOffset(), reader.valueLength())).isTrue();

        long stream = ChangeStreams.bucketEnd(TOKEN);
        assertThat(LoggedChange.of(key.array(), 0, record))
                .isEqualTo(
                        new LoggedChange(ID, stream, "1: range (10)", "range (11)", "range (12)"));
        assertThat(key.toArray())
                .isEqualTo(ChangeStreams.writeKey(new ByteWriter(), stream, ID).toArray());
        assertThat(record.token()).isEqualTo(TOKEN);
        assertThat(record.transactionId()).isEqualTo(TRANSACTION);
        assertThat(record.transactionChanges()).isEqualTo(4);
        assertThat(row.length).isLessThan(marked.length + ChangeLogWriter.OVERHEAD_BYTES);
    }

    @Test
    void theAuditKeepsItsBytes() throws IOException {
        ByteWriter restricted = new ByteWriter().writeBytes(marked());
        ChangeMark.restrict(restricted, -1);
        ByteWriter guaranteed = new ByteWriter().writeBytes(marked());
        int mark = ChangeMark.find(guaranteed.array(), 0, guaranteed.length());
        ChangeMark.auditExcept(guaranteed, mark, -1);

        ChangeRecord late =
                recordOf(
                        GoldenFile.requireSame("change-mark-restricted.bin", restricted.toArray()),
                        mark);
        assertThat(List.of(late.isAudited(), late.isFor(-1), late.isFor(-2)))
                .containsExactly(true, true, false);
        ChangeRecord held =
                recordOf(
                        GoldenFile.requireSame("change-mark-guaranteed.bin", guaranteed.toArray()),
                        mark);
        assertThat(List.of(held.isAudited(), held.isGuaranteed(), held.isFor(-2)))
                .containsOnly(true);
        assertThat(held.audience()).isEqualTo(-1);

        AuditRow note = AuditRow.late(ID, TRANSACTION);
        ByteWriter written =
                new ByteWriter()
                        .writeBytes(ChangeStreams.key(7, note.id()))
                        .writeBytes(note.entry(60));
        byte[] row = GoldenFile.requireSame("change-row-v6.bin", written.toArray());
        int entry = ChangeStreams.KEY_BYTES;
        assertThat(note.id().time()).isNegative();
        assertThat(QuietPeriodRow.read(note.id(), row, entry, row.length - entry)).isNull();
    }

    private static ChangeRecord recordOf(byte[] marked, int mark) {
        byte[] row =
                new ChangeLogWriter(table(), null).rowOf(marked, 0, mark, marked.length).toArray();
        MutationReader reader = new MutationReader().wrap(row, 0, row.length);
        reader.next();
        ChangeRecord record = new ChangeRecord();
        assertThat(record.wrap(row, reader.valueOffset(), reader.valueLength())).isTrue();
        return record;
    }

    @Test
    void aReplicaRefusesATruncatedMark() {
        byte[] marked = marked();
        int length = ChangeMark.find(marked, 0, marked.length) + ChangeMark.DETAILS;

        assertThatThrownBy(() -> new MutationReader().wrap(marked, 0, length).check())
                .isInstanceOf(MutationFormatException.class);
    }

    @Test
    void theBucketsCoverTheRing() {
        assertThat(ChangeStreams.bucketEnd(Long.MIN_VALUE)).isEqualTo(ChangeStreams.endOfBucket(0));
        for (int bucket = 1; bucket < ChangeStreams.BUCKETS; bucket++) {
            assertThat(ChangeStreams.bucketEnd(ChangeStreams.endOfBucket(bucket - 1) + 1))
                    .isEqualTo(ChangeStreams.endOfBucket(bucket));
        }
        assertThat(ChangeStreams.endOfBucket(ChangeStreams.BUCKETS - 1)).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void aQuietPeriodKeepsItsBytes() throws IOException {
        QuietPeriodRow period = new QuietPeriodRow(1_000_000, 3, 5_000_000, RegionTag.NONE);
        ByteWriter written =
                new ByteWriter().writeBytes(period.key(7)).writeBytes(period.entry(60));
        byte[] row = GoldenFile.requireSame("change-row-v2.bin", written.toArray());

        ChangeId id = ChangeStreams.id(row, 0);
        int entry = ChangeStreams.KEY_BYTES;
        assertThat(id.time()).isNegative();
        assertThat(QuietPeriodRow.read(id, row, entry, row.length - entry)).isEqualTo(period);
    }

    @Test
    void aChangeOfARegionKeepsItsBytes() throws IOException {
        long region = RegionTag.of("eu-west-1");
        ByteWriter mutation = mutation(10);
        ChangeMark.append(
                mutation,
                0,
                new ChangeMark.Details(
                        ChangeKind.WRITE, TRANSACTION, 4, mutation(11), null, region, true));
        byte[] marked = mutation.toArray();
        int mark = ChangeMark.find(marked, 0, marked.length);
        ChangeMark.stamp(marked, mark, ID.time(), ID.origin());
        ByteWriter written =
                new ChangeLogWriter(table(), null).rowOf(marked, 0, mark, marked.length);
        byte[] row = GoldenFile.requireSame("change-row-v3.bin", written.toArray());

        MutationReader reader = new MutationReader().wrap(row, 0, row.length);
        reader.next();
        ChangeRecord record = new ChangeRecord();
        assertThat(record.wrap(row, reader.valueOffset(), reader.valueLength())).isTrue();
        assertThat(record.region()).isEqualTo(region).isEqualTo(ChangeMark.region(marked, mark));
        assertThat(record.isRelayed()).isTrue();
        assertThat(record.transactionId()).isEqualTo(TRANSACTION);
    }

    @Test
    void theBookkeepingOfARegionKeepsItsBytes() throws IOException {
        int entry = ChangeStreams.KEY_BYTES;
        QuietPeriodRow period = new QuietPeriodRow(1_000_000, 3, 5_000_000, 8);
        ByteWriter written =
                new ByteWriter().writeBytes(period.key(7)).writeBytes(period.entry(60));
        byte[] row = GoldenFile.requireSame("change-row-v4.bin", written.toArray());
        assertThat(QuietPeriodRow.read(ChangeStreams.id(row, 0), row, entry, row.length - entry))
                .isEqualTo(period);

        var checkpoint =
                new RelayCheckpointRow(
                        8,
                        new TreeMap<>(
                                Map.of(9L, new RelayCheckpointRow.Position(2_000_000, 1_000_000))));
        written =
                new ByteWriter()
                        .writeBytes(checkpoint.key(7))
                        .writeBytes(checkpoint.entry(3_000_000, 60));
        row = GoldenFile.requireSame("change-row-v5.bin", written.toArray());
        assertThat(
                        RelayCheckpointRow.read(
                                ChangeStreams.id(row, 0), row, entry, row.length - entry))
                .isEqualTo(checkpoint);
        assertThat(QuietPeriodRow.read(ChangeStreams.id(row, 0), row, entry, row.length - entry))
                .isNull();
    }
}
