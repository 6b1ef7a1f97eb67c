package io.helenus.engine.node;

import io.helenus.engine.cluster.identity.SeedResolver;
import io.helenus.engine.cluster.messaging.Messenger;
import io.helenus.engine.cluster.messaging.Timing;
import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.engine.cluster.messaging.connection.Hello;
import io.helenus.engine.cluster.messaging.connection.HostDirectory;
import io.helenus.engine.cluster.messaging.connection.InternodeServer;
import io.helenus.engine.cluster.messaging.connection.NettyTransport;
import io.helenus.engine.cluster.messaging.connection.Sockets;
import io.helenus.engine.cluster.metadata.MetadataService;
import io.helenus.engine.cluster.metadata.SchemaFetch;
import io.helenus.engine.node.options.NodeOptions;
import io.helenus.engine.node.service.RestartRequiredException;
import io.helenus.engine.storage.write.LaterSchemaException;
import io.helenus.gossip.Endpoint;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Brings a metadata log that is behind the commit log up to date from the other nodes, so that the next start can replay
/// all records with their own schema.
///
/// It opens the storage port for the metadata verbs only. Without gossip, the other nodes go on treating this one as down.
/// The new entries are stored but not applied, because storage is half replayed. For the starting thread.
final class MetadataCatchUp {
    private final NodeOptions options;
    private final NodeMetadata agreed;
    private final NodePorts ports;
    private final Timing timing;

    MetadataCatchUp(NodeOptions options, NodeMetadata agreed, NodePorts ports, Timing timing) {
        this.options = options;
        this.agreed = agreed;
        this.ports = ports;
        this.timing = timing;
    }

    /// Ends the start in either case.
    ///
    /// @return the exception that requests the next start
    /// @throws LaterSchemaException `lag`, if no node of the cluster has the schema
    RestartRequiredException run(LaterSchemaException lag) throws IOException {
        MetadataService service = agreed.service();
        var state = service.current();
        if (state == null || state.nodes().size() == 1 || options.settings().storagePort() == 0) {
            throw lag;
        }
        service.removeListeners();
        if (!fetch(service, lag.schemaEpoch())) {
            throw lag;
        }
        return new RestartRequiredException(
                "This node has fetched the schema of epoch %s for its commit log. Start it again"
                        .formatted(lag.schemaEpoch()),
                lag);
    }

    private boolean fetch(MetadataService service, long schemaEpoch) throws IOException {
        Endpoint self = agreed.self();
        Sockets sockets =
                ports.loops().sockets(ports.tls().internode(self.address(), service::current));
        Messenger messenger = new Messenger(self, timing, service::messageEpoch, _ -> false);
        messenger.onStart(() -> service.connect(messenger, _ -> false));
        NettyTransport transport =
                new NettyTransport(
                        options.settings().clusterName(),
                        self,
                        new MetadataOnly(service.hostId()),
                        options.cluster().messaging(),
                        sockets,
                        timing.nanoTime(),
                        timing.timer(),
                        timing.random(),
                        () -> {},
                        NettyTransport.SMALL_CONNECTIONS_MAX);
        InternodeServer server = new InternodeServer(sockets, timing.timer(), timing.nanoTime());
        server.register(Hello.MESSAGES, transport::accept);
        SeedResolver seeds =
                new SeedResolver(options.cluster().seeds(), options.cluster().seedNames(), self);
        try {
            messenger.start(transport);
            server.listen(
                    new InetSocketAddress(
                            options.settings().listenAddress(), options.settings().storagePort()));
            return new SchemaFetch(service, messenger, timing.timer())
                    .await(schemaEpoch, () -> seeds.resolve().addresses());
        } finally {
            messenger.close();
            transport.close();
            server.close();
        }
    }

    /// Expects no host id at any address: nodes may have moved, and metadata messages name their cluster and sender.
    private record MetadataOnly(UUID localHostId) implements HostDirectory {
        @Override
        public @Nullable UUID registeredAt(Endpoint address) {
            return null;
        }

        @Override
        public boolean admits(Endpoint sender, Verb verb) {
            return verb == Verb.METADATA || verb == Verb.METADATA_EPOCH;
        }

        @Override
        public void onOtherHost(Endpoint address, UUID expected, UUID found) {}
    }
}
