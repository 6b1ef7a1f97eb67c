package io.helenus.tools.command.kubernetes;

import io.helenus.engine.util.json.Json;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Prepares a release for the manifests of an upgrade or a rollback.
///
/// @param pods the names of all pods after the upgrade
record UpgradePreparation(
        HelmRelease release, List<String> pods, String volumeSize, Consumer<String> log) {
    private static final Pattern QUANTITY = Pattern.compile("(.+?)(?:([kKMGTPE])(i?)|(m))?");
    private static final Duration POLL = Duration.ofMillis(500);
    private static final int POLLS_MAX = 240;

    /// @throws IOException if the upgrade must not proceed
    void run() throws IOException, InterruptedException {
        requireDecommissioned();
        expandClaims();
        orphanPods();
    }

    /// A decommissioned node is not ready. Nor is a joining one before its first step, but writes count it as a pending replica:
    /// rolling back a growth in all zones would leave no quorum. A crashed node is not ready either, and still a replica.
    private void requireDecommissioned() throws IOException, InterruptedException {
        List<Pod> dropped =
                release.pods().stream().filter(pod -> !pods.contains(pod.name())).toList();
        refuse(
                dropped,
                Pod::isReady,
                "still own data",
                "Run 'nodetool decommission' in each, or 'nodetool abortbootstrap' if it is still joining, and wait until it is no longer ready");
        String advice =
                "Decommission each once it is ready, or run 'nodetool %s'. If 'nodetool status' does not list them, remove them with 'kubectl scale'";
        refuse(
                dropped,
                Pod::isStarting,
                "are joining or restarting",
                advice.formatted("abortbootstrap"));
        refuse(
                dropped,
                Pod::hasExited,
                "have crashed, and may still own data",
                advice.formatted("removenode"));
    }

    private static void refuse(
            List<Pod> dropped, Predicate<Pod> isInState, String state, String advice)
            throws IOException {
        List<String> names = dropped.stream().filter(isInState).map(Pod::name).toList();
        if (!names.isEmpty()) {
            throw new IOException(
                    "This change would delete pods that %s: %s. %s"
                            .formatted(state, String.join(", ", names), advice));
        }
    }

    private void expandClaims() throws IOException, InterruptedException {
        Json resources = Json.object().put("requests", Json.object().put("storage", volumeSize));
        Json patch = Json.object().put("spec", Json.object().put("resources", resources));
        for (Json.Members claim : release.list("persistentvolumeclaims")) {
            String name = HelmRelease.nameOf(claim);
            if (pods.contains(name.replaceFirst("^data-", "")) && compareSize(claim) < 0) {
                log.accept("Expanding volume claim %s to %s".formatted(name, volumeSize));
                var _ = release.api().send("PATCH", "persistentvolumeclaims/" + name, patch);
            }
        }
    }

    /// Deletes the StatefulSets that Helm cannot update, but not their pods, which the new ones adopt. The claim template
    /// is immutable, and server-side apply cannot remove the defaults of the strategy `RollingUpdate`.
    private void orphanPods() throws IOException, InterruptedException {
        List<String> deleted = new ArrayList<>();
        for (Json.Members set : release.list("statefulsets")) {
            String name = HelmRelease.nameOf(set);
            Json.Members spec = set.object("spec");
            boolean isUpdatable =
                    compareSize(spec.objects("volumeClaimTemplates").getFirst()) == 0
                            && spec.object("updateStrategy").text("type").equals("OnDelete");
            if (!isUpdatable && pods.contains(name + "-0")) {
                log.accept(
                        "Deleting StatefulSet %s for Helm to recreate; its pods keep running"
                                .formatted(name));
                Json options = Json.object().put("propagationPolicy", "Orphan");
                var _ = release.api().send("DELETE", "statefulsets/" + name, options);
                deleted.add(name);
            }
        }
        for (int polls = 0;
                release.list("statefulsets").stream()
                        .map(HelmRelease::nameOf)
                        .anyMatch(deleted::contains);
                polls++) {
            if (polls == POLLS_MAX) {
                throw new IOException(
                        "StatefulSets %s are still being deleted; repeat the upgrade"
                                .formatted(deleted));
            }
            Thread.sleep(POLL);
        }
    }

    private int compareSize(Json.Members claim) throws IOException {
        String size = claim.object("spec").object("resources").object("requests").text("storage");
        return bytes(size).compareTo(bytes(volumeSize));
    }

    /// Parses a Kubernetes quantity. The server rewrites them: `0.1Gi` becomes `107374182400m`.
    static BigDecimal bytes(String quantity) throws IOException {
        Matcher parts = QUANTITY.matcher(quantity);
        try {
            BigDecimal number = new BigDecimal(parts.matches() ? parts.group(1) : quantity);
            if (parts.group(2) == null) {
                return parts.group(4) == null ? number : number.movePointLeft(3);
            }
            int power = 1 + "KMGTPE".indexOf(parts.group(2).replace('k', 'K'));
            return number.multiply(
                    BigDecimal.valueOf(parts.group(3).isEmpty() ? 1000 : 1024).pow(power));
        } catch (NumberFormatException e) {
            throw new IOException("'%s' is not a volume size such as 100Gi".formatted(quantity), e);
        }
    }
}
