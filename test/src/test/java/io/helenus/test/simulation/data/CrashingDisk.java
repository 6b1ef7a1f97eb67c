package io.helenus.test.simulation.data;

import io.helenus.commitlog.files.LogFile;
import io.helenus.commitlog.files.LogFiles;
import io.helenus.engine.storage.files.StorageFiles;
import io.helenus.engine.storage.metadatalog.MetadataFiles;
import io.helenus.sstable.file.BlockFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// The files of a node, in memory. When the process ends, all that it has written is there for the next one; when
/// power is lost, the last writes to each file and the last changes of names may be gone, as far as they were not
/// forced. What was open before is of no use after either. It may be full for a while, and damage files.
public final class CrashingDisk implements StorageFiles, LogFiles {
    private static final byte[] NOTHING = {};
    private static final int FIRST_BLOCK_OFFSET = 100;

    /// What was there before a write.
    private static final class Replaced {
        final int at;
        final byte[] bytes;
        final int fileBytes;

        Replaced(int at, byte[] bytes, int fileBytes) {
            this.at = at;
            this.bytes = bytes;
            this.fileBytes = fileBytes;
        }
    }

    /// The bytes of a file, whatever its names are.
    private static final class Content {
        private byte[] bytes = NOTHING;
        private int length;
        private final List<Replaced> unforced = new ArrayList<>();

        void write(ByteBuffer source, int at) {
            int end = at + source.remaining();
            byte[] before =
                    at < length ? Arrays.copyOfRange(bytes, at, Math.min(end, length)) : NOTHING;
            unforced.add(new Replaced(at, before, length));
            if (end > bytes.length) {
                bytes = Arrays.copyOf(bytes, Math.max(end, 2 * bytes.length));
            }
            source.get(bytes, at, source.remaining());
            length = Math.max(length, end);
        }

        void truncate(int size) {
            if (size < length) {
                unforced.add(new Replaced(size, Arrays.copyOfRange(bytes, size, length), length));
                Arrays.fill(bytes, size, length, (byte) 0);
                length = size;
            }
        }

        /// Takes back the last ones of what was not forced.
        void lose(RandomGenerator random, boolean losesAll) {
            int kept = losesAll ? 0 : random.nextInt(unforced.size() + 1);
            for (Replaced old : unforced.subList(kept, unforced.size()).reversed()) {
                Arrays.fill(bytes, Math.min(old.fileBytes, length), length, (byte) 0);
                System.arraycopy(old.bytes, 0, bytes, old.at, old.bytes.length);
                length = old.fileBytes;
            }
            unforced.clear();
        }
    }

    /// A name has come, gone, or means another file.
    private record Renamed(Path name, @Nullable Content before) {}

    private final RandomGenerator random;
    private final Map<Path, Map<Path, Content>> directories = new TreeMap<>();
    private final List<List<Renamed>> unforced = new ArrayList<>(); // each list at once
    private int life;
    private boolean isFull;
    private long usableBytes = Long.MAX_VALUE;
    private boolean losesAllUnsynced;
    private boolean wasAtFault;

    CrashingDisk(RandomGenerator random) {
        this.random = random;
    }

    /// The process that had files open is no more.
    void processEnded() {
        life++;
    }

    void powerLost() {
        life++;
        int kept = random.nextInt(unforced.size() + 1);
        for (List<Renamed> change : unforced.subList(kept, unforced.size()).reversed()) {
            change.reversed().forEach(each -> name(each.name, each.before));
        }
        unforced.clear();
        directories
                .values()
                .forEach(files ->
                        files.values().forEach(file -> file.lose(random, losesAllUnsynced)));
    }

    /// From now on a power loss takes every write that was not fsynced, not only some.
    public void loseAllUnsynced() {
        losesAllUnsynced = true;
    }

    /// Whether files can neither come nor grow.
    /// What it reports as free while it is not full.
    public void setUsableBytes(long bytes) {
        usableBytes = bytes;
    }

    public void setFull(boolean full) {
        isFull = full;
        wasAtFault |= full;
    }

    /// Changes a bit of one of some files.
    ///
    /// @return which; null if there is none
    @Nullable Path damage(Predicate<Path> of) {
        List<Content> found = new ArrayList<>();
        List<Path> paths = new ArrayList<>();
        directories.forEach((directory, files) ->
                files.forEach((path, content) -> {
                    if (content.length > 0 && of.test(path)) {
                        found.add(content);
                        paths.add(path);
                    }
                }));
        if (found.isEmpty()) {
            return null;
        }
        int chosen = random.nextInt(found.size());
        Content content = found.get(chosen);
        content.bytes[random.nextInt(content.length)] ^= (byte) (1 << random.nextInt(Byte.SIZE));
        wasAtFault = true;
        return paths.get(chosen);
    }

    /// Flips a bit in the first data block of each SSTable in a directory tree.
    public void corruptFirstBlocks(Path tree) {
        directories.forEach((_, files) ->
                files.forEach((path, content) -> {
                    if (path.startsWith(tree) && path.toString().endsWith(".sst")) {
                        content.bytes[FIRST_BLOCK_OFFSET] ^= 1;
                    }
                }));
        wasAtFault = true;
    }

    /// Whether something may have failed because of it.
    boolean wasAtFault() {
        return wasAtFault;
    }

    private void requireRoom(Path path) throws IOException {
        if (isFull) {
            throw new IOException(path + ": No space left on device");
        }
    }

    private static Path parent(Path path) {
        Path parent = path.getParent();
        if (parent == null) {
            throw new IllegalArgumentException(path + " is in no directory");
        }
        return parent;
    }

    private Map<Path, Content> directoryOf(Path path) throws IOException {
        Map<Path, Content> files = directories.get(parent(path));
        if (files == null) {
            throw new NoSuchFileException(path.toString());
        }
        return files;
    }

    private Content content(Path path) throws IOException {
        Content content = directoryOf(path).get(path);
        if (content == null) {
            throw new NoSuchFileException(path.toString());
        }
        return content;
    }

    /// @return what had the name
    private @Nullable Content name(Path path, @Nullable Content content) {
        Map<Path, Content> files = directories.computeIfAbsent(parent(path), _ -> new TreeMap<>());
        return content == null ? files.remove(path) : files.put(path, content);
    }

    private void rename(Path path, @Nullable Content content) {
        unforced.add(List.of(new Renamed(path, name(path, content))));
    }

    private final class Handle implements BlockFile, LogFile, MetadataFiles.MetadataFile {
        private final Path path;
        private final Content content;
        private final int openedIn = life;

        Handle(Path path, Content content) {
            this.path = path;
            this.content = content;
        }

        private void check() throws IOException {
            if (openedIn != life) {
                throw new IOException(path + " was open when the process ended");
            }
        }

        @Override
        public Path path() {
            return path;
        }

        @Override
        public int read(ByteBuffer target, long position) throws IOException {
            check();
            if (position >= content.length) {
                return -1;
            }
            int count = (int) Math.min(target.remaining(), content.length - position);
            target.put(content.bytes, (int) position, count);
            return count;
        }

        @Override
        public void write(ByteBuffer source) throws IOException {
            write(source, content.length);
        }

        @Override
        public void write(ByteBuffer source, long position) throws IOException {
            check();
            if (position + source.remaining() > content.length) {
                requireRoom(path);
            }
            content.write(source, (int) position);
        }

        @Override
        public void truncate(long size) throws IOException {
            check();
            content.truncate((int) size);
        }

        @Override
        public void force() throws IOException {
            check();
            content.unforced.clear();
        }

        @Override
        public long size() throws IOException {
            check();
            return content.length;
        }

        @Override
        public void close() {}
    }

    private Handle make(Path path) throws IOException {
        Map<Path, Content> _ = directoryOf(path);
        requireRoom(path);
        Content content = new Content();
        rename(path, content);
        return new Handle(path, content);
    }

    private Handle openOrMake(Path path) throws IOException {
        return directoryOf(path).containsKey(path) ? new Handle(path, content(path)) : make(path);
    }

    @Override
    public BlockFile create(Path path) throws IOException {
        if (directoryOf(path).containsKey(path)) {
            throw new FileAlreadyExistsException(path.toString());
        }
        return make(path);
    }

    @Override
    public BlockFile open(Path path) throws IOException {
        return new Handle(path, content(path));
    }

    @Override
    public BlockFile openToAppend(Path path) throws IOException {
        return open(path);
    }

    @Override
    public LogFile openForWrite(Path path) throws IOException {
        return openOrMake(path);
    }

    @Override
    public LogFile openForRead(Path path) throws IOException {
        return new Handle(path, content(path));
    }

    @Override
    public List<Path> list(Path directory) {
        Map<Path, Content> files = directories.get(directory);
        List<Path> found = new ArrayList<>(files == null ? List.of() : files.keySet());
        for (Path each : directories.keySet()) {
            if (directory.equals(each.getParent())) {
                found.add(each);
            }
        }
        found.sort(null);
        return found;
    }

    @Override
    public boolean exists(Path path) {
        if (directories.containsKey(path)) {
            return true;
        }
        Map<Path, Content> files = directories.get(parent(path));
        return files != null && files.containsKey(path);
    }

    @Override
    public boolean isDirectory(Path path) {
        return directories.containsKey(path);
    }

    @Override
    public long lastModifiedMillis(Path path) {
        return 0;
    }

    @Override
    public long usableBytes(Path directory) {
        return isFull ? 0 : usableBytes;
    }

    @Override
    public void createDirectories(Path directory) {
        for (Path made = directory; made != null; made = made.getParent()) {
            var _ = directories.computeIfAbsent(made, _ -> new TreeMap<>());
        }
    }

    @Override
    public void move(Path from, Path to) throws IOException {
        Content content = content(from);
        unforced.add(
                List.of(new Renamed(from, name(from, null)), new Renamed(to, name(to, content))));
    }

    @Override
    public void link(Path existing, Path link) throws IOException {
        rename(link, content(existing));
    }

    @Override
    public void delete(Path path) {
        if (directories.containsKey(path)) {
            directories.remove(path);
        } else if (exists(path)) {
            rename(path, null);
        }
    }

    @Override
    public void forceDirectory(Path directory) {
        unforced.removeIf(change -> directory.equals(change.getFirst().name.getParent()));
    }

    /// A directory as metadata has it.
    MetadataFiles metadata(Path directory) {
        createDirectories(directory);
        return new MetadataFiles() {
            @Override
            public boolean exists(String name) {
                return CrashingDisk.this.exists(directory.resolve(name));
            }

            @Override
            public byte[] read(String name) throws IOException {
                Content content = content(directory.resolve(name));
                return Arrays.copyOf(content.bytes, content.length);
            }

            @Override
            public MetadataFile open(String name) throws IOException {
                return openOrMake(directory.resolve(name));
            }

            @Override
            public void rename(String from, String to) throws IOException {
                move(directory.resolve(from), directory.resolve(to));
            }

            @Override
            public void delete(String name) {
                CrashingDisk.this.delete(directory.resolve(name));
            }

            @Override
            public void forceDirectory() {
                CrashingDisk.this.forceDirectory(directory);
            }

            @Override
            public String describe(String name) {
                return directory.resolve(name).toString();
            }
        };
    }
}
