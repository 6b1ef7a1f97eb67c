package io.helenus.tools.command.backup;

import io.helenus.testing.Reserved;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SequencedMap;
import java.util.TreeMap;

/// Embedded nodes that form one cluster and share a backup location.
final class BackupCluster implements AutoCloseable {
    private final Path directory;
    private final String network;
    private final int port;
    private final List<String> settings = new ArrayList<>();
    private final SequencedMap<Integer, BackupNode> running = new TreeMap<>();

    /// @param network a node's address without its number
    BackupCluster(Path directory, String network) throws IOException {
        this.directory = directory;
        this.network = network;
        port = Reserved.port();
        set(
                "storage_port=" + port,
                "seeds=" + network + 0,
                "num_tokens=4",
                "backup_location=" + location());
    }

    /// For the nodes that start afterwards.
    void set(String... more) {
        settings.addAll(List.of(more));
    }

    /// Bootstrap, decommission and healing wait for the write timeouts.
    void shortenWriteTimeouts() {
        set("write_request_timeout=3s", "counter_write_request_timeout=3s");
    }

    String location() {
        return "file://" + directory.resolve("location");
    }

    String endpoint(int number) {
        return network + number + ":" + port;
    }

    BackupNode node(int number) {
        return running.get(number);
    }

    /// Returns when all running nodes see each other up.
    void start(int... numbers) throws Exception {
        for (int number : numbers) {
            running.put(
                    number,
                    BackupNode.start(
                            directory.resolve("node" + number),
                            network + number,
                            settings.toArray(String[]::new)));
        }
        awaitAgreement();
    }

    /// Returns when the other nodes see it down.
    void stop(int number) throws Exception {
        running.remove(number).close();
        awaitAgreement();
    }

    private void awaitAgreement() throws Exception {
        for (BackupNode node : running.values()) {
            BackupNode.await(
                    running.size() + " nodes are up",
                    () ->
                            node.admin().get("/v1/status").objects("datacenters").stream()
                                            .flatMap(dataCenter ->
                                                    dataCenter.objects("nodes").stream())
                                            .filter(it ->
                                                    it.text("status").equals("UP")
                                                            && it.text("state").equals("NORMAL"))
                                            .count()
                                    == running.size());
        }
    }

    @Override
    public void close() {
        running.sequencedValues().reversed().forEach(BackupNode::close);
    }
}
