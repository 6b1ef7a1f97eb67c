package io.helenus.engine.server.monitoring;

import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;

/// The settings of metrics.
///
/// @param address of the metrics port; null for none
/// @param isPortRequired whether the start fails if the port is taken; otherwise the node runs without it
/// @param tablesMax how many tables have series of their own
public record MetricsOptions(
        @Nullable InetSocketAddress address, boolean isPortRequired, int tablesMax) {
    /// For a node that is part of another program.
    public static MetricsOptions withoutPort() {
        return new MetricsOptions(null, false, 100);
    }
}
