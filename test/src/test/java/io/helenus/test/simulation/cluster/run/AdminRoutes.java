package io.helenus.test.simulation.cluster.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The admin routes that change state. Scenarios must draw each, unless it is listed here.
final class AdminRoutes {
    private static final String DIAGNOSTIC = "changes only what a node reports";
    private static final String SECURITY = "needs TLS or logins, which only real processes have";
    private static final String PORTS = "acts on the connections of client ports";

    /// With the reason.
    static final Map<String, String> NOT_DRAWN =
            Map.ofEntries(
                    Map.entry(
                            "POST /v1/stop",
                            "ends the JVM; scenarios run the same shutdown as for SIGTERM"),
                    Map.entry("POST /v1/gc-statistics", DIAGNOSTIC),
                    Map.entry("POST /v1/logging", DIAGNOSTIC),
                    Map.entry("POST /v1/tracing", DIAGNOSTIC),
                    Map.entry("POST /v1/audit-log/enable", DIAGNOSTIC),
                    Map.entry("POST /v1/audit-log/disable", DIAGNOSTIC),
                    Map.entry("POST /v1/requests/cancel", PORTS),
                    Map.entry("POST /v1/connections/close", PORTS),
                    Map.entry("POST /v1/cidr-groups/update", SECURITY),
                    Map.entry("POST /v1/cidr-groups/drop", SECURITY),
                    Map.entry("POST /v1/restores/access-keys", SECURITY),
                    Map.entry("POST /v1/tls/reload", SECURITY));

    static final Path ROOT = Path.of(System.getProperty("helenus.root", "."));

    private static final Pattern ROUTE = Pattern.compile("\\*\\*`((?!GET)[A-Z]+ /[^`]+)`");

    private AdminRoutes() {}

    /// From the reference, which `ReferenceTest` compares with the routes of a running node.
    static Set<String> changingState() throws IOException {
        return ROUTE.matcher(Files.readString(ROOT.resolve("tools/manual/reference/admin-api.md")))
                .results()
                .map(route -> route.group(1))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /// Those that are neither among some routes nor listed.
    static Set<String> missingFrom(Set<String> routes) throws IOException {
        Set<String> missing = changingState();
        missing.removeAll(routes);
        missing.removeAll(NOT_DRAWN.keySet());
        return missing;
    }
}
