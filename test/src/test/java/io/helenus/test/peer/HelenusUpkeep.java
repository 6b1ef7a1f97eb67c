package io.helenus.test.peer;

import io.helenus.engine.Helenus;
import io.helenus.engine.util.json.Json;
import io.helenus.test.node.Administration;
import java.io.IOException;
import java.util.List;

/// The nodes of a Helenus cluster, by their admin endpoints.
final class HelenusUpkeep implements Server.Upkeep {
    private final List<Administration> nodes;

    /// @param address host and port of a node that is alone
    HelenusUpkeep(String address) {
        this(List.of(new Administration(address)));
    }

    private HelenusUpkeep(List<Administration> nodes) {
        this.nodes = nodes;
    }

    static HelenusUpkeep of(List<Helenus> nodes) {
        return new HelenusUpkeep(
                nodes.stream()
                        .map(node -> new Administration(node.adminAddress().orElseThrow()))
                        .toList());
    }

    @Override
    public void flush(String keyspace, String table) throws IOException {
        post("/v1/flush", keyspace, table);
    }

    @Override
    public void compact(String keyspace, String table) throws IOException {
        post("/v1/compact", keyspace, table);
    }

    private void post(String path, String keyspace, String table) throws IOException {
        Json.Members body =
                Json.object().put("keyspace", keyspace).putTexts("tables", List.of(table));
        for (Administration node : nodes) {
            Json.Members _ = node.post(path, body);
        }
    }

    @Override
    public void close() {
        // no connection is kept
    }
}
