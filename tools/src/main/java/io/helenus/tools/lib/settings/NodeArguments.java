package io.helenus.tools.lib.settings;

import io.helenus.engine.config.HostAddresses;
import io.helenus.engine.config.Machine;
import io.helenus.engine.config.Settings;
import io.helenus.engine.config.SettingsException;
import io.helenus.tools.lib.cli.ArgumentParser.Option;
import io.helenus.tools.lib.cli.ArgumentParser.Parsed;
import io.helenus.tools.lib.cli.UsageException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The options of the commands that start a node, and the resulting settings. They are applied in this order: the
/// settings file, the container's files, variables and properties, `--set`, and the dedicated options.
public final class NodeArguments {
    private static final String DATA_VARIABLE = "HELENUS_DATA";
    private static final String DATA_SETTING = "data_file_directories";

    public static final List<Option> OPTIONS =
            List.of(
                    new Option(
                            "--config",
                            "FILE",
                            "Read settings from this helenus.yaml or cassandra.yaml."),
                    new Option(
                            "--data",
                            "DIR",
                            "Data directory (default: $HELENUS_DATA, ~/.helenus/data)."),
                    new Option("--address", "IP", "Listen on this address (default: 127.0.0.1)."),
                    new Option(
                            "--native-port",
                            "N",
                            "Native protocol port for clients (default: 9042)."),
                    new Option("--internode-port", "N", "Internode port (default: 7000)."),
                    new Option(
                            "--seeds",
                            "HOST,HOST",
                            "Seed nodes (IP addresses or host names) through which a new node joins the cluster."),
                    new Option("--dc", "NAME", "Data centre (default: datacenter1)."),
                    new Option("--rack", "NAME", "Rack (default: rack1)."),
                    new Option(
                            "--set",
                            "KEY=VALUE",
                            "Override a setting of helenus.yaml; may be repeated.",
                            true));

    /// Options that are another way to write settings.
    private static final Map<String, List<String>> SETTINGS =
            Map.of(
                    "--data", List.of(DATA_SETTING),
                    "--address", List.of("listen_address", "rpc_address"),
                    "--native-port", List.of("native_transport_port"),
                    "--internode-port", List.of("storage_port"),
                    "--seeds", List.of("seeds"),
                    "--dc", List.of("data_center"),
                    "--rack", List.of("rack"));

    private NodeArguments() {}

    /// Stands for the machine of another process. Its heap is unknown, so no size is too large for it.
    public static Machine unknownMachine() {
        Machine machine = Machine.ofProcess();
        return new Machine(Long.MAX_VALUE / 2, machine.processors(), machine.home());
    }

    /// Checks `--set` options that are meant for nodes which start later.
    ///
    /// @param base the settings that those nodes will have anyway
    public static void check(Map<String, String> base, List<String> assignments)
            throws UsageException {
        Settings.Builder builder = Settings.builder(unknownMachine());
        base.forEach(builder::set);
        assignments.forEach(builder::assignment);
        try {
            Settings _ = builder.build();
        } catch (SettingsException e) {
            throw new UsageException("--set: " + e.getMessage());
        }
    }

    /// @param defaultConfig read if there is no `--config`
    public static Settings settings(
            Parsed parsed,
            Machine machine,
            Map<String, String> variables,
            Optional<Path> defaultConfig)
            throws UsageException {

        try {
            return builder(parsed, machine, variables, parsed.value("--config"), defaultConfig)
                    .build();
        } catch (SettingsException e) {
            throw new UsageException(String.valueOf(e.getMessage()));
        }
    }

    /// Collects the settings of a file without validating them. A container's mounted file is read as its node reads it.
    ///
    /// @throws UsageException if the file cannot be read or is not YAML
    public static Settings.Builder toCheck(
            Parsed parsed,
            Machine machine,
            Map<String, String> variables,
            String file,
            Optional<Path> defaultConfig)
            throws UsageException {
        boolean isMounted =
                ContainerVariables.isEnabled(variables) && mounts(variables).isYaml(Path.of(file));
        return builder(
                parsed,
                machine,
                variables,
                isMounted ? Optional.empty() : Optional.of(file),
                defaultConfig);
    }

    private static ContainerMounts mounts(Map<String, String> variables) {
        return ContainerMounts.of(variables, new CassandraProperties(variables));
    }

    /// @param file that the builder has read
    /// @param isChosen whether the command line has named it
    private static void applyContainer(
            Settings.Builder builder,
            Map<String, String> variables,
            Optional<Path> file,
            boolean isChosen) {
        ContainerMounts mounts = mounts(variables);
        if (isChosen && mounts.hasYaml() && !mounts.isYaml(file.orElseThrow())) {
            throw new SettingsException(
                    "%s would be ignored, because the command names %s; use one of them"
                            .formatted(mounts.yaml(), file.orElseThrow()));
        }
        Optional<Path> last = !isChosen && mounts.read(builder) ? Optional.of(mounts.yaml()) : file;
        ContainerMounts.chooseVolume(builder, Path.of("/"));
        ContainerVariables.apply(builder, variables, last, HostAddresses::ofContainer);
        new CassandraProperties(variables).apply(builder);
    }

    private static Settings.Builder builder(
            Parsed parsed,
            Machine machine,
            Map<String, String> variables,
            Optional<String> file,
            Optional<Path> defaultConfig)
            throws UsageException {
        Settings.Builder builder = Settings.builder(machine);
        try {
            Optional<Path> path = file.map(Path::of).or(() -> defaultConfig);
            path.ifPresent(builder::file);
            if (ContainerVariables.isEnabled(variables)) {
                applyContainer(builder, variables, path, file.isPresent());
            }
        } catch (SettingsException | InvalidPathException e) {
            throw new UsageException(String.valueOf(e.getMessage()));
        }
        builder.variables(variables);
        parsed.values("--set").forEach(builder::assignment);
        SETTINGS.forEach((option, names) ->
                parsed.value(option)
                        .ifPresent(value -> names.forEach(name -> builder.set(name, value))));
        String fromVariable = variables.get(DATA_VARIABLE);
        if (!builder.isSet(DATA_SETTING) && fromVariable != null) {
            builder.set(DATA_SETTING, fromVariable);
        }
        return builder;
    }
}
