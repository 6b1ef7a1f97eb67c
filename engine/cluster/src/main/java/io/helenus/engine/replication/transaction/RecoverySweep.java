package io.helenus.engine.replication.transaction;

import io.helenus.engine.cluster.placement.ClusterReplicas;
import io.helenus.engine.cluster.placement.ReplicatedTable;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.error.ErrorCode;
import io.helenus.engine.replication.paxos.LocalRegisters;
import io.helenus.engine.replication.paxos.PaxosKey;
import io.helenus.engine.replication.paxos.PaxosStateRow;
import io.helenus.engine.replication.paxos.Register;
import io.helenus.engine.replication.paxos.RegisterChange;
import io.helenus.engine.replication.paxos.RegisterWatchList;
import io.helenus.engine.replication.paxos.RegisterWatchList.Idle;
import io.helenus.engine.replication.replica.WriteOrigin;
import io.helenus.engine.replication.replica.protocol.ReplicaFormatException;
import io.helenus.engine.replication.replica.protocol.WritePayload;
import io.helenus.engine.replication.transaction.TransactionStatistics.Event;
import io.helenus.engine.schema.TableTrait;
import io.helenus.engine.storage.TableStore;
import io.helenus.engine.storage.mutation.WriteCallback;
import io.helenus.engine.storage.write.Durability;
import io.helenus.engine.util.background.BackgroundTask;
import io.helenus.engine.util.background.Next;
import io.helenus.sstable.file.CorruptSSTableException;
import io.helenus.sstable.model.ByteWriter;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Finds the locks, commit records and proposals that coordinators have left on this replica, and ends their
/// transactions even if no client touches those partitions again. Any thread; only its executor blocks.
final class RecoverySweep {
    private static final Logger LOG = LoggerFactory.getLogger(RecoverySweep.class);
    private static final long IDLE_NANOS = 1_000_000_000;
    private static final long LOG_AGAIN_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final int WORKERS_MAX = 32;
    private static final int REPORTED_MAX = 1_000;

    /// Less than the shortest TTL of Paxos state.
    private static final long SCAN_NANOS = TimeUnit.HOURS.toNanos(1);

    /// A topology change alters the placement at each of its steps. The scans for these take at most this fraction of the time.
    private static final int SCAN_TIME_DIVISOR = 20;

    /// A register that is not settled on this replica.
    ///
    /// @param holders in the committed and the accepted value
    private record Suspect(
            Idle register, LocalRegisters.Copy copy, List<Holder> holders, boolean isUndecodable) {}

    private final TransactionServices services;
    private final RegisterWatchList watchList;
    private final BackgroundTask sweeping;
    private final BackgroundTask scanning;
    private final Queue<Suspect> suspects = new ConcurrentLinkedQueue<>();
    private final Set<PaxosKey> inProgress = ConcurrentHashMap.newKeySet(); // never iterated
    private final Set<PaxosKey> reported = ConcurrentHashMap.newKeySet(); // never iterated
    private final AtomicInteger workers = new AtomicInteger();
    private final AtomicLong epochToScan = new AtomicLong(-1);

    /// At the start. The node may have crashed before it noted their use, and the mode may have been switched off since.
    private final boolean hadTransactionalTable;

    private volatile long scannedPlacement = -1;
    private volatile long placementToScan;
    private volatile long scannedNanos;
    private volatile long restNanos; // after the last scan
    private volatile long scannedEpoch = -1;
    private volatile boolean isUseNoted;
    private volatile long loggedNanos;

    RecoverySweep(TransactionServices services) {
        loggedNanos = services.nanoTime() - LOG_AGAIN_NANOS;
        this.services = services;
        watchList = services.paxos().server().watchList();
        isUseNoted = wasUsedBefore();
        hadTransactionalTable = hasTransactionalTable();
        scanning = task("transaction_scan", "Searching for unfinished transactions", this::scan);
        sweeping = task("transaction_recovery", "Recovering unfinished transactions", this::sweep);
    }

    /// A node that has never had a transactional table starts no task at all.
    private boolean wasUsedBefore() {
        TableStore paxos = PaxosStateRow.store(services.storage());
        if (paxos == null) {
            return false;
        }
        try (LocalRegisters registers = open(paxos)) {
            return registers.areInUse();
        } catch (CorruptSSTableException | UncheckedIOException _) {
            return true; // the scan reports it
        }
    }

    boolean hasUsedRegisters() {
        return isUseNoted || hadTransactionalTable;
    }

    /// Whether the watch list may lack registers from before the restart.
    boolean mayMissRegisters() {
        return scannedPlacement < 0;
    }

    /// Has the next [#start] scan for registers, once for each epoch.
    ///
    /// @return whether that scan has ended
    boolean requestScan(long epoch) {
        epochToScan.accumulateAndGet(epoch, Math::max);
        return scannedEpoch >= epoch;
    }

    /// The watched registers of a table that are held, or have an unfinished proposal, at this moment. May wait for the disk.
    Set<PaxosKey> unsettled(UUID table) {
        Set<PaxosKey> keys = new TreeSet<>();
        TableStore paxos = Objects.requireNonNull(PaxosStateRow.store(services.storage()));
        try (LocalRegisters registers = open(paxos)) {
            for (Idle register : watchList.idle(0)) {
                if (register.key().table().equals(table) && !isSettled(registers, register.key())) {
                    keys.add(register.key());
                }
            }
        }
        return keys;
    }

    private static boolean isSettled(LocalRegisters registers, PaxosKey key) {
        try {
            return registers.read(key).isSettled();
        } catch (ReplicaFormatException | CorruptSSTableException | UncheckedIOException _) {
            return false; // the sweep reports it
        }
    }

    void start() {
        TableStore paxos = PaxosStateRow.store(services.storage());
        if (paxos == null) {
            return;
        }
        long placement = services.environment().replicas().version();
        boolean isRequested = epochToScan.get() > scannedEpoch;
        long sinceScan = services.nanoTime() - scannedNanos;
        if (isRequested
                || scannedPlacement < 0
                || (placement != scannedPlacement && sinceScan >= restNanos)
                || sinceScan > SCAN_NANOS) {
            if (isRequested || hasUsedRegisters() || hasTransactionalTable()) {
                placementToScan = placement;
                scanning.runIfIdle();
            } else {
                scanned(placement);
            }
        }
        if (watchList.size() > 0) {
            sweeping.runIfIdle();
        }
    }

    private BackgroundTask task(String name, String description, Consumer<TableStore> work) {
        return services.environment()
                .tasks()
                .define(name, description)
                .runOn(services.environment().queued())
                .build(() -> run(work));
    }

    private Next run(Consumer<TableStore> work) {
        try {
            work.accept(Objects.requireNonNull(PaxosStateRow.store(services.storage())));
            return Next.IDLE;
        } catch (RuntimeException e) {
            warn("the search for them", e);
            return Next.failed(e.toString());
        }
    }

    /// The watch list lacks the registers from before a restart, those that were streamed to this node, and those of which
    /// it got only the commit.
    private void scan(TableStore paxos) {
        long placement = placementToScan;
        long epoch = epochToScan.get();
        long beganNanos = services.nanoTime();
        noteUse();
        try (LocalRegisters registers = open(paxos)) {
            registers.watchUnsettled(watchList);
        }
        restNanos = SCAN_TIME_DIVISOR * (services.nanoTime() - beganNanos);
        scanned(placement);
        scannedEpoch = epoch;
    }

    private void scanned(long placement) {
        scannedPlacement = placement;
        scannedNanos = services.nanoTime();
    }

    private void noteUse() {
        if (!isUseNoted) {
            isUseNoted = true;
            writeLocally(LocalRegisters.inUse());
        }
    }

    private boolean hasTransactionalTable() {
        return !services.environment().tables().idsWith(TableTrait.TRANSACTIONAL).isEmpty();
    }

    private LocalRegisters open(TableStore paxos) {
        return new LocalRegisters(
                paxos, services.storage().newReadContext(), services.calls().nowSeconds());
    }

    /// Point-in-time restore reads only the last minute of the commit log for open records, so they are logged again.
    private void sweep(TableStore paxos) {
        boolean logsRecords = services.nanoTime() - loggedNanos > LOG_AGAIN_NANOS;
        loggedNanos = logsRecords ? services.nanoTime() : loggedNanos;
        if (!isUseNoted && !watchList.idle(0).isEmpty()) { // LWTs leave only claims
            noteUse();
        }
        try (LocalRegisters registers = open(paxos)) {
            for (Idle register : watchList.idle(IDLE_NANOS)) {
                try {
                    check(register, registers.read(register.key()), logsRecords);
                } catch (ReplicaFormatException e) {
                    report(register.key(), e);
                    watchList.settled(register);
                } catch (RuntimeException e) { // it must not hide the registers after it
                    warn(register.key().toString(), e);
                }
            }
        }
        for (int i = Math.min(suspects.size(), WORKERS_MAX - workers.get()); i > 0; i--) {
            workers.incrementAndGet();
            services.environment().queued().execute(this::work);
        }
    }

    private void check(Idle register, LocalRegisters.Copy copy, boolean logsRecords) {
        ClusterReplicas replicas = services.environment().replicas();
        if (replicas.excludes(register.key().table(), replicas.datacenter())) {
            watchList.settled(register); // logging its record again would undo the erasure
            return;
        }
        Suspect suspect;
        try {
            suspect = new Suspect(register, copy, holders(copy), false);
        } catch (ReplicaFormatException e) {
            report(register.key(), e);
            queue(new Suspect(register, copy, List.of(), true));
            return;
        }
        if (copy.isSettled()) {
            watchList.settled(register);
            return;
        }
        if (logsRecords
                && PartitionState.of(copy.committed()).holder() instanceof Holder.CommitRecord) {
            writeLocally(LocalRegisters.rewrite(register.key(), copy.committed()));
        }
        if (isOverdue(suspect)) {
            queue(suspect);
        }
    }

    private void queue(Suspect suspect) {
        if (inProgress.add(suspect.register().key())) {
            suspects.add(suspect);
        }
    }

    private void report(PaxosKey key, ReplicaFormatException cause) {
        if (reported.size() >= REPORTED_MAX || !reported.add(key)) {
            return;
        }
        services.statistics().add(Event.UNDECODABLE);
        LOG.error(
                "Cannot decode the transaction state in system.paxos with token(row_key) = {} and cf_id = {}: {}. It is"
                        + " replaced with another replica's copy if one is intact; otherwise requests for this partition"
                        + " fail (see manual/cql/transactions.md)",
                Long.toString(key.token()), // the redacted log keeps numbers
                key.table(),
                cause.getMessage());
    }

    private static List<Holder> holders(LocalRegisters.Copy copy) {
        List<Holder> holders = new ArrayList<>(2);
        addHolder(PartitionState.of(copy.committed()), holders);
        RegisterChange uncommitted = copy.uncommitted();
        if (uncommitted != null) {
            addHolder(PartitionStateCodec.decode(uncommitted.value()), holders);
        }
        return holders;
    }

    private static void addHolder(PartitionState state, List<Holder> holders) {
        if (state.holder() != null) {
            holders.add(state.holder());
        }
    }

    private boolean isOverdue(Suspect suspect) {
        long idleMillis =
                TimeUnit.NANOSECONDS.toMillis(
                        services.nanoTime() - suspect.register().sinceNanos());
        return suspect.holders().stream()
                .map(Holder::lease)
                .allMatch(lease ->
                        idleMillis >= lease.millis() && lease.epoch() <= services.calls().epoch());
    }

    private void work() {
        try {
            for (Suspect suspect = suspects.poll(); suspect != null; suspect = suspects.poll()) {
                try {
                    if (recover(suspect)) {
                        watchList.settled(suspect.register());
                    }
                } catch (RuntimeException e) {
                    warn(suspect.register().key().toString(), e);
                } finally {
                    inProgress.remove(suspect.register().key());
                }
            }
        } finally {
            workers.decrementAndGet();
        }
    }

    /// The local copy may be stale, so a quorum says who holds the partition. A holder that this replica has not seen is
    /// left to those that have.
    ///
    /// @return false if another region has yet to recover its holder
    private boolean recover(Suspect suspect) {
        PaxosKey key = suspect.register().key();
        String group = groupOf(suspect);
        if (group == null) {
            return true;
        }
        PartitionAddress address = new PartitionAddress(group, key);
        Completion completion = new Completion(services, services.newSession());
        if (suspect.isUndecodable()) {
            heal(completion, address);
            return true;
        }
        for (Holder seen : suspect.holders()) {
            // Before the read can revive a lost proposal.
            if (completion.hasEnded(address, seen) && !Scopes.isForeign(services, seen)) {
                completion.decide(seen);
            }
        }
        PartitionState state = completion.read(address);
        Holder holder = state == null ? null : state.holder();
        if (holder != null
                && suspect.holders().stream()
                        .anyMatch(seen -> seen.attempt().equals(holder.attempt()))) {
            if (Scopes.isForeign(services, holder)) {
                return false;
            }
            completion.recover(address, holder);
        }
        // It has no TTL, so on a replica that has missed the release it would outlive the release.
        Register stale = suspect.copy().committed();
        if (stale.isHeld()) {
            writeLocally(LocalRegisters.deletion(key, stale, services.calls().nowSeconds()));
        }
        LocalRegisters.Copy copy = suspect.copy();
        if (copy.hasStaleProposal(services.wallMicros())) { // finished by now, or void
            writeLocally(
                    LocalRegisters.deletion(key, copy.accepted(), services.calls().nowSeconds()));
        }
        return true;
    }

    /// Without an intact copy it gives up until the next scan. Too few replicas are a reason to retry.
    private void heal(Completion completion, PartitionAddress address) {
        try {
            completion.rewrite(address);
        } catch (CqlException e) {
            if (e.code() != ErrorCode.WRITE_FAILURE) {
                throw e;
            }
            LOG.debug("The undecodable transaction state of {} was not replaced", address.key(), e);
        }
    }

    /// Null if the table has been dropped, and no other table depends on this register.
    private @Nullable String groupOf(Suspect suspect) {
        ReplicatedTable table = services.table(suspect.register().key().table());
        if (table != null) {
            return table.group();
        }
        return suspect.holders().isEmpty() ? null : suspect.holders().getFirst().lease().group();
    }

    private void writeLocally(ByteWriter mutation) {
        ByteWriter payload = WritePayload.begin(Durability.CONFIGURED);
        WritePayload.add(payload, PaxosStateRow.table(), mutation.array(), 0, mutation.length());
        WriteCallback end =
                WriteCallback.of(() -> {}, failure -> warn("a write to system.paxos", failure));
        services.calls().localWrites().admit(payload.toArray(), WriteOrigin.CLIENT, end);
    }

    private void warn(String subject, Throwable failure) {
        if (services.calls().mayLog("transaction recovery")) {
            LOG.warn(
                    "Recovery of unfinished transactions failed for {}: {}; it will be retried",
                    subject,
                    failure.getMessage(),
                    failure instanceof CqlException ? null : failure);
        }
    }
}
