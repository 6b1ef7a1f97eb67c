package io.helenus.tools.command.cluster;

import io.helenus.engine.util.json.Json;
import io.helenus.tools.lib.admin.AdminClient;
import io.helenus.tools.lib.admin.AdminFailure;
import io.helenus.tools.lib.client.PortProbe;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/// Queries the nodes' admin ports for their own state and their view of each other.
final class ClusterWatch {
    /// A node as another one sees it.
    ///
    /// @param ready for clients
    record Seen(boolean up, String state, boolean ready) {
        boolean isGood() {
            return up && state.equals("NORMAL") && ready;
        }

        boolean isServingJoiner() {
            return up && state.equals("JOINING") && ready;
        }

        @Override
        public String toString() {
            return "%s/%s%s".formatted(up ? "UP" : "DOWN", state, ready ? "" : ", not ready");
        }
    }

    /// What one node says.
    ///
    /// @param epoch of its metadata log
    /// @param nodes by address
    record View(long epoch, Map<String, Seen> nodes) {
        View {
            nodes = Map.copyOf(nodes);
        }

        /// Whether a node serves clients. Its admin port answers earlier, while it joins.
        boolean isReady(String address) {
            Seen seen = nodes.get(address);
            return seen != null && seen.ready();
        }
    }

    private static final int ANSWER_MILLIS = 5_000; // a process that was stopped says nothing

    private static final long POLL_MILLIS = 50;

    /// A poll costs a secure node a TLS handshake, and a failed login a bcrypt check.
    private static final long SECURE_POLL_MILLIS = 250;

    /// Logins fail until a new cluster has created its superuser.
    private static final long REFUSAL_NANOS = TimeUnit.SECONDS.toNanos(45);

    /// A node that listens but does not let this command in.
    private record Refusal(String text, long sinceNanos) {}

    private final int adminPort;
    private final ClusterSecurity security;
    private final Map<String, AdminClient> clients = new HashMap<>();
    private final Map<String, Refusal> refusals = new TreeMap<>();

    ClusterWatch(int adminPort, ClusterSecurity security) {
        this.adminPort = adminPort;
        this.security = security;
    }

    /// What a node says; nothing if it does not answer.
    Optional<View> view(LocalNode node) {
        String address = node.address();
        AdminClient client =
                clients.computeIfAbsent(
                        address,
                        _ ->
                                new AdminClient(
                                        node.host(),
                                        node.port(adminPort),
                                        ANSWER_MILLIS,
                                        security.forClient(node)));
        Refusal earlier = refusals.remove(address);
        try {
            return Optional.of(parse(client.get("/v1/status")));
        } catch (AdminFailure e) {
            if (e.isLoginRefused()) {
                var _ = clients.remove(address); // the password may be written later
            }
            if (e.isLoginRefused() || (security.isOn() && isListening(node, adminPort))) {
                String text =
                        "Cannot query %s with the login in %s: %s"
                                .formatted(address, security.loginSource(), e.getMessage());
                long since = earlier == null ? System.nanoTime() : earlier.sinceNanos();
                refusals.put(address, new Refusal(text, since));
            }
            return Optional.empty();
        }
    }

    /// Whether a node serves clients. A secure node is not queried before it listens for them, because until then it
    /// may have no superuser, and would log and audit a failed login.
    boolean isReady(LocalNode node) {
        return (!security.isOn() || isListening(node, Ports.NATIVE))
                && view(node).filter(view -> view.isReady(node.address())).isPresent();
    }

    private static boolean isListening(LocalNode node, int usualPort) {
        return PortProbe.isOpen(new InetSocketAddress(node.host(), node.port(usualPort)));
    }

    /// Why a secure node refused the last query, such as a changed password.
    Optional<String> refusal() {
        return refusals.values().stream().map(Refusal::text).findFirst();
    }

    /// Waits between two polls.
    ///
    /// @throws ClusterFailure if a node keeps refusing the login
    void pause() throws ClusterFailure, InterruptedException {
        for (Refusal refusal : refusals.values()) {
            if (System.nanoTime() - refusal.sinceNanos() > REFUSAL_NANOS) {
                throw new ClusterFailure(refusal.text());
            }
        }
        Thread.sleep(security.isOn() ? SECURE_POLL_MILLIS : POLL_MILLIS);
    }

    static View parse(Json.Members answer) {
        Map<String, Seen> nodes = new HashMap<>();
        for (Json.Members dataCenter : answer.objects("datacenters")) {
            for (Json.Members node : dataCenter.objects("nodes")) {
                nodes.put(
                        LocalNode.address(
                                node.text("address"), (int) node.whole("port") - Ports.INTERNODE),
                        new Seen(
                                node.text("status").equals("UP"),
                                node.text("state"),
                                node.bool("native_ready")));
            }
        }
        return new View(answer.whole("epoch"), nodes);
    }

    /// Why the nodes do not agree yet that all of them are up and serve clients; nothing if they do.
    ///
    /// @param whole whether these are all nodes of the cluster
    Optional<String> disagreement(List<LocalNode> nodes, boolean whole) {
        Set<Long> epochs = new HashSet<>();
        Map<String, View> views = new HashMap<>();
        for (LocalNode from : nodes) {
            View view = view(from).orElse(null);
            if (view == null) {
                return Optional.of(from.address() + " does not answer");
            }
            views.put(from.address(), view);
        }
        for (LocalNode from : nodes) {
            View view = Objects.requireNonNull(views.get(from.address()));
            epochs.add(view.epoch());
            for (LocalNode to : nodes) {
                Seen seen = view.nodes().get(to.address());
                if (seen == null) {
                    return Optional.of(
                            "%s does not know %s".formatted(from.address(), to.address()));
                }
                // A large join goes on after its node has begun to serve clients.
                Seen own =
                        Objects.requireNonNull(views.get(to.address())).nodes().get(to.address());
                if (!seen.isGood() && !(seen.isServingJoiner() && seen.equals(own))) {
                    return Optional.of(
                            "%s sees %s as %s".formatted(from.address(), to.address(), seen));
                }
            }
            if (whole && view.nodes().size() > nodes.size()) {
                return Optional.of(
                        "%s knows %s nodes, the cluster has %s"
                                .formatted(from.address(), view.nodes().size(), nodes.size()));
            }
        }
        return epochs.size() > 1
                ? Optional.of("the nodes are at different epochs of their metadata: " + epochs)
                : Optional.empty();
    }
}
