package io.helenus.tools.command.security;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import io.helenus.engine.config.Setting;
import io.helenus.engine.config.Settings;
import io.helenus.engine.schema.SchemaNames;
import io.helenus.engine.util.FileLocks;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileOwnerAttributeView;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The one-node cluster that a host has founded before its setup, as the Debian package's does on installation. Such a
/// node can never join another cluster. Its files are moved aside if it has no keyspaces, and are never deleted.
///
/// @param before the settings with which it has run
/// @param after the settings of the setup
record InitialCluster(Settings before, Settings after) {
    /// Whether the node has keyspaces, and so becomes the first node of the new cluster.
    ///
    /// @throws IOException if the setup would lose data or a member of a cluster
    boolean isKept() throws IOException {
        Path directory = before.dataDirectory();
        if (!directory.equals(after.dataDirectory())) {
            throw new IOException(
                    "the setup cannot move the data directory; set data_file_directories in the settings file first");
        }
        if (Files.exists(directory.resolve("metadata/anchor"))) {
            throw new IOException(
                    ("the node in %s belongs to a cluster of several nodes; edit its settings file, and see"
                                    + " manual/operate/secure.md to close a running cluster")
                            .formatted(directory));
        }
        List<String> keyspaces =
                entries(directory.resolve("data")).stream()
                        .map(path -> path.getFileName().toString())
                        .filter(name -> !SchemaNames.isSystem(name) && !name.equals("lost+found"))
                        .toList();
        if (keyspaces.isEmpty()) {
            return false;
        }
        String found =
                "the node in %s has data or snapshots of the keyspaces %s"
                        .formatted(directory, keyspaces);
        String firstSeed = after.seeds().getFirst().getHostString();
        if (!List.of(InetAddress.getAllByName(firstSeed))
                .contains(after.get(Setting.BROADCAST_ADDRESS))) {
            throw new IOException(
                    found
                            + ", and cannot join another cluster. To keep the data, make this host the first of --seeds;"
                            + " otherwise stop the node and move its files away");
        }
        if (!identity(before).equals(identity(after))) {
            throw new IOException(
                    "%s, so its cluster_name, data_center and rack must stay %s"
                            .formatted(found, identity(before)));
        }
        return true;
    }

    private static List<String> identity(Settings settings) {
        return List.of(settings.clusterName(), settings.dataCenter(), settings.rack());
    }

    /// Checks again under the node's lock, because a client may have written meanwhile.
    ///
    /// @return where the files are now, if any were moved
    Optional<Path> setAsideUnlessKept(Instant now) throws IOException {
        Path directory = before.dataDirectory();
        Path lock = directory.resolve("lock");
        if (!Files.exists(lock)) {
            return Optional.empty(); // no node has run here
        }
        try (FileChannel channel =
                FileChannel.open(lock, StandardOpenOption.WRITE, NOFOLLOW_LINKS)) {
            if (FileLocks.tryLock(channel) == null) {
                throw new IOException(
                        "a node is running in %s; stop it first".formatted(directory));
            }
            if (isKept()) {
                return Optional.empty();
            }
            UserPrincipal owner = Files.getOwner(directory);
            Path target = directory.resolve("before-setup-" + now.toEpochMilli());
            createDirectory(target, owner);
            // These directories stay, because each may be a mount point.
            moveEntries(directory.resolve("data"), target.resolve("data"), owner);
            moveEntries(
                    before.get(Setting.COMMITLOG_DIRECTORY), target.resolve("commitlog"), owner);
            moveEntries(before.get(Setting.HINTS_DIRECTORY), target.resolve("hints"), owner);
            moveEntries(directory.resolve("metadata"), target.resolve("metadata"), owner);
            for (String name : List.of("superuser-password", "cluster-secret", "ca.pem")) {
                move(directory.resolve(name), target.resolve(name), owner);
            }
            return Optional.of(target);
        }
    }

    private static void moveEntries(Path from, Path to, UserPrincipal owner) throws IOException {
        createDirectory(to, owner);
        for (Path entry : entries(from)) {
            move(entry, to.resolve(entry.getFileName()), owner);
        }
    }

    /// Moves only what the node's account owns, because root runs this in directories that the account can change.
    private static void move(Path from, Path to, UserPrincipal owner) throws IOException {
        if (!Files.exists(from, NOFOLLOW_LINKS)
                || !Files.getOwner(from, NOFOLLOW_LINKS).equals(owner)) {
            return;
        }
        if (Files.isDirectory(from, NOFOLLOW_LINKS)) {
            moveEntries(from, to, owner);
            Files.delete(from);
        } else {
            Path _ = Files.move(from, to);
        }
    }

    private static void createDirectory(Path path, UserPrincipal owner) throws IOException {
        Path _ =
                Files.createDirectory(
                        path,
                        PosixFilePermissions.asFileAttribute(
                                PosixFilePermissions.fromString("rwx------")));
        Files.getFileAttributeView(path, FileOwnerAttributeView.class, NOFOLLOW_LINKS)
                .setOwner(owner);
    }

    private static List<Path> entries(Path directory) throws IOException {
        if (!Files.exists(directory)) {
            return List.of();
        }
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.sorted().toList();
        }
    }
}
