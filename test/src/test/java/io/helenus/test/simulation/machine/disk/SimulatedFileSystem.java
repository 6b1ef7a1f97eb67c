package io.helenus.test.simulation.machine.disk;

import io.helenus.test.simulation.machine.World;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.AccessMode;
import java.nio.file.CopyOption;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileStore;
import java.nio.file.FileSystem;
import java.nio.file.FileSystemAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.FileAttributeView;
import java.nio.file.attribute.FileTime;
import java.nio.file.spi.FileSystemProvider;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Serves the paths below [Disk#MOUNTS] from the current world's disks. They are paths of the default file system, so
/// settings can name them. Stateless.
public final class SimulatedFileSystem extends FileSystemProvider {
    private static Disk diskOf(Path path) throws NoSuchFileException {
        Disk disk =
                path.equals(Disk.MOUNTS) ? null : World.current().disk(path.getName(1).toString());
        if (disk == null) {
            throw new NoSuchFileException(path.toString());
        }
        return disk;
    }

    private static Disk toRead(DiskOperation operation, Path path) throws IOException {
        Disk disk = diskOf(path);
        disk.access(operation, path);
        return disk;
    }

    private static Disk toChange(DiskOperation operation, Path path) throws IOException {
        Disk disk = diskOf(path);
        disk.beforeChange(operation, path);
        return disk;
    }

    @Override
    public FileChannel newFileChannel(
            Path path, Set<? extends OpenOption> options, FileAttribute<?>... attributes)
            throws IOException {
        boolean appends = options.contains(StandardOpenOption.APPEND);
        boolean creates =
                (options.contains(StandardOpenOption.CREATE_NEW)
                                || options.contains(StandardOpenOption.CREATE))
                        && diskOf(path).find(path) == null;
        Disk disk =
                appends || options.contains(StandardOpenOption.WRITE)
                        ? toChange(creates ? DiskOperation.CREATE : DiskOperation.OPEN, path)
                        : toRead(DiskOperation.OPEN, path);
        if (options.contains(StandardOpenOption.CREATE_NEW)
                || options.contains(StandardOpenOption.CREATE) && disk.find(path) == null) {
            disk.link(path, disk.newInode(false));
        }
        DiskChannel channel = new DiskChannel(disk, path, disk.get(path));
        return options.contains(StandardOpenOption.TRUNCATE_EXISTING)
                ? channel.truncate(0)
                : channel.position(appends ? channel.size() : 0);
    }

    @Override
    public SeekableByteChannel newByteChannel(
            Path path, Set<? extends OpenOption> options, FileAttribute<?>... attributes)
            throws IOException {
        return newFileChannel(path, options, attributes);
    }

    @Override
    public DirectoryStream<Path> newDirectoryStream(
            Path directory, DirectoryStream.Filter<? super Path> filter) throws IOException {
        List<Path> paths = new ArrayList<>();
        Disk disk = toRead(DiskOperation.LIST, directory);
        for (String name : List.copyOf(disk.entriesOf(directory).keySet())) {
            Path path = directory.resolve(name);
            if (filter.accept(path)) {
                paths.add(path);
            }
        }
        return new DirectoryStream<>() {
            @Override
            public Iterator<Path> iterator() {
                return paths.iterator();
            }

            @Override
            public void close() {}
        };
    }

    @Override
    public void createDirectory(Path directory, FileAttribute<?>... attributes) throws IOException {
        Disk disk = toChange(DiskOperation.CREATE, directory);
        disk.link(directory, disk.newInode(true));
    }

    @Override
    public void createLink(Path link, Path existing) throws IOException {
        requireSameDisk(existing, link);
        Disk disk = toChange(DiskOperation.CREATE, link);
        disk.link(link, disk.get(existing));
    }

    @Override
    public void delete(Path path) throws IOException {
        toChange(DiskOperation.DELETE, path).unlink(path);
    }

    @Override
    public void copy(Path source, Path target, CopyOption... options) throws IOException {
        Files.copy(new ByteArrayInputStream(Files.readAllBytes(source)), target, options);
    }

    @Override
    public void move(Path source, Path target, CopyOption... options) throws IOException {
        requireSameDisk(source, target);
        Disk disk = toChange(DiskOperation.RENAME, target);
        if (options.length == 0 && disk.find(target) != null) {
            throw new FileAlreadyExistsException(target.toString());
        }
        disk.rename(source, target);
    }

    private static void requireSameDisk(Path source, Path target) throws IOException {
        if (!diskOf(source).equals(diskOf(target))) {
            throw new FileSystemException(
                    source.toString(), target.toString(), "Invalid cross-device link");
        }
    }

    @Override
    public FileStore getFileStore(Path path) throws IOException {
        return new DiskStore(
                path.equals(Disk.MOUNTS) || !diskOf(path).isMounted() ? null : diskOf(path));
    }

    @Override
    public boolean exists(Path path, LinkOption... options) {
        try {
            return toRead(DiskOperation.STAT, path).find(path) != null;
        } catch (IOException _) {
            return false;
        }
    }

    @Override
    public void checkAccess(Path path, AccessMode... modes) throws IOException {
        toRead(DiskOperation.STAT, path).get(path);
    }

    @Override
    public <A extends BasicFileAttributes> A readAttributes(
            Path path, Class<A> type, LinkOption... options) throws IOException {
        if (type != BasicFileAttributes.class) {
            throw new UnsupportedOperationException(type.getName());
        }
        return type.cast(toRead(DiskOperation.STAT, path).get(path).attributes());
    }

    @Override
    public Map<String, Object> readAttributes(Path path, String attributes, LinkOption... options)
            throws IOException {
        if (attributes.equals("unix:nlink")) {
            Disk disk = toRead(DiskOperation.STAT, path);
            return Map.of("nlink", disk.countNames(disk.get(path)));
        }
        if (!attributes.equals("unix:ctime")) {
            throw new UnsupportedOperationException(attributes);
        }
        return Map.of("ctime", Files.getLastModifiedTime(path));
    }

    @Override
    public boolean isSameFile(Path first, Path second) throws IOException {
        return diskOf(first).get(first).equals(diskOf(second).get(second));
    }

    @Override
    public boolean isHidden(Path path) {
        return false;
    }

    @Override
    public <V extends FileAttributeView> @Nullable V getFileAttributeView(
            Path path, Class<V> type, LinkOption... options) {
        return null;
    }

    @Override
    public void setAttribute(Path path, String attribute, Object value, LinkOption... options)
            throws IOException {
        if (!attribute.equals("lastModifiedTime")) {
            throw new UnsupportedOperationException(attribute);
        }
        toRead(DiskOperation.STAT, path).get(path).modified =
                World.timeOf(((FileTime) value).toInstant());
    }

    @Override
    public String getScheme() {
        return "file";
    }

    @Override
    public FileSystem newFileSystem(URI uri, Map<String, ?> environment) {
        throw new FileSystemAlreadyExistsException();
    }

    @Override
    public FileSystem getFileSystem(URI uri) {
        return FileSystems.getDefault();
    }

    @Override
    public Path getPath(URI uri) {
        return Path.of(uri);
    }
}
