package io.helenus.tools.command.upgradecheck;

import io.helenus.engine.cluster.auth.PasswordHashes;
import io.helenus.engine.config.SharedBackupSettings;
import io.helenus.engine.server.authentication.PublicAddresses;
import io.helenus.engine.util.json.Json;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// Finds the breaks that follow from the settings in force on the nodes, and from their connections.
record NodeChecks(ClusterFacts cluster, Findings findings) {
    private static final String INTERNODE = "server_encryption_options.";
    private static final String CLIENT = "client_encryption_options.";
    private static final List<String> CHARACTER_KINDS =
            List.of("upper_case", "lower_case", "digit", "special");

    /// @param hasFiles whether [FileChecks] sees the settings files
    void run(boolean hasFiles) {
        for (NodeFacts node : cluster.nodes()) {
            checkOpenings(node);
            checkPasswordPolicy(node);
            checkDefaults(node, hasFiles);
            if (node.hasAuthenticator()) {
                checkLogins(node);
            }
        }
        checkBackups();
    }

    /// The rule of the engine's `NetworkAccess`, for the values of 1.3: those must hold while it runs beside the new release.
    private void checkOpenings(NodeFacts node) {
        boolean isInternodeExposed =
                !node.text("storage_port").equals("0") && node.isBeyondLoopback("listen_address");
        List<String> exposed = new ArrayList<>();
        if (isInternodeExposed) {
            exposed.add("listen_address");
        }
        if ((node.isTrue("start_native_transport") || node.servesDynamoDb())
                && node.isBeyondLoopback("rpc_address")) {
            exposed.add("rpc_address");
        }
        for (String port : List.of("admin", "metrics")) {
            if (node.isTrue("start_" + port) && node.isBeyondLoopback(port + "_address")) {
                exposed.add(port + "_address");
            }
        }
        findings.addIf(
                !exposed.isEmpty()
                        && (!node.hasAuthenticator() || node.isTrue("auth_transitional_mode")),
                Break.OPEN_NODE,
                "%s requires no login (%s)".formatted(node.address(), String.join(", ", exposed)));
        boolean hasMutualTls =
                node.text(INTERNODE + "internode_encryption").equals("all")
                        && !node.isTrue(INTERNODE + "optional")
                        && Set.of("true", "required")
                                .contains(node.text(INTERNODE + "require_client_auth"));
        findings.addIf(
                isInternodeExposed && !hasMutualTls,
                Break.OPEN_NODE,
                node.address() + " requires no mutual TLS of other nodes");
    }

    private void checkPasswordPolicy(NodeFacts node) {
        requireAtMost(node, "length", PasswordHashes.BYTES_MAX);
        CHARACTER_KINDS.forEach(kind ->
                requireAtMost(node, kind, PasswordHashes.BYTES_MAX / CHARACTER_KINDS.size()));
    }

    /// A limit's `_fail` is at most its `_warn`.
    private void requireAtMost(NodeFacts node, String limit, int max) {
        String name = "password_policy.%s_warn".formatted(limit);
        findings.addIf(
                Integer.parseInt(node.text(name)) > max,
                Break.REFUSED_SETTINGS,
                "%s: %s is %s, must be at most %s"
                        .formatted(node.address(), name, node.text(name), max));
    }

    private void checkDefaults(NodeFacts node, boolean hasFiles) {
        String address = node.address();
        if (node.isDefault("commitlog_sync")) {
            findings.add(Break.DURABLE_WRITES, address);
        } else if (!hasFiles
                && node.isFromFile("commitlog_sync")
                && node.isFromFile("commitlog_sync_period")) {
            findings.addIf(
                    node.text("commitlog_sync").equals("periodic")
                            && node.text("commitlog_sync_period").equals("10s"),
                    Break.STOCK_SYNC,
                    address);
        }
        findings.addIf(
                node.isTrue("auto_snapshot") && node.isDefault("auto_snapshot_ttl"),
                Break.SNAPSHOT_EXPIRY,
                address);
        findings.addIf(
                node.text("seeds").contains(",") && node.isDefault("first_seed_starts_alone"),
                Break.SEEDS,
                address);
        findings.addIf(
                node.text("backup_location").startsWith("file:"), Break.PRIVATE_FILES, address);
        findings.addIf(node.text("backup_location").startsWith("s3:"), Break.AWS_PROFILES, address);
        findings.addIf(
                node.servesDynamoDb() && cluster.sizes().size() > 1,
                Break.DYNAMODB_REGIONS,
                address);
    }

    private void checkLogins(NodeFacts node) {
        String address = node.address();
        findings.addIf(
                node.isTrue("start_metrics") && node.isBeyondLoopback("metrics_address"),
                Break.METRICS_LOGIN,
                address);
        findings.addIf(!node.text("oidc.issuer").isEmpty(), Break.SINGLE_SIGN_ON, address);
        for (String authorizer : List.of("authorizer", "network_authorizer", "cidr_authorizer")) {
            String value = node.text(authorizer + ".class_name");
            findings.addIf(
                    value.startsWith("AllowAll") && !node.beginsToEnforce(authorizer),
                    Break.UNENFORCED_RULES,
                    "%s: %s is %s".formatted(address, authorizer, value));
        }
        if (node.isTrue(CLIENT + "enabled") && !node.isTrue(CLIENT + "optional")) {
            return;
        }
        for (Json.Members connection : cluster.connections()) {
            String client = connection.text("address");
            findings.addIf(
                    connection.text("api").equalsIgnoreCase("cql")
                            && PublicAddresses.contains(InetAddress.ofLiteral(client)),
                    Break.CLEARTEXT_LOGINS,
                    "%s from %s".formatted(connection.text("role"), client));
        }
    }

    /// A location is redacted, so only its scheme is compared.
    private void checkBackups() {
        for (String name : SharedBackupSettings.NAMES) {
            if (cluster.nodes().stream().map(node -> node.text(name)).distinct().count() > 1) {
                findings.add(
                        Break.BACKUP_SETTINGS,
                        cluster.nodes().stream()
                                .map(node ->
                                        "'%s' on %s".formatted(node.text(name), node.address()))
                                .sorted()
                                .collect(Collectors.joining(", ", name + " is ", "")));
            }
        }
    }
}
