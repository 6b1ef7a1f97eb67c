package io.helenus.tools.command.upgradecheck;

import io.helenus.engine.util.json.Json;
import java.net.InetAddress;
import java.util.Map;
import java.util.stream.Collectors;

/// The settings in force on one node, as `GET /v1/settings` reports them. A text that could hold a secret is redacted.
///
/// @param settings by name
record NodeFacts(String address, Map<String, Json.Members> settings) {
    static NodeFacts of(String address, Json.Members report) {
        return new NodeFacts(
                address,
                report.objects("settings").stream()
                        .collect(Collectors.toMap(each -> each.text("name"), each -> each)));
    }

    String text(String name) {
        return settings.getOrDefault(name, Json.object()).text("value");
    }

    boolean isTrue(String name) {
        return text(name).equals("true");
    }

    /// Whether the node takes the default, which the new release may change.
    boolean isDefault(String name) {
        return source(name).equals("default");
    }

    boolean isFromFile(String name) {
        return source(name).equals("file");
    }

    private String source(String name) {
        return settings.getOrDefault(name, Json.object()).text("source");
    }

    boolean isBeyondLoopback(String name) {
        return !InetAddress.ofLiteral(text(name)).isLoopbackAddress();
    }

    boolean hasAuthenticator() {
        return !text("authenticator.class_name").equals("AllowAllAuthenticator");
    }

    /// Whether the new release enforces an authorizer that this one leaves off.
    boolean beginsToEnforce(String authorizer) {
        return hasAuthenticator() && isDefault(authorizer + ".class_name");
    }

    boolean servesDynamoDb() {
        return text("dynamodb_port").matches("[0-9]+");
    }

    /// Release 1.3 lacks this setting.
    boolean isUpgraded() {
        return settings.containsKey("allow_unauthenticated_access");
    }
}
