package io.helenus.tools.command.cluster;

import io.helenus.shell.ClientSecurity;
import io.helenus.tools.lib.security.Host;
import io.helenus.tools.lib.security.SecurityDirectory;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The `security` directory of a local cluster. A cluster is secure if it has one.
final class ClusterSecurity {
    private static final String PASSWORD_VARIABLE = "HELENUS_SUPERUSER_PASSWORD";
    private static final String GENERATED_PASSWORD_FILE = "superuser-password";
    private static final String SUPERUSER = "cassandra";
    private static final int PASSWORD_BYTES = 16;

    private final Path cluster;
    private final Map<String, String> environment;
    private final SecurityDirectory files;

    /// @param variables of this process
    ClusterSecurity(Path cluster, Map<String, String> variables) {
        this.cluster = cluster;
        environment = variables;
        files = new SecurityDirectory(cluster.resolve("security"));
    }

    boolean isOn() {
        return Files.exists(files.authorityFile());
    }

    SecurityDirectory files() {
        return files;
    }

    /// Creates the files, unless an earlier start did.
    void switchOn(List<LocalNode> nodes, Map<String, String> variables)
            throws ClusterFailure, IOException {
        if (isOn()) {
            return;
        }
        String password = variables.getOrDefault(PASSWORD_VARIABLE, "");
        if (!password.equals(password.strip()) || password.lines().count() > 1) {
            throw new ClusterFailure(
                    "$%s must be one line without spaces at its ends".formatted(PASSWORD_VARIABLE));
        }
        if (password.isEmpty()) {
            byte[] random = new byte[PASSWORD_BYTES];
            new SecureRandom().nextBytes(random);
            password = HexFormat.of().formatHex(random);
        }
        List<Host> hosts = nodes.stream().map(LocalNode::host).distinct().map(Host::new).toList();
        try {
            var _ = files.create(hosts, List.of(), SecurityDirectory.DEFAULT_VALIDITY);
            files.storeSuperuser(password);
        } catch (GeneralSecurityException e) {
            throw new ClusterFailure("Cannot issue certificates: " + e.getMessage());
        }
    }

    /// Further arguments of a node's `helenus server`.
    List<String> arguments(LocalNode node) {
        return isOn() ? List.of("--config", files.settingsFile(node.host()).toString()) : List.of();
    }

    /// Further environment variables of a node.
    Map<String, String> variables(LocalNode node) {
        String password = isOn() ? forClient(node).password() : null;
        return password == null ? Map.of() : Map.of(PASSWORD_VARIABLE, password);
    }

    /// How the commands log in to a node's admin port.
    ClientSecurity forClient(LocalNode node) {
        return isOn() ? ClientSecurity.read(files.cqlshrc(), node.host()) : superuser();
    }

    /// Where [#forClient] takes the login from, for error messages.
    String loginSource() {
        return isOn()
                ? files.credentialsFile().toString()
                : "$%s or a node's %s".formatted(PASSWORD_VARIABLE, GENERATED_PASSWORD_FILE);
    }

    /// For nodes whose own settings turn on passwords, without `--secure`. Open nodes ignore it.
    private ClientSecurity superuser() {
        String given = environment.getOrDefault(PASSWORD_VARIABLE, "");
        String password = given.isEmpty() ? generatedPassword() : given;
        return password == null
                ? ClientSecurity.NONE
                : new ClientSecurity(SUPERUSER, password, null);
    }

    private @Nullable String generatedPassword() {
        try (DirectoryStream<Path> nodes = Files.newDirectoryStream(cluster)) {
            for (Path node : nodes) {
                Path file = node.resolve(GENERATED_PASSWORD_FILE);
                if (Files.exists(file)) {
                    return Files.readString(file).strip();
                }
            }
            return null;
        } catch (IOException _) {
            return null; // the node's refusal names this source
        }
    }
}
