package io.helenus.test.simulation.machine.disk;

import static io.helenus.test.simulation.machine.World.MICRO;
import static io.helenus.test.simulation.machine.World.MILLI;
import static io.helenus.test.simulation.machine.World.SECOND;

import io.helenus.engine.util.loop.HandoffEventLoop;
import io.helenus.engine.util.threads.CurrentLoop;
import io.helenus.test.simulation.machine.Chance;
import io.helenus.test.simulation.machine.Host;
import io.helenus.test.simulation.machine.SystemCalls;
import io.helenus.test.simulation.machine.World;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// A mounted file system and its faults.
public final class Disk {
    public static final Path MOUNTS = Path.of("/simulated");

    private static final long WRITEBACK_NANOS = 30 * SECOND;

    private record JournalEntry(long time, Runnable undo) {}

    /// The content of a disk at one moment, including what was not synced.
    public static final class Image {
        private final Inode root;

        private Image(Inode root) {
            this.root = root;
        }
    }

    public final Path path;

    ObjIntConsumer<Path> readObserver = (_, _) -> {};

    final World world;
    private final Chance chance;
    private final Inode root;
    private final Inode mountPoint;
    private final Deque<JournalEntry> journal = new ArrayDeque<>();
    private long inodes;
    private @Nullable Path fullDirectory;
    private long usableBytes = DiskStore.BYTES;
    private boolean losesAllUnsynced;
    private Predicate<Host> isUnmounted = _ -> false;
    private double failureProbability;
    private long latencyMax;
    private long syncNanosMax = 3 * MILLI;
    private boolean isHung;
    private @Nullable Consumer<Path> observer;
    private @Nullable BiPredicate<DiskOperation, Path> failing;

    public Disk(World world, String name) {
        this.world = world;
        path = MOUNTS.resolve(name);
        chance = Chance.of(world.seed, "disk " + name);
        root = newInode(true);
        mountPoint = newInode(true);
    }

    /// A full disk refuses to create or extend files.
    public void setFull(boolean full) {
        fullDirectory = full ? path : null;
    }

    /// As if a directory were on a full disk of its own.
    public void setFullBelow(Path directory) {
        fullDirectory = directory;
    }

    /// The free space that it reports unless it is full. Writes do not reduce it.
    public void setUsableBytes(long bytes) {
        usableBytes = bytes;
    }

    /// These hosts see the empty directory below the mount.
    public void setUnmounted(Predicate<Host> hosts) {
        isUnmounted = hosts;
    }

    /// Of each operation failing with an I/O error.
    public void setFailureProbability(double probability) {
        failureProbability = probability;
    }

    /// The operations that fail with `EIO`; null for none. Only a failed fsync has an effect. The predicate runs once before each
    /// operation, on its thread, and may kill the calling process. A rename passes its target.
    public void setFailing(@Nullable BiPredicate<DiskOperation, Path> operations) {
        failing = operations;
    }

    /// Delays each operation by up to this time.
    public void setLatency(long nanosMax) {
        latencyMax = nanosMax;
    }

    /// An fsync takes a random time between 100 µs and this.
    public void setSyncTime(long nanosMax) {
        syncNanosMax = nanosMax;
    }

    /// A hung disk completes no read, write or fsync until it resumes.
    public void setHung(boolean hung) {
        isHung = hung;
    }

    /// The observer runs before each fsync and each change of a directory, and may kill the calling process.
    public void setObserver(@Nullable Consumer<Path> observer) {
        this.observer = observer;
    }

    /// The observer gets the file and the size of each read.
    public void setReadObserver(ObjIntConsumer<Path> observer) {
        readObserver = observer;
    }

    /// From now on a power loss takes all that it may, instead of a random part.
    public void loseAllUnsynced() {
        losesAllUnsynced = true;
    }

    public void losePower() {
        for (int lost = losesAllUnsynced ? journal.size() : chance.nextInt(journal.size() + 1);
                lost > 0 && isRecent(journal.getLast().time());
                lost--) {
            journal.removeLast().undo().run();
        }
        journal.clear();
        forEachFile(
                path,
                root,
                (_, file) -> file.losePower(chance, losesAllUnsynced, !isRecent(file.modified)));
    }

    private boolean isRecent(long time) {
        return world.now() - time < WRITEBACK_NANOS;
    }

    /// All files, whatever the faults. Takes no time.
    public List<Path> files() {
        List<Path> all = new ArrayList<>();
        forEachFile(path, root, (name, _) -> all.add(name));
        return all;
    }

    /// Takes no time.
    public Image image() {
        return new Image(copy(root, false, new HashMap<>()));
    }

    /// Replaces the whole content, durably. No process may have a file open.
    ///
    /// @param asFileCopy whether files get new inodes and change times, as from `cp`. The rollback of a virtual machine
    ///     keeps them
    public void restore(Image image, boolean asFileCopy) {
        journal.clear();
        root.entries.clear();
        root.entries.putAll(copy(image.root, asFileCopy, new HashMap<>()).entries);
    }

    /// @param copies by inode number, to preserve hard links
    private Inode copy(Inode original, boolean isNew, Map<Long, Inode> copies) {
        if (copies.containsKey(original.number)) {
            return copies.get(original.number);
        }
        boolean isDirectory = original.entries != null;
        Inode copy =
                isNew
                        ? newInode(isDirectory)
                        : new Inode(original.number, isDirectory, original.modified);
        copies.put(original.number, copy);
        inodes = Math.max(inodes, copy.number); // the image may be of another disk
        if (isDirectory) {
            original.entries.forEach(
                    (name, child) -> copy.entries.put(name, copy(child, isNew, copies)));
        } else {
            copy.write(ByteBuffer.wrap(original.bytes, 0, original.size), 0);
            copy.beginSync().run();
        }
        return copy;
    }

    /// Empty if there is no such file. Takes no time, whatever the faults.
    public byte[] contentOf(Path name) {
        Inode file = find(name);
        return file == null ? new byte[0] : Arrays.copyOf(file.bytes, file.size);
    }

    /// Flips a bit of a file.
    public void corrupt(Path name) {
        Inode file = find(name);
        if (file != null && file.size > 0) {
            corrupt(name, chance.nextInt(file.size));
        }
    }

    public void corrupt(Path name, int at) {
        Inode file = find(name);
        file.write(ByteBuffer.wrap(new byte[] {(byte) (file.bytes[at] ^ 1)}), at);
        file.beginSync().run();
    }

    private static void forEachFile(Path name, Inode inode, BiConsumer<Path, Inode> action) {
        if (inode.entries == null) {
            action.accept(name, inode);
        } else {
            inode.entries.forEach((child, each) -> forEachFile(name.resolve(child), each, action));
        }
    }

    int countNames(Inode file) {
        int[] count = {0};
        forEachFile(path, root, (_, inode) -> count[0] += inode.equals(file) ? 1 : 0);
        return count[0];
    }

    Inode newInode(boolean isDirectory) {
        return new Inode(++inodes, isDirectory, world.now());
    }

    long usableBytes() {
        return fullDirectory != null ? 0 : usableBytes;
    }

    boolean isMounted() {
        return !isUnmounted.test(world.process().host);
    }

    @Nullable Inode find(Path name) {
        Inode inode = isMounted() ? root : mountPoint;
        for (int i = path.getNameCount(); inode != null && i < name.getNameCount(); i++) {
            inode = inode.entries == null ? null : inode.entries.get(name.getName(i).toString());
        }
        return inode;
    }

    Inode get(Path name) throws NoSuchFileException {
        Inode inode = find(name);
        if (inode == null) {
            throw new NoSuchFileException(name.toString());
        }
        return inode;
    }

    Map<String, Inode> entriesOf(Path directory) throws IOException {
        Map<String, Inode> entries = get(directory).entries;
        if (entries == null) {
            throw new NotDirectoryException(directory.toString());
        }
        return entries;
    }

    /// Waits while the disk hangs. Any operation may, so one by a thread that owns an event loop fails the run.
    void awaitResponsive(Path name) {
        if (Thread.currentThread().getName().startsWith("helenus-loop") && !isInHandoffCall()) {
            world.fail(new AssertionError("An event loop accesses " + name));
        }
        while (isHung) {
            world.sleep(10 * MILLI);
        }
    }

    private static boolean isInHandoffCall() {
        return CurrentLoop.executor() instanceof HandoffEventLoop loop && !loop.inEventLoop();
    }

    /// The latency and the failure of any operation.
    void access(DiskOperation operation, Path name) throws IOException {
        awaitResponsive(name);
        if (latencyMax > 0) {
            world.sleep(chance.spread(latencyMax / 100, latencyMax));
        } else {
            SystemCalls.preempt();
        }
        if (chance.happens(failureProbability)) {
            throw ioError(name);
        }
        requireWorking(operation, name);
    }

    void requireWorking(DiskOperation operation, Path name) throws IOException {
        if (failing != null && failing.test(operation, name)) {
            throw ioError(name);
        }
    }

    private static IOException ioError(Path name) {
        return new FileSystemException(name.toString(), null, "Input/output error");
    }

    void beforeChange(DiskOperation operation, Path name) throws IOException {
        access(operation, name);
        if (observer != null) {
            observer.accept(name);
        }
    }

    void requireSpace(Path name) throws IOException {
        if (fullDirectory != null && name.startsWith(fullDirectory)) {
            throw new IOException("No space left on device");
        }
    }

    void sync(Path name, Inode inode) throws IOException {
        try {
            beforeChange(DiskOperation.SYNC, name);
        } catch (IOException e) {
            inode.failSync(chance);
            throw e;
        }
        long start = world.now();
        Runnable completion = inode.beginSync();
        world.sleep(chance.nextLong(100 * MICRO, syncNanosMax));
        completion.run();
        while (inode.entries != null && !journal.isEmpty() && journal.getFirst().time() <= start) {
            journal.removeFirst();
        }
    }

    void link(Path name, Inode inode) throws IOException {
        if (find(name) != null) {
            throw new FileAlreadyExistsException(name.toString());
        }
        requireSpace(name);
        journal.add(new JournalEntry(world.now(), set(name, inode)));
    }

    void unlink(Path name) throws IOException {
        requireEmpty(name, get(name));
        journal.add(new JournalEntry(world.now(), set(name, null)));
    }

    void rename(Path from, Path to) throws IOException {
        Inode inode = get(from);
        Inode replaced = find(to);
        if (inode.equals(replaced)) {
            return;
        }
        requireEmpty(to, replaced);
        Runnable undoLink = set(to, inode);
        Runnable undoUnlink = set(from, null);
        journal.add(
                new JournalEntry(
                        world.now(),
                        () -> {
                            undoUnlink.run();
                            undoLink.run();
                        }));
    }

    private static void requireEmpty(Path name, @Nullable Inode inode)
            throws DirectoryNotEmptyException {
        if (inode != null && inode.entries != null && !inode.entries.isEmpty()) {
            throw new DirectoryNotEmptyException(name.toString());
        }
    }

    /// Returns how to undo it.
    private Runnable set(Path name, @Nullable Inode inode) throws IOException {
        Map<String, Inode> entries = entriesOf(name.getParent());
        String key = name.getFileName().toString();
        Inode before = inode == null ? entries.remove(key) : entries.put(key, inode);
        get(name.getParent()).modified = world.now();
        return () -> entries.compute(key, (_, _) -> before);
    }
}
