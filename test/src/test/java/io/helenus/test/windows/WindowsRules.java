package io.helenus.test.windows;

import static io.helenus.test.windows.WindowsPath.unwrap;

import java.io.IOException;
import java.net.URI;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.channels.FileChannel;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.AccessMode;
import java.nio.file.CopyOption;
import java.nio.file.DirectoryStream;
import java.nio.file.FileStore;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.FileAttributeView;
import java.nio.file.spi.FileSystemProvider;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import org.jspecify.annotations.Nullable;

/// Refuses what `java.nio.file` cannot do on Windows. Name it in `-Djava.nio.file.spi.DefaultFileSystemProvider`. It
/// finds the open and mapped files of the process in Linux's `/proc`.
///
/// - A directory cannot be opened or replaced, nor renamed while a file in it is open.
/// - An open file can be renamed and deleted, but not replaced.
/// - A mapped file cannot be renamed, deleted or replaced.
/// - There are no POSIX attributes.
///
/// Drive letters, backslashes, case folding and mandatory locks are not modelled.
public final class WindowsRules extends FileSystemProvider {
    private final FileSystemProvider real;
    private final WindowsFileSystem system;
    private final Path process;

    public WindowsRules(FileSystemProvider real) {
        this.real = real;
        FileSystem files = real.getFileSystem(URI.create("file:///"));
        system = new WindowsFileSystem(this, files);
        process = files.getPath("/proc/self");
    }

    private static void denyIf(boolean isDenied, Path path, String reason) throws IOException {
        if (isDenied) {
            throw new AccessDeniedException(path.toString(), null, reason);
        }
    }

    private static void requireBasic(boolean isBasic) {
        if (!isBasic) {
            throw new UnsupportedOperationException("Windows has no POSIX attributes");
        }
    }

    private static Path toOpen(Path path, FileAttribute<?>[] attributes) throws IOException {
        requireBasic(attributes.length == 0);
        denyIf(Files.isDirectory(path), path, "a directory cannot be opened");
        return unwrap(path);
    }

    private Path unmapped(Path path) throws IOException {
        denyIf(
                Files.readString(process.resolve("maps"))
                        .contains(" " + path.toAbsolutePath() + "\n"),
                path,
                "it is mapped");
        return unwrap(path);
    }

    /// Whether the file is open, or one below it.
    private boolean isOpen(Path path) throws IOException {
        try (DirectoryStream<Path> descriptors = Files.newDirectoryStream(process.resolve("fd"))) {
            for (Path descriptor : descriptors) {
                try {
                    if (Files.readSymbolicLink(descriptor)
                            .startsWith(unwrap(path).toAbsolutePath())) {
                        return true;
                    }
                } catch (NoSuchFileException _) {
                    // Another thread has closed it.
                }
            }
        }
        return false;
    }

    private record Listing(List<Path> entries) implements DirectoryStream<Path> {
        @Override
        public Iterator<Path> iterator() {
            return entries.iterator();
        }

        @Override
        public void close() {}
    }

    @Override
    public void move(Path from, Path to, CopyOption... options) throws IOException {
        denyIf(Files.isDirectory(to) || isOpen(to), to, "it cannot be replaced");
        denyIf(Files.isDirectory(from) && isOpen(from), from, "it holds an open file");
        real.move(unmapped(from), unmapped(to), options);
    }

    @Override
    public void delete(Path path) throws IOException {
        real.delete(unmapped(path));
    }

    @Override
    public FileChannel newFileChannel(
            Path path, Set<? extends OpenOption> options, FileAttribute<?>... attributes)
            throws IOException {
        return real.newFileChannel(toOpen(path, attributes), options);
    }

    @Override
    public SeekableByteChannel newByteChannel(
            Path path, Set<? extends OpenOption> options, FileAttribute<?>... attributes)
            throws IOException {
        return newFileChannel(path, options, attributes);
    }

    @Override
    public AsynchronousFileChannel newAsynchronousFileChannel(
            Path path,
            Set<? extends OpenOption> options,
            ExecutorService executor,
            FileAttribute<?>... attributes)
            throws IOException {
        return real.newAsynchronousFileChannel(toOpen(path, attributes), options, executor);
    }

    @Override
    public DirectoryStream<Path> newDirectoryStream(
            Path path, DirectoryStream.Filter<? super Path> filter) throws IOException {
        List<Path> entries = new ArrayList<>();
        try (var found =
                real.newDirectoryStream(unwrap(path), each -> filter.accept(system.wrap(each)))) {
            found.forEach(each -> entries.add(system.wrap(each)));
        }
        return new Listing(entries);
    }

    @Override
    public void createDirectory(Path path, FileAttribute<?>... attributes) throws IOException {
        requireBasic(attributes.length == 0);
        real.createDirectory(unwrap(path));
    }

    @Override
    public void createLink(Path link, Path existing) throws IOException {
        real.createLink(unwrap(link), unwrap(existing));
    }

    @Override
    public void copy(Path from, Path to, CopyOption... options) throws IOException {
        real.copy(unwrap(from), unmapped(to), options);
    }

    @Override
    public <V extends FileAttributeView> @Nullable V getFileAttributeView(
            Path path, Class<V> type, LinkOption... options) {
        return type == BasicFileAttributeView.class
                ? real.getFileAttributeView(unwrap(path), type, options)
                : null;
    }

    @Override
    public <A extends BasicFileAttributes> A readAttributes(
            Path path, Class<A> type, LinkOption... options) throws IOException {
        requireBasic(type == BasicFileAttributes.class);
        return real.readAttributes(unwrap(path), type, options);
    }

    @Override
    public Map<String, Object> readAttributes(Path path, String names, LinkOption... options)
            throws IOException {
        requireBasic(!names.matches("(unix|posix):.*"));
        return real.readAttributes(unwrap(path), names, options);
    }

    @Override
    public void setAttribute(Path path, String name, Object value, LinkOption... options)
            throws IOException {
        requireBasic(!name.matches("(unix|posix):.*"));
        real.setAttribute(unwrap(path), name, value, options);
    }

    @Override
    public boolean isSameFile(Path one, Path other) throws IOException {
        return real.isSameFile(unwrap(one), unwrap(other));
    }

    @Override
    public boolean isHidden(Path path) {
        return false;
    }

    @Override
    public FileStore getFileStore(Path path) throws IOException {
        return real.getFileStore(unwrap(path));
    }

    @Override
    public void checkAccess(Path path, AccessMode... modes) throws IOException {
        real.checkAccess(unwrap(path), modes);
    }

    @Override
    public String getScheme() {
        return real.getScheme();
    }

    @Override
    public FileSystem newFileSystem(URI uri, Map<String, ?> environment) throws IOException {
        return real.newFileSystem(uri, environment);
    }

    @Override
    public FileSystem getFileSystem(URI uri) {
        return system;
    }

    @Override
    public Path getPath(URI uri) {
        return system.wrap(real.getPath(uri));
    }
}
