package io.helenus.engine.node.upgrade;

import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.FeatureLevel;
import io.helenus.engine.cluster.Release;
import io.helenus.engine.config.Feature;
import io.helenus.engine.config.Setting;
import io.helenus.engine.config.Settings;
import io.helenus.engine.config.ValueKind;
import io.helenus.engine.server.admin.AdminCommands;
import io.helenus.engine.server.admin.service.UpgradeService;
import io.helenus.engine.util.json.Json;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// The setting and the commands of a held upgrade.
public final class UpgradeHold implements Feature {
    private static final int UNSET = 0;
    private static final Setting<Integer> LEVEL =
            Setting.ofFeature(
                    "hold_feature_level", ValueKind.integers(UNSET, FeatureLevel.CURRENT), UNSET);

    /// The release that this node announces. Without the setting, it repeats the hold that the cluster has.
    ///
    /// @param state null while the node is in no cluster
    public static Release release(Settings settings, @Nullable ClusterState state) {
        int configured = settings.get(LEVEL);
        if (state == null) {
            return configured == UNSET
                    ? Release.CURRENT
                    : Release.CURRENT.holding(Math.max(configured, FeatureLevel.OLDEST_SERVED));
        }
        return Release.CURRENT.holding(
                configured == UNSET
                        ? state.heldFeatureLevel().orElse(FeatureLevel.CURRENT)
                        : Math.max(configured, state.featureLevel()));
    }

    /// Refuses a start that would end the way back which a hold promises. A node that has not registered yet has promised
    /// nothing, and its copy of the holds may be outdated.
    public static void requireNoOldHold(Settings settings, ClusterState state, UUID hostId)
            throws IOException {
        int held = release(settings, state).automaticLevel();
        if (state.node(hostId) != null && !FeatureLevel.isServed(held)) {
            throw new IOException(
                    ("The upgrade is held at feature level %1$s, and this release would raise the level to %2$s for good."
                                    + " For a rolling upgrade, start all nodes on release 2.0, this one too, run 'nodetool"
                                    + " finalizeupgrade' and remove hold_feature_level first. Or stop all nodes, and start"
                                    + " them on this release with hold_feature_level: %2$s")
                            .formatted(held, FeatureLevel.OLDEST_SERVED));
        }
    }

    @Override
    public List<Setting<?>> settings() {
        return List.of(LEVEL);
    }

    @Override
    public void addCommands(AdminCommands commands) {
        commands.get(
                        "upgradestatus",
                        UpgradeService.STATUS_PATH,
                        "Print each node's release, and whether an upgrade is held.")
                .prints(UpgradeHold::print);
        commands.post(
                        "finalizeupgrade",
                        UpgradeService.FINALIZE_PATH,
                        "End a held upgrade by raising the cluster's feature level.",
                        "All nodes must be up and run this release. No rollback is possible afterwards.")
                .printsLine("%s", "summary");
    }

    private static void print(Json.Members status, PrintWriter out) {
        List<Json.Members> nodes = status.objects("nodes");
        int width = nodes.stream().mapToInt(node -> node.text("address").length()).max().orElse(1);
        String row = "%-" + width + "s  %-6s  %-14s  %-14s  %s";
        out.println(status.text("summary"));
        out.println();
        out.println(row.formatted("Address", "Status", "Release", "Supports level", "Holds level"));
        for (Json.Members node : nodes) {
            out.println(
                    row.formatted(
                            node.text("address"),
                            node.text("status"),
                            node.text("version"),
                            node.text("supported_level"),
                            node.get("held_level") == null ? "-" : node.text("held_level")));
        }
    }
}
