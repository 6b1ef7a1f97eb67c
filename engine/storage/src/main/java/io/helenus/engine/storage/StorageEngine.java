package io.helenus.engine.storage;

import io.helenus.commitlog.CommitLog;
import io.helenus.commitlog.CommitLogException;
import io.helenus.commitlog.CommitLogListener;
import io.helenus.commitlog.CommitLogStats;
import io.helenus.commitlog.LogPosition;
import io.helenus.commitlog.ReplayOptions;
import io.helenus.commitlog.ReplayReport;
import io.helenus.engine.storage.budget.SortMemory;
import io.helenus.engine.storage.coverage.NodeCoverage;
import io.helenus.engine.storage.directory.Generations;
import io.helenus.engine.storage.files.StorageFiles;
import io.helenus.engine.storage.index.cache.VectorMemory;
import io.helenus.engine.storage.lifecycle.StorageResources;
import io.helenus.engine.storage.lifecycle.ViewPins;
import io.helenus.engine.storage.lookup.Lookup;
import io.helenus.engine.storage.memtable.MemtableMemory;
import io.helenus.engine.storage.memtable.MemtableReaders;
import io.helenus.engine.storage.mutation.MutationReader;
import io.helenus.engine.storage.mutation.WriteCallback;
import io.helenus.engine.storage.read.NodeReadWork;
import io.helenus.engine.storage.read.ReadWork;
import io.helenus.engine.storage.write.ArrivalMarks;
import io.helenus.engine.storage.write.Durability;
import io.helenus.engine.storage.write.LogOrigin;
import io.helenus.engine.storage.write.SchemaGate;
import io.helenus.engine.storage.write.WriteRefusals;
import io.helenus.engine.util.shortcut.Shortcuts;
import io.helenus.sstable.cache.BlockCache;
import io.helenus.sstable.file.CorruptSSTableException;
import io.helenus.sstable.model.ByteWriter;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A node's storage engine: its tables, their shared commit log, and one memory budget for all memtables.
///
/// To start it, construct it, call [TableRegistry#open] for each table of the schema, open the commit log with
/// [#highestFlushedPosition] and [#logListener], and call [#start], which replays the log. After that any thread may
/// write and read, and tables may be added and removed.
///
/// **A write** enters the table's write group, is appended to the commit log, is applied to the memtable and leaves the
/// group. If it needs no sync, all of this happens within the call, unless another thread is writing to the same
/// stripe, or the caller is an event loop or the like. [LoggedWrites] says which threads do it in the other cases.
///
/// **Flushes** run on the environment's executor. The largest memtable is flushed when memtables use half of their
/// budget. When the commit log exceeds its limit, the memtables that hold its oldest segments are flushed. [#tick]
/// flushes those whose flush period has elapsed. While writers are ahead of the flushes, [#mayWrite] returns false; see
/// [MemtableMemory].
public final class StorageEngine implements AutoCloseable {

    private final NodeCoverage coverage = new NodeCoverage();
    private volatile Healer healer = new Healer() {};
    private final StorageOptions options;
    private final StorageEnvironment environment;
    private final StorageBudgets budgets;
    private final MemtableMemory memory;
    private final FlushScheduler flushes;
    private final WriteRefusals refusals = new WriteRefusals();
    public final SchemaGate schemaGate = new SchemaGate();
    private final Shortcuts shortcuts = new Shortcuts();
    private final NodeReadWork readWork = new NodeReadWork();
    private final LoggedWrites writes;
    private final List<Consumer<WriteBatch>> syncedWriteObservers = new CopyOnWriteArrayList<>();
    private final StorageResources resources;
    private final Generations generations;
    private final TableRegistry registry;

    private @Nullable LogOrigin logOrigin; // of the thread that starts the node
    private volatile @Nullable CommitLog log; // set once, by start
    private volatile boolean started;
    private volatile long replayedTo;
    private volatile long replayedMutations;
    private volatile Executor replayWorkers = Runnable::run;
    private volatile boolean backingUp;
    private volatile BooleanSupplier mayAppendEdits = () -> false;
    private final Snapshots snapshots;
    private final LogErasure logErasure = new LogErasure(this);
    private volatile UnloggedChanges unlogged = UnloggedChanges.IGNORED;
    private volatile Consumer<TableStore> filesListener = _ -> {};

    public StorageEngine(
            StorageOptions options, StorageEnvironment environment, BlockCache blockCache) {
        this.options = options;
        registry = new TableRegistry(this, options.dataDirectory());
        this.environment = environment;
        resources =
                new StorageResources(
                        environment.files(),
                        blockCache,
                        new VectorMemory(blockCache),
                        new SortMemory(options.heapBytes()),
                        new MemtableReaders(),
                        new ViewPins(environment.executor()),
                        environment.wallMicros());
        flushes = new FlushScheduler(this);
        budgets = new StorageBudgets(options, environment, flushes, resources.readers());
        memory = budgets.memtables();
        writes = new LoggedWrites(refusals, flushes);
        generations = new Generations(environment.wallMicros(), environment.random());
        snapshots = new Snapshots(this);
    }

    // ---- Tables

    public TableRegistry registry() {
        return registry;
    }

    /// Null does not mean that the table has been dropped; see [#lookup].
    public @Nullable TableStore table(UUID id) {
        return registry.get(id);
    }

    /// Finds a table of a schema that this node has reached. Allocates nothing if it is open.
    public Lookup<TableStore> lookup(UUID id) {
        return registry.lookup(id);
    }

    /// All open tables, in order of id.
    public Collection<TableStore> tables() {
        return List.copyOf(registry.all());
    }

    public Snapshots snapshots() {
        return snapshots;
    }

    /// @param isAllowed whether the feature level allows manifest seals and appends to `verified`. It may not during
    ///     the commit log replay of an older release. Must not block
    public void appendEditsWhen(BooleanSupplier isAllowed) {
        mayAppendEdits = isAllowed;
    }

    boolean mayAppendEdits() {
        return mayAppendEdits.getAsBoolean();
    }

    /// Whether flushed files are also kept in `backups`, until they are deleted there by hand.
    public boolean isBackingUp() {
        return backingUp;
    }

    public void setBackingUp(boolean keep) {
        backingUp = keep;
    }

    // ---- Starting

    /// Where new log records must come after; for `CommitLogOptions.withStartAfter`.
    public long highestFlushedPosition() {
        return registry.all().stream()
                .mapToLong(TableStore::flushedPosition)
                .max()
                .orElse(LogPosition.ZERO);
    }

    /// Has [#start] refuse writes of a later schema, and keep those to tables that nobody knows.
    public void expectLogOf(LogOrigin origin) {
        logOrigin = origin;
    }

    /// To be given to the commit log when it is opened.
    public CommitLogListener logListener() {
        return new CommitLogEvents(listener(), flushes);
    }

    /// Takes the log into use and replays it: each mutation that its table has neither flushed nor
    /// truncated is applied to a memtable. Flushes where memory runs out.
    ///
    /// @param lanes how many tasks are given to the executor at a time, at most
    /// @param workers applies batches of mutations and flushes, and must run every task
    public ReplayReport start(
            CommitLog opened, ReplayOptions replayOptions, int lanes, Executor workers)
            throws IOException {
        if (log != null) {
            throw new IllegalStateException("Storage has been started");
        }
        snapshots.tidy();
        budgets.load();
        log = opened;
        replayWorkers = workers;
        LogReplay replay =
                new LogReplay(
                        this,
                        registry::isRefused,
                        logOrigin,
                        replayOptions.onDamage() == ReplayOptions.OnDamage.IGNORE,
                        lanes,
                        workers);
        try {
            ReplayReport report = opened.replay(replay::visit, replayOptions);
            replay.drain();
            replayedMutations = replay.taken();
            started = true;
            writes.begin(opened);
            return report;
        } finally {
            replay.await();
        }
    }

    /// How many mutations of the commit log were in no file when the storage was started.
    public long replayedMutations() {
        return replayedMutations;
    }

    /// Up to here all of the log is in memtables or files.
    void replayedTo(long position) {
        replayedTo = position;
    }

    // ---- Reading

    /// For one thread.
    public ReadContext newReadContext() {
        return new ReadContext(
                resources.pins(), resources.readers(), budgets.scanMemory, shortcuts, readWork);
    }

    /// The work of all reads since the start, including those that precede a write.
    public ReadWork readWork() {
        return readWork.total();
    }

    /// Lets tests switch the node's optimizations off.
    public Shortcuts shortcuts() {
        return shortcuts;
    }

    /// From now on damage is reported to a healer. It has to look for earlier damage itself.
    public void healWith(Healer started) {
        healer = started;
    }

    public NodeCoverage coverage() {
        return coverage;
    }

    Healer healer() {
        return healer;
    }

    /// Says that a cursor met damage, so that the file is reported and no longer compacted.
    public void noteDamage(CorruptSSTableException damage) {
        for (TableStore table : registry.all()) {
            for (SSTable sstable : table.sstables()) {
                if (sstable.path().equals(damage.file())) {
                    sstable.noteDamage(damage);
                }
                table.indexes().noteDamage(sstable, damage);
            }
        }
    }

    // ---- Writing

    /// Writes one mutation, as durably as `commitlog_sync` says.
    ///
    /// @param later notified if this returns `LATER`
    /// @throws CommitLogException if the log has failed or is full: nothing was written
    /// @throws MissingViewUpdatesException if others follow the table: nothing was written
    public WriteOutcome write(TableStore table, ByteWriter mutation, WriteCallback later) {
        return write(table, mutation.array(), 0, mutation.length(), later);
    }

    public WriteOutcome write(
            TableStore table, byte[] mutation, int offset, int length, WriteCallback later) {
        if (!schemaGate.admits(MutationReader.schemaEpoch(mutation, offset, length))) {
            return write(new WriteBatch().add(table, mutation, offset, length), later);
        }
        return writes.write(table, mutation, offset, length, later);
    }

    /// Writes several mutations as one record of the log. They become visible one by one.
    public WriteOutcome write(WriteBatch batch, WriteCallback later) {
        return write(batch, Durability.CONFIGURED, later);
    }

    public WriteOutcome write(WriteBatch batch, Durability durability, WriteCallback later) {
        if (!schemaGate.admits(batch.schemaEpoch())) {
            WriteBatch copy = batch.copy();
            BooleanSupplier again = () -> write(copy, durability, later) == WriteOutcome.APPLIED;
            schemaGate.hold(copy.schemaEpoch(), copy.bytes(), again, later);
            return WriteOutcome.LATER;
        }
        if (durability == Durability.DURABLE && !syncedWriteObservers.isEmpty()) {
            syncedWriteObservers.forEach(observer -> observer.accept(batch));
        }
        return writes.write(batch, durability, later);
    }

    /// Modifiable. Each is called with every batch that is written as [Durability#DURABLE], before the write, and must not block.
    public List<Consumer<WriteBatch>> syncedWriteObservers() {
        return syncedWriteObservers;
    }

    /// From now on writes are refused, until [#allowWrites] for the same cause; those that have begun
    /// end as they would.
    public void refuseWrites(String cause, String reason) {
        refusals.add(cause, reason);
    }

    /// Why writes are refused; null if they are taken.
    public @Nullable String writeRefusal() {
        return refusals.reason();
    }

    /// Takes a refusal back. Others stay.
    public void allowWrites(String cause) {
        refusals.remove(cause);
    }

    /// How long a record of the log can be, that has all parts of a batch.
    public int recordBytesMax() {
        CommitLog opened = log;
        return opened == null ? Integer.MAX_VALUE : opened.options().recordBytesMax();
    }

    /// Whether storage keeps up. If not, take in no more work and ask again in [#whenMayWrite]. It says
    /// yes when memory is full and flushing fails, so that the write that follows can say why.
    public boolean mayWrite() {
        CommitLog opened = log;
        return (memory.admits() || flushes.isStuck()) && (opened == null || opened.mayAppend());
    }

    /// Runs the callback, on some thread of storage, when [#mayWrite] is worth asking again.
    public void whenMayWrite(Runnable callback) {
        CommitLog opened = log;
        if (memory.admits() && opened != null && !opened.mayAppend()) {
            opened.whenMayAppend(0, callback);
        } else {
            memory.whenRoom(callback);
        }
    }

    // ---- Flushing

    /// Flushes all tables that have something.
    public CompletableFuture<Void> flushAll() {
        return flushes.flush(registry.all());
    }

    /// Flushes the tables that have writes which are not in the commit log, and would end with the process.
    public CompletableFuture<Void> flushUnlogged() {
        return flushes.flushUnlogged();
    }

    /// Makes every write that has been applied survive a power loss: fsyncs the commit log, and flushes the tables that
    /// bypass it. For a thread that may lock.
    public CompletableFuture<Void> sync() {
        return CompletableFuture.allOf(writes.sync(), flushUnlogged());
    }

    /// The same for the commit log alone.
    public CompletableFuture<Void> syncLog() {
        return writes.sync();
    }

    /// Begins to remove the present records of the commit log from the disk; see [CommitLog#erase].
    ///
    /// @return tells whether they are gone
    public BooleanSupplier eraseLog() {
        CommitLog opened = Objects.requireNonNull(log);
        long position = opened.position();
        opened.erase();
        return () -> !opened.isReadableFrom(position);
    }

    /// Retries failed flushes and starts periodic ones. Call it about once a second, on a thread that may lock.
    public void tick() {
        flushes.tick();
        CommitLog opened = log;
        if (started && opened != null) {
            logErasure.tick(opened);
        }
        budgets.tick(executor(), registry.all());
    }

    /// Sets the listener for each flush, and of all else that changes a table's files. Called by the
    /// thread that did it; must not block.
    public void onFilesChanged(Consumer<TableStore> listener) {
        filesListener = listener;
    }

    public void filesChanged(TableStore table) {
        filesListener.accept(table);
    }

    /// For the archive: from now on the commit log has [ArrivalMarks], and the listener learns what bypasses it.
    public void archiveWith(UnloggedChanges listener) {
        unlogged = listener;
        writes.markArrivals(new ArrivalMarks(environment.wallMicros()));
    }

    // ---- For the tables

    public UnloggedChanges unloggedChanges() {
        return unlogged;
    }

    /// Whether `commitlog_sync` makes each logged write wait for an fsync.
    public boolean syncsEveryWrite() {
        return writes.syncsEveryWrite();
    }

    /// Null before [#start].
    public @Nullable CommitLogStats logStats() {
        CommitLog opened = log;
        return opened == null ? null : opened.stats();
    }

    /// A position that no later append will get, and that everything applied so far has reached.
    public long logPosition() {
        CommitLog opened = log;
        if (opened == null) {
            return LogPosition.ZERO;
        }
        return started ? opened.position() : replayedTo;
    }

    /// False while the log is replayed; that thread looks after memory itself.
    public boolean isStarted() {
        return started;
    }

    void markClean(UUID table, long upTo) {
        CommitLog opened = log;
        if (opened != null) {
            opened.markClean(table.getMostSignificantBits(), table.getLeastSignificantBits(), upTo);
        }
    }

    public StorageBudgets budgets() {
        return budgets;
    }

    public StorageFiles files() {
        return environment.files();
    }

    public BlockCache blockCache() {
        return resources.blockCache();
    }

    /// Moves short work that requests would otherwise do, or wait for, to an executor that runs no flushes.
    public void useBackground(Executor executor) {
        memory.useBackground(executor);
        blockCache().allocateOn(executor);
    }

    FlushScheduler flushScheduler() {
        return flushes;
    }

    /// What memtables use now, those that are being flushed included.
    public long memtableBytes() {
        return memory.used();
    }

    /// How many views may be open at a time without a new one being made: one for each open read
    /// context that has read, or more.
    public int pinSlots() {
        return resources.pins().slots();
    }

    public StorageOptions options() {
        return options;
    }

    StorageResources resources() {
        return resources;
    }

    Generations generations() {
        return generations;
    }

    /// Until all is replayed, those who apply it also flush.
    public Executor executor() {
        return started ? environment.executor() : replayWorkers;
    }

    public StorageListener listener() {
        return environment.listener();
    }

    public long nanoTime() {
        return environment.nanoClock().getAsLong();
    }

    public long wallMicros() {
        return environment.wallMicros().getAsLong();
    }

    /// Closes all tables; flushes nothing: for a clean shutdown wait for [#flushAll] before. The commit
    /// log belongs to the caller that opened it.
    @Override
    public void close() throws IOException {
        try {
            registry.closeAll();
        } finally {
            budgets.close();
        }
    }
}
