package io.helenus.tools.command.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.helenus.engine.util.json.Json;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The changes of access that an upgrade may make, and the generated credentials.
final class ChartAccessTest {
    private static final Map<String, String> SETTINGS =
            Map.of(
                    "login", "authenticator: PasswordAuthenticator",
                    "transitional", "auth_transitional_mode: true",
                    "plain", "server_encryption_options: {internode_encryption: none}",
                    "own", "server_encryption_options: {internode_encryption: all, keystore: a}");

    private final List<Json> secrets = new ArrayList<>();
    private List<Json> pods = List.of();

    private static String settings(String words) {
        List<String> entries = new ArrayList<>();
        SETTINGS.forEach((word, entry) -> {
            if (words.contains(word)) {
                entries.add(entry);
            }
        });
        return "{" + String.join(", ", entries) + "}";
    }

    private static Json.Members pod(String access, String settings, String ready) {
        String json =
                """
                {"metadata": {"name": "db-0", "annotations": {"helenus/access": "%s", "helenus/settings": "%s"}},
                 "spec": {"containers": [{"env": [{"valueFrom": {"secretKeyRef": {"name": "db-credentials"}}}]}]},
                 "status": {"conditions": [{"type": "Ready", "status": "%s"}]}}
                """
                        .formatted(access, settings(settings), ready);
        return (Json.Members) Json.parse(json);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    ''        | ''                       | open      | ''                       |
                    ''        | ''                       | closing-1 | login transitional plain |
                    closing-1 | login transitional plain | closing-2 | login                    |
                    closing-2 | login                    | closed    | login                    |
                    closed    | login                    | closed    | login                    |
                    closed    | login                    | closing-2 | login                    |
                    ''        | login                    | closing-1 | login plain              |
                    ''        | login own                | closed    | login own                |
                    ''        | own                      | closing-1 | login transitional own   |
                    ''        | ''                       | closed    | login                    | access=open to keep the release as it is, or access=closing-1
                    ''        | login                    | closed    | login                    | could not connect to each other
                    ''        | own                      | closed    | login own                | would refuse clients
                    open      | ''                       | closing-2 | login                    | or access=closing-1
                    closing-1 | login transitional plain | closed    | login                    | or access=closing-2
                    closed    | login                    | open      | ''                       | or access=closing-2
                    ''        | ''                       | closing-1 | login plain              | auth_transitional_mode=true
                    closed    | login                    | closed    | login own                | tlsSecret
                    """)
    void anUpgradeMustNotCutOffPodsOrClients(
            String running,
            String runningSettings,
            String next,
            String nextSettings,
            @Nullable String refusal)
            throws IOException {
        Access access = Access.of(next, settings(nextSettings));
        access.requireCompatible(List.of(new Pod(pod(running, runningSettings, "False"))));
        List<Pod> ready = List.of(new Pod(pod(running, runningSettings, "True")));
        if (refusal == null) {
            access.requireCompatible(ready);
        } else {
            assertThatThrownBy(() -> access.requireCompatible(ready)).hasMessageContaining(refusal);
        }
    }

    private Json.Members send(String method, String path, @Nullable Json body) throws IOException {
        if (path.startsWith("secrets") && !secrets.isEmpty()) {
            throw new KubernetesApi.AlreadyExistsException(method);
        }
        if (path.equals("secrets")) {
            secrets.add(Objects.requireNonNull(body));
        }
        return Json.object().put("items", new Json.Items(pods));
    }

    private void generate() throws Exception {
        new GeneratedSecret(new HelmRelease(this::send, "db"), "db-credentials", new SecureRandom())
                .createIfAbsent(_ -> {});
    }

    @Test
    void credentialsAreGeneratedOnceAndNotAgainUnderRunningPods() throws Exception {
        pods = List.of(pod("closed", "login", "False"));
        generate();
        pods = List.of(pod("closed", "login", "True"));
        generate();
        assertThat(secrets).hasSize(1);
        Json.Members data = ((Json.Members) secrets.removeFirst()).object("stringData");
        assertThat(
                        List.of("password", "cluster-secret", "metrics-password").stream()
                                .map(data::text))
                .doesNotHaveDuplicates()
                .allMatch(text -> text.matches("\\p{Alnum}{43}"));

        assertThatThrownBy(this::generate).hasMessageContaining("db-credentials is missing");
        assertThat(secrets).isEmpty();
    }
}
