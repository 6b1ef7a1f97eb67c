package io.helenus.tools.lib.settings;

import io.helenus.engine.config.SettingNote;
import io.helenus.engine.config.Settings;
import io.helenus.engine.config.SettingsException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Translates the JVM options of a Cassandra container, such as `-Dcassandra.replace_address`, into settings. Options
/// without an equivalent are listed in the startup warning. None is passed to the JVM.
final class CassandraProperties {
    /// The `-D` arguments of the command, one a line, as the launcher passes them.
    private static final String ARGUMENTS_VARIABLE = "HELENUS_CASSANDRA_ARGUMENTS";

    private static final String PREFIX = "-Dcassandra.";
    private static final String ANY_SETTING = "settings.";

    private static final Set<String> SETTINGS =
            Set.of(
                    "replace_address",
                    "replace_address_first_boot",
                    "native_transport_port",
                    "storage_port",
                    "start_native_transport");

    /// The values that Helenus can honour, as patterns. Ignoring another would change the ring or drop a protection.
    private static final Map<String, String> REQUIRED =
            Map.of(
                    "join_ring", "(?i)true",
                    "write_survey", "(?i)false",
                    "partitioner", ".*Murmur3Partitioner",
                    "auth_bcrypt_gensalt_log2_rounds", "[4-9]|10",
                    "config.loader", ".*\\.YamlConfigurationLoader",
                    "custom_query_handler_class", "");

    /// Options that ask for a protection unless their value is `false`, as patterns, each with what to use instead.
    private static final Map<String, String> PROTECTIONS =
            Map.of(
                    "-Dcom\\.sun\\.management\\.jmxremote\\.(authenticate|ssl)|-Dcassandra\\.jmx\\.(authorizer|remote\\.login\\.config)",
                    "there is no JMX; authenticator and client_encryption_options guard the admin port",
                    "-Djdk\\.tls\\.(disabledAlgorithms|namedGroups|ephemeralDHKeySize|(client|server)\\.(protocols|cipherSuites))",
                    "set accepted_protocols and cipher_suites in client_encryption_options and server_encryption_options",
                    "-Djava\\.security\\.properties|-XX:(MaxDirectMemorySize|MaxRAM|MaxRAMPercentage)",
                    "options for the JVM belong in HELENUS_JVM_OPTS",
                    "-Dcassandra\\.never_purge_tombstones",
                    "the default of the table option tombstone_gc purges only repaired tombstones",
                    "-Dcassandra\\.skip_default_role_setup",
                    "HELENUS_SUPERUSER_PASSWORD gives the first superuser its password",
                    "-Dcassandra\\.enable_fs_ownership_check",
                    "Helenus does not make this check");

    private final Map<String, String> options = new LinkedHashMap<>();

    CassandraProperties(Map<String, String> variables) {
        for (String variable : List.of("JVM_OPTS", "JVM_EXTRA_OPTS")) {
            String unquoted = variables.getOrDefault(variable, "").replaceAll("[\"']", "");
            List.of(unquoted.split("\\s+")).forEach(this::add);
        }
        variables.getOrDefault(ARGUMENTS_VARIABLE, "").lines().forEach(this::add);
    }

    private void add(String option) {
        if (option.startsWith("-") && !option.startsWith("-Xmx")) { // the launcher applies that
            String[] parts = option.split("=", 2);
            options.put(parts[0], parts.length == 2 ? parts[1] : "");
        }
    }

    Optional<Path> configFile() {
        return Optional.ofNullable(options.get(PREFIX + "config"))
                .map(url -> Path.of(url.replaceFirst("^file:", "")));
    }

    /// @throws SettingsException for a property that can be neither applied nor ignored
    void apply(Settings.Builder builder) {
        options.forEach((option, value) -> {
            PROTECTIONS.forEach((pattern, alternative) -> {
                if (option.matches(pattern) && !value.equalsIgnoreCase("false")) {
                    throw new SettingsException(
                            "%s is not supported: %s".formatted(option, alternative));
                }
            });
            if (option.startsWith(PREFIX)) {
                apply(builder, option, value);
            } else {
                builder.note(
                        SettingNote.ignored(
                                option, "options for the JVM belong in HELENUS_JVM_OPTS"));
            }
        });
    }

    private static void apply(Settings.Builder builder, String option, String value) {
        String name = option.substring(PREFIX.length());
        if (!value.matches(REQUIRED.getOrDefault(name, ".*"))) {
            throw new SettingsException(
                    "%s=%s is not supported; remove it".formatted(option, value));
        }
        if (SETTINGS.contains(name)) {
            builder.set(name, value, option);
        } else if (name.startsWith(ANY_SETTING)) {
            builder.set(name.substring(ANY_SETTING.length()), value, option);
        } else if (name.equals("initial_token") && !value.equals("0")) {
            // Testcontainers gives 0 to every node, only to shorten Cassandra's start.
            builder.set(name, value, option);
            builder.set("num_tokens", String.valueOf(value.split(",", -1).length), option);
        } else if (!name.equals("config") && !name.equals("config.allow_system_properties")) {
            builder.note(SettingNote.ignored(option, "Helenus does not read this property"));
        }
    }
}
