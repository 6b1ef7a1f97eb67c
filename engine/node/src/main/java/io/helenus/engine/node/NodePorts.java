package io.helenus.engine.node;

import static io.helenus.engine.node.service.ShutdownPhase.RESOURCES;

import io.helenus.engine.cluster.fairness.ServiceLevelScheduler;
import io.helenus.engine.config.Setting;
import io.helenus.engine.dynamodb.DynamoServer;
import io.helenus.engine.node.environment.NodeEnvironment;
import io.helenus.engine.node.monitoring.NodeMonitoring;
import io.helenus.engine.node.options.NodeOptions;
import io.helenus.engine.node.service.ClientService;
import io.helenus.engine.node.service.NodeParts;
import io.helenus.engine.node.threads.NodeLoops;
import io.helenus.engine.query.ClockOffsets;
import io.helenus.engine.query.RequestHandler;
import io.helenus.engine.server.transport.NativeServer;
import io.helenus.engine.server.transport.ServerEvent;
import io.helenus.engine.util.statements.StatementStatistics;
import java.io.IOException;
import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;

/// The parts of a node's ports that exist before its data is read: TLS, the event loops, the metrics port, and the slot
/// for the native protocol server. The thread that starts the node makes all changes; any thread reads.
final class NodePorts {
    final ClockOffsets clockOffsets = new ClockOffsets();
    private final NodeOptions options;
    private final NodeLoops loops;
    private final NodeMonitoring monitoring;
    private final NodeTls tls;
    private volatile @Nullable ClientService clients;

    /// Loads the certificates, and opens no port.
    NodePorts(NodeOptions options, NodeEnvironment environment, NodeParts parts)
            throws IOException {
        this.options = options;
        loops = new NodeLoops(options.transport(), environment.nanoTime());
        tls = parts.add(RESOURCES, "TLS", new NodeTls(options.settings(), environment));
        monitoring = new NodeMonitoring(options, tls.clientPort("metrics_port"));
    }

    NodeLoops loops() {
        return loops;
    }

    NodeMonitoring monitoring() {
        return monitoring;
    }

    NodeTls tls() {
        return tls;
    }

    /// Creates the client ports, if the node is to have any. They do not listen yet. The metrics port starts to
    /// check logins.
    void createClients(
            OpenedNode opened,
            NodeAccess access,
            RequestHandler requests,
            ServiceLevelScheduler scheduler,
            StatementStatistics statements,
            @Nullable DynamoServer dynamo) {
        monitoring.checkLoginsWith(access.adminGuard());
        InetSocketAddress address = options.nativeAddress();
        if (address != null || dynamo != null) {
            clients =
                    new ClientService(
                            options.transport(),
                            tls.clientPort("native_transport_port"),
                            loops,
                            opened.threads().requests(),
                            access.audited(requests),
                            access.authenticator(),
                            scheduler,
                            statements,
                            opened.environment().nanoTime(),
                            options.settings().get(Setting.CORRECT_CLIENT_CLOCKS)
                                    ? opened.timing().wallMicros()
                                    : null,
                            clockOffsets,
                            address,
                            dynamo);
        }
    }

    /// Null before [#createClients], and on a node without client ports.
    @Nullable ClientService clients() {
        return clients;
    }

    /// Null while the native protocol server is stopped.
    @Nullable NativeServer server() {
        ClientService service = clients;
        return service == null ? null : service.server();
    }

    boolean acceptsClients() {
        NativeServer server = server();
        return server != null && server.isAccepting();
    }

    /// Null unless the native protocol server listens.
    @Nullable InetSocketAddress nativeAddress() {
        NativeServer server = server();
        return server == null ? null : server.address();
    }

    /// Sends an event to the clients that have registered for it.
    void publish(ServerEvent event) {
        ClientService service = clients;
        if (service != null) {
            service.publish(event);
        }
    }
}
