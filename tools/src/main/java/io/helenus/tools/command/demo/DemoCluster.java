package io.helenus.tools.command.demo;

import io.helenus.tools.lib.admin.AdminFailure;
import io.helenus.tools.lib.cli.StartFailure;
import io.helenus.tools.lib.client.CqlContact;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/// The demo's nodes. A start or stop returns once all running nodes have noticed it.
final class DemoCluster {
    static final List<String> DATA_CENTERS = List.of("america", "asia", "europe");
    static final int NODES_PER_DATA_CENTER = 2;

    private static final int ADMIN_PORT = 7199;
    private static final long WAIT_SECONDS = 120;
    private static final long POLL_MILLIS = 50;

    private final List<DemoNode> nodes = new ArrayList<>();

    DemoCluster(Path directory, InetAddress address) throws IOException {
        for (String dataCenter : DATA_CENTERS) {
            for (int number = 1; number <= NODES_PER_DATA_CENTER; number++) {
                nodes.add(new DemoNode(dataCenter, number, directory, address));
            }
        }
        nodes.getFirst().preferPorts(CqlContact.DEFAULT_PORT, ADMIN_PORT);
    }

    List<DemoNode> nodes() {
        return List.copyOf(nodes);
    }

    List<DemoNode> running() {
        return nodes.stream().filter(DemoNode::isRunning).toList();
    }

    /// The node that the shell uses.
    DemoNode coordinator() {
        return running().getFirst();
    }

    void startAll() throws IOException, InterruptedException {
        nodes.getFirst().start(nodes.getFirst());
        start(nodes.subList(1, nodes.size()));
    }

    void start(List<DemoNode> stopped) throws IOException, InterruptedException {
        DemoNode seed = coordinator();
        inParallel(stopped, node -> node.start(seed));
        awaitAgreement();
    }

    void stop(List<DemoNode> running) throws IOException, InterruptedException {
        inParallel(running, DemoNode::stop);
        awaitAgreement();
    }

    /// Not interruptible: Ctrl-C in the shell must not leave a node half started.
    private static void inParallel(List<DemoNode> chosen, Consumer<DemoNode> action)
            throws IOException {
        Executor threads = Thread.ofPlatform().daemon().name("helenus-demo")::start;
        CompletableFuture<?>[] tasks =
                chosen.stream()
                        .map(node -> CompletableFuture.runAsync(() -> action.accept(node), threads))
                        .toArray(CompletableFuture<?>[]::new);
        try {
            CompletableFuture.allOf(tasks).orTimeout(WAIT_SECONDS, TimeUnit.SECONDS).join();
        } catch (CompletionException e) {
            Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
            throw new IOException(
                    cause instanceof TimeoutException
                            ? "the nodes did not start or stop within %s s".formatted(WAIT_SECONDS)
                            : StartFailure.text(cause),
                    e);
        }
    }

    private void awaitAgreement() throws IOException, InterruptedException {
        Set<Integer> expected =
                running().stream().map(DemoNode::internodePort).collect(Collectors.toSet());
        long begun = System.nanoTime();
        for (DemoNode node : running()) {
            try {
                while (!node.liveNodes().equals(expected)) {
                    if (System.nanoTime() - begun > TimeUnit.SECONDS.toNanos(WAIT_SECONDS)) {
                        throw new IOException(
                                "%s does not see exactly the running nodes as up after %s s"
                                        .formatted(node.name(), WAIT_SECONDS));
                    }
                    Thread.sleep(POLL_MILLIS);
                }
            } catch (AdminFailure e) {
                throw new IOException(node.name() + ": " + e.getMessage(), e);
            }
        }
    }
}
