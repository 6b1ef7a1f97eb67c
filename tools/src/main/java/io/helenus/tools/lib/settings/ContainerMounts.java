package io.helenus.tools.lib.settings;

import io.helenus.engine.config.Settings;
import io.helenus.engine.config.SettingsException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Applies what is mounted where Cassandra's image expects it: the configuration directory and the data volume.
///
/// @param yaml where a `cassandra.yaml` would be
/// @param isRequired whether `-Dcassandra.config` has named it
record ContainerMounts(Path yaml, boolean isRequired) {
    static final String DIRECTORY_VARIABLE = "CASSANDRA_CONF";

    private static final String DATA_SETTING = "data_file_directories";
    private static final String OWN_DATA = "/var/lib/helenus";
    private static final String VOLUME = "/var/lib/cassandra";

    /// Cassandra's image overwrites these, so mounted files often have the addresses of an earlier container.
    private static final Set<String> ADDRESSES =
            Set.of(
                    "listen_address",
                    "broadcast_address",
                    "rpc_address",
                    "broadcast_rpc_address",
                    "seeds");

    private static final Set<String> DIRECTORIES =
            Set.of(DATA_SETTING, "commitlog_directory", "hints_directory");

    static ContainerMounts of(Map<String, String> variables, CassandraProperties properties) {
        Path usual =
                Path.of(
                        variables.getOrDefault(DIRECTORY_VARIABLE, "/etc/cassandra"),
                        "cassandra.yaml");
        Optional<Path> named = properties.configFile().map(usual::resolveSibling);
        return new ContainerMounts(named.orElse(usual), named.isPresent());
    }

    /// An inaccessible file or a broken link counts, so that it fails the start.
    boolean hasYaml() {
        return isRequired || !Files.notExists(yaml, LinkOption.NOFOLLOW_LINKS);
    }

    boolean isYaml(Path file) {
        try {
            return Files.isSameFile(yaml, file);
        } catch (IOException _) {
            return false;
        }
    }

    /// Reads the mounted files over the settings that the builder has.
    ///
    /// @return whether the snitch's file is now looked up in their directory
    boolean read(Settings.Builder builder) {
        if (hasYaml()) {
            builder.file(yaml, ContainerMounts::reasonToIgnore);
            return true;
        }
        Path rackDc = yaml.resolveSibling("cassandra-rackdc.properties");
        if (Files.exists(rackDc)) {
            builder.snitchFile(rackDc);
            return true;
        }
        return false;
    }

    private static Optional<String> reasonToIgnore(String name, String value) {
        if (ADDRESSES.contains(name)) {
            return Optional.of(
                    "as in Cassandra's image, the CASSANDRA_* variables and their defaults replace it");
        }
        if (DIRECTORIES.contains(name) && value.matches("(/var/lib|/opt)/cassandra(/[^,]*)?")) {
            return Optional.of("the container keeps its files in its data volume");
        }
        return Optional.empty();
    }

    /// Puts a new node's data on a volume at Cassandra's path, where the operator expects it to survive the container.
    ///
    /// @param root of the file system
    static void chooseVolume(Settings.Builder builder, Path root) {
        Path mounts = root.resolve("proc/self/mountinfo");
        if (!builder.given(DATA_SETTING).orElse("").equals(OWN_DATA)
                || Files.exists(root.resolve("." + OWN_DATA).resolve("metadata"))
                || !Files.exists(mounts)) {
            return;
        }
        try {
            // The fifth field is the mount point.
            if (Files.readAllLines(mounts, StandardCharsets.ISO_8859_1).stream()
                    .anyMatch(line -> line.matches("(\\S+ ){4}" + VOLUME + "(/data)? .*"))) {
                builder.set(DATA_SETTING, VOLUME + "/data");
            }
        } catch (IOException e) {
            throw new SettingsException("%s: cannot be read: %s".formatted(mounts, e.getMessage()));
        }
    }
}
