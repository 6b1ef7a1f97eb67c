package io.helenus.tools.lib.security;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/// The content of a `HOST.yaml`.
public final class NodeSettings {
    private static final String CLIENTS = "client_encryption_options.";
    private static final String NODES = "server_encryption_options.";
    private static final Pattern UNQUOTED = Pattern.compile("(?!(?i)null$)[\\w/][\\w./,-]*");

    private NodeSettings() {}

    /// The settings that switch security on, by their dotted names.
    public static Map<String, String> security(Host host) {
        Map<String, String> settings = new LinkedHashMap<>();
        settings.put("authenticator", "PasswordAuthenticator");
        settings.put("authorizer", "CassandraAuthorizer");
        settings.put("network_authorizer", "CassandraNetworkAuthorizer");
        settings.put("cidr_authorizer.class_name", "CassandraCIDRAuthorizer");
        settings.put("cidr_authorizer.parameters.cidr_authorizer_mode", "ENFORCE");
        settings.put(CLIENTS + "enabled", "true");
        settings.put(CLIENTS + "require_client_auth", "optional");
        settings.put(NODES + "internode_encryption", "all");
        settings.put(NODES + "require_client_auth", "true");
        settings.put(NODES + "require_endpoint_verification", "true");
        for (String section : List.of(CLIENTS, NODES)) {
            settings.put(section + "optional", "false");
            settings.put(section + "keystore", host + ".key");
            settings.put(section + "certificate", host + ".pem");
            settings.put(section + "truststore", SecurityDirectory.AUTHORITY + ".pem");
        }
        return settings;
    }

    /// @param data empty for the default data directory
    /// @param overrides `name=value`
    static String yaml(Host host, List<String> seeds, Optional<Path> data, List<String> overrides) {
        Map<String, String> settings = new LinkedHashMap<>();
        settings.put("listen_address", host.name());
        settings.put("rpc_address", host.name());
        settings.put("seeds", String.join(",", seeds));
        data.ifPresent(path -> settings.put("data_file_directories", path.toString()));
        settings.putAll(security(host));
        for (String override : overrides) {
            int equals = override.indexOf('=');
            String name = override.substring(0, equals).strip();
            // `x` and `x.class_name` are one setting, which a file must not have twice.
            String className = name + ".class_name";
            settings.put(
                    settings.containsKey(className) ? className : name,
                    override.substring(equals + 1));
        }
        // Each top-level name with its lines, so that a section's settings stay together.
        Map<String, StringBuilder> sections = new LinkedHashMap<>();
        settings.forEach((name, value) -> {
            int dot = name.indexOf('.');
            String top = dot < 0 ? name : name.substring(0, dot);
            sections.computeIfAbsent(top, _ -> new StringBuilder(dot < 0 ? "" : "\n" + top + ":\n"))
                    .append(dot < 0 ? name : "  " + name.substring(dot + 1))
                    .append(": ")
                    .append(scalar(value))
                    .append('\n');
        });
        List<StringBuilder> ordered =
                sections.values().stream()
                        .sorted(Comparator.comparing(text -> text.charAt(0) == '\n'))
                        .toList();
        return """
        # Settings of node %1$s: helenus server --config %1$s.yaml
        # Keep this file together with %1$s.key, %1$s.pem and ca.pem.
        # It replaces conf/helenus.yaml, which describes all settings; add those that you need.

        """
                        .formatted(host)
                + String.join("", ordered);
    }

    private static String scalar(String value) {
        return UNQUOTED.matcher(value).matches()
                ? value
                : '"'
                        + value.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n")
                        + '"';
    }
}
