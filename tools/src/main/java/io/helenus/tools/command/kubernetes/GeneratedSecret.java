package io.helenus.tools.command.kubernetes;

import io.helenus.engine.util.json.Json;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.List;
import java.util.function.Consumer;

/// Creates the secret with a release's passwords and cluster secret, once. It is immutable, and has neither an owner nor the
/// release's labels, so that Helm and Argo CD never replace or prune it.
record GeneratedSecret(HelmRelease release, String name, SecureRandom random) {
    private static final int RANDOM_BYTES = 32;

    /// @throws IOException if the secret is missing although pods use it: new pods could not reach them with new values
    void createIfAbsent(Consumer<String> log) throws IOException, InterruptedException {
        List<String> users =
                release.pods().stream()
                        .filter(pod -> pod.isReady() && pod.usesSecret(name))
                        .map(Pod::name)
                        .toList();
        try {
            // The job may not read secrets, so a dry run tests whether this one exists.
            var _ =
                    release.api()
                            .send(
                                    "POST",
                                    users.isEmpty() ? "secrets" : "secrets?dryRun=All",
                                    generate());
        } catch (KubernetesApi.AlreadyExistsException _) {
            return;
        }
        if (!users.isEmpty()) {
            throw new IOException(
                    ("Secret %s is missing, but these pods run with its values: %s. Recreate it with the keys password and"
                                    + " cluster-secret, from their variables HELENUS_SUPERUSER_PASSWORD and HELENUS_CLUSTER_SECRET")
                            .formatted(name, String.join(", ", users)));
        }
        log.accept("Created secret " + name);
    }

    private Json generate() {
        return Json.object()
                .put("metadata", Json.object().put("name", name))
                .put("immutable", true)
                .put(
                        "stringData",
                        Json.object()
                                .put("password", randomText())
                                .put("cluster-secret", randomText())
                                .put("metrics-username", "helenus_metrics")
                                .put("metrics-password", randomText()));
    }

    /// Has no punctuation, so that it is safe in a command line, a URL and a CQL string.
    private String randomText() {
        byte[] bytes = new byte[RANDOM_BYTES];
        random.nextBytes(bytes);
        return Base64.getUrlEncoder()
                .withoutPadding()
                .encodeToString(bytes)
                .replaceAll("[-_]", "x");
    }
}
