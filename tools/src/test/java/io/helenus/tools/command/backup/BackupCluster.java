package io.helenus.tools.command.backup;

import io.helenus.testing.TestCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Embedded nodes that form one cluster and share a backup location.
final class BackupCluster implements AutoCloseable {
    private final Path directory;
    private final List<String> settings = new ArrayList<>();
    private final TestCluster<BackupNode> nodes;

    BackupCluster(Path directory) throws IOException {
        this.directory = directory;
        nodes = new TestCluster<>(directory, this::startMember);
        set("num_tokens=4", "backup_location=" + location());
    }

    private BackupNode startMember(TestCluster.Member member) throws IOException {
        List<String> all = new ArrayList<>();
        member.settings().forEach((name, value) -> all.add(name + "=" + value));
        all.add(
                "admin_address="
                        + member.host()); // the tool has one --host for CQL and administration
        all.addAll(settings);
        return BackupNode.start(member.directory(), member.host(), all.toArray(String[]::new));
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
        return nodes.member(number).endpoint();
    }

    BackupNode node(int number) {
        return nodes.node(number);
    }

    /// Returns when all running nodes see each other up.
    void start(int... numbers) throws Exception {
        for (int number : numbers) {
            nodes.start(number);
        }
        awaitAgreement();
    }

    /// Returns when the other nodes see it down.
    void stop(int number) throws Exception {
        nodes.stop(number);
        awaitAgreement();
    }

    private void awaitAgreement() {
        nodes.awaitGossip(node -> node.node().adminAddress().orElseThrow());
    }

    @Override
    public void close() {
        nodes.close();
    }
}
