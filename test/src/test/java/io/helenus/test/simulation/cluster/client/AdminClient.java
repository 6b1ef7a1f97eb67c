package io.helenus.test.simulation.cluster.client;

import io.helenus.engine.util.json.Json;
import io.helenus.test.simulation.cluster.Scenario;
import io.helenus.test.simulation.cluster.SimulatedCluster;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.machine.network.SocketStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Calls the admin API, as `nodetool` does.
public final class AdminClient {
    private static final int PORT = 7199;

    /// @param status 0 if the connection failed
    public record Reply(int status, Json.Members body) {
        public boolean isOk() {
            return status == 200;
        }

        /// Whether the node has refused the request because of its state.
        public boolean isConflict() {
            return status == 409;
        }

        /// Null for a success.
        public @Nullable String error() {
            return isOk() ? null : status + " " + body.text("error");
        }

        @Override
        public String toString() {
            return isOk() ? "done" : error();
        }
    }

    /// The routes that have succeeded, like `POST /v1/flush`.
    public final Set<String> succeeded = new TreeSet<>();

    private final Scenario scenario;

    public AdminClient(Scenario scenario) {
        this.scenario = scenario;
    }

    /// @param path with its query parameters
    public Reply get(SimulatedNode node, String path) {
        return call(node, "GET", path, "");
    }

    public Reply post(SimulatedNode node, String path, Json.Members parameters) {
        return call(node, "POST", path, parameters.text());
    }

    public Reply post(SimulatedNode node, String path) {
        return post(node, path, Json.object());
    }

    public Reply call(SimulatedNode node, String method, String path, String body) {
        Reply reply =
                exchange(
                        node,
                        "%s %s HTTP/1.1\r\nHost: %s:%d\r\nContent-Type: application/json\r\nContent-Length: %d\r\n\r\n%s"
                                .formatted(
                                        method, path, node.address(), PORT, body.length(), body));
        scenario.events.trace(() ->
                "admin %s %s %s %s -> %d %s"
                        .formatted(node, method, path, body, reply.status(), reply.body()));
        if (reply.isOk()) {
            succeeded.add(method + " " + path.split("\\?", 2)[0]);
        }
        return reply;
    }

    private static Reply exchange(SimulatedNode node, String request) {
        try (SocketStream socket =
                new SocketStream(new InetSocketAddress(node.host.address, PORT))) {
            socket.setTimeout(2 * Scenario.DEADLINE);
            socket.write(request.getBytes(StandardCharsets.UTF_8));
            String[] response =
                    new String(socket.readAllBytes(), StandardCharsets.UTF_8).split("\r\n\r\n", 2);
            if (response.length < 2 || response[1].isEmpty()) {
                throw new EOFException("connection closed");
            }
            return new Reply(
                    Integer.parseInt(response[0].split(" ", 3)[1]),
                    (Json.Members) Json.parse(response[1]));
        } catch (IOException e) {
            return new Reply(0, Json.object().put("error", e.getMessage()));
        }
    }

    /// Runs `viewcheck --repair` until it succeeds.
    public void repairView(String view) {
        Json.Members repair =
                Json.object()
                        .put("keyspace", SimulatedCluster.KEYSPACE)
                        .put("view", view)
                        .put("repair", true);
        scenario.await(
                "viewcheck fails",
                () -> post(scenario.cluster.nodes().getFirst(), "/v1/views/check", repair).error());
    }
}
