package io.helenus.tools.lib.admin;

import io.helenus.engine.util.json.Json;
import picocli.CommandLine.Option;

/// The options of `nodetool safestop` and `helenus rolling` for a node's stop permit.
public final class SafeStopOptions {
    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            description = "How long to wait for a node's stop permit (default: ${DEFAULT-VALUE}).")
    private int timeoutSeconds = 600;

    @Option(
            names = "--allow-quorum-loss",
            description =
                    "Accept that ranges with fewer than three replicas lose their quorum, one replica at a time.")
    private boolean allowsQuorumLoss;

    /// Returns when the node has its permit and is drained.
    public Json.Members drain(AdminClient node) throws AdminFailure {
        return node.post(
                "/v1/safestop",
                Json.object()
                        .put("timeout_seconds", timeoutSeconds)
                        .put("allow_quorum_loss", allowsQuorumLoss));
    }
}
