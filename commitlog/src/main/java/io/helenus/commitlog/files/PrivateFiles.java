package io.helenus.commitlog.files;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Keeps files and directories private to their owner, whatever the umask. New ones get their mode when they are created,
/// so nobody can open them in between. A file system without Unix modes keeps its own defaults. Thread-safe.
public final class PrivateFiles {
    private static final String MODE = "unix:mode";
    private static final int PERMISSION_BITS = 0b111_111_111_111;
    private static final int GROUP_AND_OTHERS = 0b111_111;
    private static final int SEARCH = 0b001_001;
    private static final int STICKY = 1 << 9;
    private static final int SET_GROUP = 1 << 10;

    /// Reaches the directories of keyspaces and tables, which operators link to other disks.
    private static final int LINK_DEPTH = 2;

    private PrivateFiles() {}

    /// The attributes with which to create a file.
    public static FileAttribute<?>[] fileMode(Path file) {
        return mode(file, "rw-------");
    }

    /// The attributes with which to create a directory.
    public static FileAttribute<?>[] directoryMode(Path directory) {
        return mode(directory, "rwx------");
    }

    private static FileAttribute<?>[] mode(Path path, String permissions) {
        return hasModes(path)
                ? new FileAttribute<?>[] {
                    PosixFilePermissions.asFileAttribute(
                            PosixFilePermissions.fromString(permissions))
                }
                : new FileAttribute<?>[0];
    }

    private static boolean hasModes(Path path) {
        return path.getFileSystem().equals(FileSystems.getDefault())
                && path.getFileSystem().supportedFileAttributeViews().contains("unix");
    }

    /// As `FileChannel.open`. A file that exists keeps its mode.
    public static FileChannel open(Path file, OpenOption... options) throws IOException {
        return FileChannel.open(file, Set.of(options), fileMode(file));
    }

    /// As `Files.newOutputStream`. A regular file that exists becomes private too; a link, pipe or device keeps its mode.
    public static OutputStream newOutputStream(Path file) throws IOException {
        if (!Files.exists(file)) {
            // Not the stream's own channel, which an interrupt would close.
            open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE).close();
        } else if (hasModes(file) && Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
            var _ = remove(file, GROUP_AND_OTHERS);
        }
        return Files.newOutputStream(file);
    }

    /// As [DirectorySync#createDirectories]. A directory that exists keeps its mode.
    public static void createDirectories(Path directory) throws IOException {
        DirectorySync.createDirectories(directory, directoryMode(directory));
    }

    /// As [#tightenEntries], and also closes the directory itself if it holds nothing else and is not set up for sharing, as
    /// `/tmp` and a volume with Kubernetes' `fsGroup` are. It keeps its search permission, for public files in it.
    ///
    /// @param publicNames of entries that belong there too, and keep their modes
    /// @return the files that other accounts can still read
    public static List<Path> tighten(Path directory, Pattern ownNames, String... publicNames) {
        List<Path> open = tightenEntries(directory, ownNames);
        try {
            if (hasModes(directory)
                    && (mode(directory) & (STICKY | SET_GROUP)) == 0
                    && list(directory).stream()
                            .allMatch(entry ->
                                    isNamed(entry, ownNames)
                                            || List.of(publicNames)
                                                    .contains(
                                                            String.valueOf(entry.getFileName())))) {
                var _ = remove(directory, GROUP_AND_OTHERS & ~SEARCH);
            }
        } catch (IOException _) {
            // Its entries are private without that.
        }
        return open;
    }

    /// Makes those entries of a directory private that have one of the names. Never fails: a node must also start on files
    /// of another owner, and on a file system that refuses `chmod`.
    ///
    /// The files in a private directory stay as they are. A new mode would change their `ctime`, by which a node recognizes
    /// restored files.
    ///
    /// @return the files that other accounts can still read
    public static List<Path> tightenEntries(Path directory, Pattern ownNames) {
        List<Path> open = new ArrayList<>();
        try {
            for (Path entry : hasModes(directory) ? list(directory) : List.<Path>of()) {
                if (isNamed(entry, ownNames)) {
                    tighten(entry, 0, open);
                }
            }
        } catch (IOException _) {
            // The first use of the directory reports that.
        }
        return open;
    }

    private static void tighten(Path path, int depth, List<Path> open) {
        try {
            if (Files.isRegularFile(path)) {
                if (!remove(path, GROUP_AND_OTHERS)) {
                    open.add(path);
                }
            } else if (Files.isDirectory(path) && !isLinkToSystemDirectory(path)) {
                boolean isPrivate = remove(path, GROUP_AND_OTHERS);
                if (!isPrivate || depth < LINK_DEPTH) {
                    for (Path entry : list(path)) {
                        if (!isPrivate || Files.isDirectory(entry)) {
                            tighten(entry, depth + 1, open);
                        }
                    }
                }
            }
        } catch (IOException _) {
            // It was deleted meanwhile, or this process may not read it either, as lost+found.
        }
    }

    /// A process of root could close `/var/log` or `/tmp` to everybody.
    private static boolean isLinkToSystemDirectory(Path path) throws IOException {
        return Files.isSymbolicLink(path) && (Integer) Files.getAttribute(path, "unix:uid") == 0;
    }

    /// @return whether the path lacks those permissions afterwards
    private static boolean remove(Path path, int permissions) throws IOException {
        int mode = mode(path);
        try {
            if ((mode & permissions) != 0) {
                Files.setAttribute(path, MODE, mode & ~permissions);
            }
            return true;
        } catch (NoSuchFileException e) {
            throw e;
        } catch (IOException _) {
            return false;
        }
    }

    private static int mode(Path path) throws IOException {
        try {
            return (Integer) Files.getAttribute(path, MODE) & PERMISSION_BITS;
        } catch (UnsupportedOperationException e) {
            throw new IOException("The file system of %s has no modes".formatted(path), e);
        }
    }

    private static boolean isNamed(Path entry, Pattern names) {
        return names.matcher(String.valueOf(entry.getFileName())).matches();
    }

    private static List<Path> list(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.toList();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }
}
