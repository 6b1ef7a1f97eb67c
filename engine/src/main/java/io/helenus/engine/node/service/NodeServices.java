package io.helenus.engine.node.service;

import io.helenus.engine.cluster.messaging.Messenger;
import io.helenus.engine.schema.system.VirtualTable;
import io.helenus.engine.server.admin.AdminRoute;
import io.helenus.engine.server.admin.NodeControl;
import io.helenus.engine.util.metrics.registry.MetricSnapshot;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/// The services of a node, in order. The thread that starts the node adds them and runs the phases; [#connect] and
/// [#collect] are for any thread.
public final class NodeServices {
    private record Entry(String name, NodeService service) {}

    private final NodeParts parts;
    private final List<Entry> entries = new CopyOnWriteArrayList<>();

    /// @param parts stops and closes the services
    public NodeServices(NodeParts parts) {
        this.parts = parts;
    }

    /// @param name for the log
    /// @return the service
    public <T extends NodeService> T add(String name, T service) {
        entries.add(new Entry(name, service));
        return parts.add(name, service);
    }

    public void connect(Messenger messenger) {
        entries.forEach(entry -> entry.service().connect(messenger));
    }

    public List<AdminRoute> routes(NodeControl node) {
        List<AdminRoute> routes = new ArrayList<>();
        for (Entry entry : entries) {
            routes.addAll(entry.service().routes(node));
        }
        return routes;
    }

    public List<VirtualTable> virtualTables() {
        List<VirtualTable> tables = new ArrayList<>();
        for (Entry entry : entries) {
            tables.addAll(entry.service().virtualTables());
        }
        return tables;
    }

    /// A service that fails loses only its own metrics.
    public void collect(MetricSnapshot out) {
        entries.forEach(entry -> out.include(entry.service()::collect));
    }

    public List<String> notices() {
        return entries.stream().flatMap(entry -> entry.service().notices().stream()).toList();
    }

    public void prepare() throws IOException {
        for (Entry entry : entries) {
            entry.service().prepare();
        }
    }

    /// Starts the services. They stop before everything that was opened earlier, such as the ports.
    public void start() throws IOException {
        for (Entry entry : entries) {
            parts.add(entry.name(), entry.service()::stop);
            entry.service().start();
        }
    }
}
