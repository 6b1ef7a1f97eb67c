package io.helenus.engine.replication.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.helenus.engine.GoldenFile;
import io.helenus.engine.replication.forward.StatementId;
import io.helenus.engine.replication.paxos.ExpiringRegister;
import io.helenus.engine.replication.paxos.MutationList;
import io.helenus.engine.replication.paxos.PaxosKey;
import io.helenus.engine.replication.replica.protocol.ReplicaFormatException;
import io.helenus.engine.replication.transaction.Holder.CommitRecord;
import io.helenus.engine.replication.transaction.Holder.Lease;
import io.helenus.engine.replication.transaction.Holder.Lock;
import io.helenus.engine.replication.transaction.Holder.TableHome;
import io.helenus.engine.replication.transaction.Holder.Write;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class PartitionStateCodecTest {
    private static final Lease LEASE = new Lease(new AttemptId(11, -12), "bank", 13, 1_040, "");
    private static final Receipt RECEIPT = new Receipt(new byte[] {1, 2}, new byte[] {3}, 14);
    private static final PartitionState FREE =
            new PartitionState(
                    15, 16, 17, List.of(-12L, 18L), null, RECEIPT, PartitionHistory.NONE, false);
    private static final PartitionState LOCKED =
            FREE.heldBy(new Lock(LEASE, address(1), List.of()));
    private static final PartitionState COMMITTED =
            FREE.heldBy(
                    new CommitRecord(
                            LEASE,
                            19,
                            20,
                            List.of(
                                    new Write(address(2), new byte[] {4, 5, 6}, null, null),
                                    new Write(address(3), new byte[0], RECEIPT, null)),
                            List.of()));

    private static PartitionAddress address(int key) {
        byte[] partition = {0, 0, 0, 0, 0, 0, 0, 9, 0, 1, (byte) key};
        return new PartitionAddress("shop", new PaxosKey(new UUID(7, 8), partition));
    }

    private static void assertPinned(String name, PartitionState state) throws IOException {
        byte[] golden = GoldenFile.requireSame(name, PartitionStateCodec.encode(state));
        assertThat(PartitionStateCodec.decode(golden)).usingRecursiveComparison().isEqualTo(state);
    }

    @Test
    void version1IsStable() throws IOException {
        assertPinned("transaction-free-1.bin", FREE);
        assertPinned("transaction-lock-1.bin", LOCKED);
        assertPinned("transaction-record-1.bin", COMMITTED);
    }

    @Test
    void version2IsStable() throws IOException {
        List<TableHome> homes =
                List.of(new TableHome(address(1), 0), new TableHome(address(2), 21));
        List<Write> writes =
                List.of(
                        new Write(address(4), new byte[0], RECEIPT, null),
                        new Write(address(3), new byte[0], RECEIPT, null),
                        new Write(address(2), new byte[] {4, 5, 6}, null, null));

        assertPinned("transaction-lock-2.bin", FREE.heldBy(new Lock(LEASE, address(1), homes)));
        assertPinned(
                "transaction-record-2.bin",
                FREE.heldBy(new CommitRecord(LEASE, 19, 20, writes, homes)));
    }

    @Test
    void version3IsStable() throws IOException {
        PartitionHistory history =
                PartitionHistory.NONE
                        .inScope(22, 0)
                        .withExpired(23)
                        .with(new StatementId(24, 26, 25), new byte[] {7})
                        .with(new StatementId(24, 27, 25), null)
                        .with(28, LEASE.attempt(), () -> 0);
        Write write = new Write(address(2), new byte[] {4}, null, history);
        assertPinned(
                "transaction-plain-3.bin", FREE.committed(LEASE.attempt(), 19, write).asPlain());
        assertPinned(
                "transaction-record-3.bin",
                FREE.heldBy(
                        new CommitRecord(
                                LEASE,
                                19,
                                20,
                                List.of(write, new Write(address(3), new byte[0], RECEIPT, null)),
                                List.of())));
    }

    @Test
    void version4IsStable() throws IOException {
        Receipt other = new Receipt(new byte[] {8}, new byte[] {9}, 29);
        List<Write> writes =
                List.of(
                        new Write(address(2), new byte[0], RECEIPT, null),
                        new Write(address(3), new byte[0], other, null),
                        new Write(address(4), new byte[0], RECEIPT, null));
        assertPinned(
                "transaction-record-4.bin",
                FREE.heldBy(new CommitRecord(LEASE, 19, 20, writes, List.of())));
    }

    @Test
    void version5IsStable() throws IOException {
        Lease lease = new Lease(LEASE.attempt(), "bank", 13, 1_040, "east");
        List<TableHome> homes = List.of(new TableHome(address(1), 21));
        List<Write> writes = List.of(new Write(address(2), new byte[] {4}, RECEIPT, null));
        assertPinned("transaction-lock-5.bin", FREE.heldBy(new Lock(lease, address(1), homes)));
        assertPinned(
                "transaction-record-5.bin",
                FREE.heldBy(new CommitRecord(lease, 19, 20, writes, homes)));
    }

    private static PartitionState withInvocations() {
        InlineReceipts receipts =
                InlineReceipts.NONE
                        .with(new InvocationId(30, 31, true), new byte[] {1}, 32)
                        .overflowed(33)
                        .with(new InvocationId(34, 35, false), new byte[] {2, 3}, 36);
        byte[] changes = MutationList.of(List.of(new byte[] {4}, new byte[] {5, 6}));
        Write write = new Write(address(2), changes, null, PartitionHistory.NONE.with(receipts));
        return FREE.committed(LEASE.attempt(), 19, write)
                .heldBy(new CommitRecord(LEASE, 19, 20, List.of(write), List.of()));
    }

    @Test
    void version6IsStable() throws IOException {
        assertPinned("transaction-record-6.bin", withInvocations());
    }

    private static PartitionState withFilter() {
        ReceiptFilter filter =
                ReceiptFilter.NONE
                        .with(new InvocationId(30, 31, false), 32, 33, 34)
                        .with(new InvocationId(35, 36, false), 37, 38, 39);
        byte[] receipt =
                new ExpiringRegister(address(3).key(), new byte[] {5, 6}, 38, 640, 600).encode();
        byte[] changes = MutationList.of(List.of(new byte[] {4}, receipt));
        Write write = new Write(address(2), changes, null, PartitionHistory.NONE.with(filter));
        return FREE.committed(LEASE.attempt(), 19, write)
                .heldBy(new CommitRecord(LEASE, 19, 20, List.of(write), List.of()));
    }

    @Test
    void version7IsStable() throws IOException {
        assertPinned("transaction-record-7.bin", withFilter());
    }

    @Test
    void everyTruncationIsRefused() {
        assertTruncationsAreRefused(COMMITTED);
        assertTruncationsAreRefused(withInvocations());
        assertTruncationsAreRefused(withFilter());
    }

    private static void assertTruncationsAreRefused(PartitionState state) {
        byte[] whole = PartitionStateCodec.encode(state);
        for (int length = 0; length < whole.length; length++) {
            byte[] part = Arrays.copyOf(whole, length);
            assertThatThrownBy(() -> PartitionStateCodec.decode(part))
                    .isInstanceOf(ReplicaFormatException.class);
        }
    }

    @Test
    void aLaterVersionIsNamed() {
        byte[] bytes = PartitionStateCodec.encode(FREE);
        bytes[0] = 8;
        assertThatThrownBy(() -> PartitionStateCodec.decode(bytes))
                .hasMessage(
                        "Transaction state has format version 8, but this release reads only up to 7");
    }
}
