package io.helenus.tools.command.kubernetes;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/// What a pod requires of clients and of other nodes. Old and new pods serve side by side during a rollout, so only some
/// changes are possible without an outage.
///
/// @param step the index of the chart's value `access` in [#STEPS]
record Access(int step, Map<?, ?> settings) {
    private static final List<String> STEPS = List.of("open", "closing-1", "closing-2", "closed");
    private static final int OPEN = 0;
    private static final int SENDS_TLS = 2;
    private static final int CLOSED = 3;

    /// @param value of `access`; empty for a pod of a chart before 2.0, which is open
    /// @param settings as YAML or JSON
    static Access of(String value, String settings) throws IOException {
        int step = value.isEmpty() ? OPEN : STEPS.indexOf(value);
        if (step < 0) {
            throw new IOException("access is '%s', must be one of %s".formatted(value, STEPS));
        }
        try {
            Object parsed = new Load(LoadSettings.builder().build()).loadFromString(settings);
            return new Access(step, parsed instanceof Map<?, ?> map ? map : Map.of());
        } catch (YamlEngineException e) {
            throw new IOException("The settings of a pod are not YAML: " + e.getMessage(), e);
        }
    }

    /// @throws IOException with the value to set, if pods with this access would cut off a ready pod or its clients
    void requireCompatible(List<Pod> pods) throws IOException {
        for (Pod pod : pods.stream().filter(Pod::isReady).toList()) {
            Access running = pod.access();
            if (!canConnectTo(running) || !running.canConnectTo(this)) {
                throw refusal(pod, running, "old and new pods could not connect to each other");
            }
            if (step != OPEN && requiresLogin() && !running.hasAuthenticator()) {
                throw refusal(pod, running, "new pods would refuse clients that have no role yet");
            }
        }
    }

    private IOException refusal(Pod pod, Access running, String problem) {
        String advice;
        if (Math.abs(step - running.step) > 1) {
            advice =
                    "Set access=%s to keep the release as it is, or access=%s to take the next step, for which every client needs a user name and password"
                            .formatted(
                                    STEPS.get(running.step),
                                    STEPS.get(running.step + Integer.signum(step - running.step)));
        } else if (hasOwnCertificate() != running.hasOwnCertificate()) {
            advice = "Do not add or remove tlsSecret in a running release";
        } else if (requiresLogin() && !running.hasAuthenticator()) {
            advice = "Set settings.auth_transitional_mode=true for this step";
        } else {
            advice = "Change settings.server_encryption_options in smaller steps";
        }
        return new IOException(
                "Refusing access=%s while pod %s runs with access=%s: %s. %s; see manual/operate/kubernetes.md"
                        .formatted(
                                STEPS.get(step),
                                pod.name(),
                                STEPS.get(running.step),
                                problem,
                                advice));
    }

    private boolean canConnectTo(Access other) {
        return sendsTls()
                ? other.acceptsTls() && hasOwnCertificate() == other.hasOwnCertificate()
                : other.acceptsPlainText();
    }

    private boolean sendsTls() {
        String mode = internode("internode_encryption");
        return mode.isEmpty() ? !hasOwnCertificate() && step >= SENDS_TLS : !mode.equals("none");
    }

    private boolean acceptsTls() {
        return hasOwnCertificate() || step != OPEN;
    }

    private boolean acceptsPlainText() {
        return hasOwnCertificate()
                ? !sendsTls() || Boolean.parseBoolean(internode("optional"))
                : step != CLOSED;
    }

    private boolean hasOwnCertificate() {
        return !internode("keystore").isEmpty();
    }

    private boolean hasAuthenticator() {
        String authenticator = text(settings.get("authenticator"));
        return !authenticator.isEmpty() && !authenticator.contains("AllowAll");
    }

    private boolean requiresLogin() {
        return hasAuthenticator()
                && !Boolean.parseBoolean(text(settings.get("auth_transitional_mode")));
    }

    private String internode(String name) {
        return settings.get("server_encryption_options") instanceof Map<?, ?> options
                ? text(options.get(name))
                : "";
    }

    private static String text(@Nullable Object value) {
        return Objects.toString(value, "");
    }
}
