package io.helenus.junit;

import io.helenus.engine.EmbeddedSession;
import io.helenus.engine.Helenus;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;

/// A node on a free port of loopback, whose directory goes when it is closed. Any thread.
final class TemporaryNode implements AutoCloseable {
    private static final int NAME_CHARS_MAX = 36;

    /// Small, so that a start is quick and several nodes fit into the heap of a test.
    private static final Map<String, String> SETTINGS =
            Map.of(
                    "memory_total", "96MiB",
                    "commitlog_sync", "periodic", // the directory is deleted at exit
                    "commitlog_segment_size", "4MiB",
                    "commitlog_total_space", "64MiB",
                    "native_transport_event_loops", "1",
                    "auto_snapshot", "false");

    private final Path directory;
    private final Helenus helenus;
    private final InetSocketAddress address;
    private final AtomicInteger keyspaces = new AtomicInteger();
    private final Queue<TestKeyspace> unused = new ConcurrentLinkedQueue<>();

    private TemporaryNode(Path directory, Helenus helenus) {
        this.directory = directory;
        this.helenus = helenus;
        address = helenus.nativeAddress().orElseThrow();
    }

    /// @param settings of `helenus.yaml`, instead of those that suit tests
    static TemporaryNode start(Clock clock, Map<String, String> settings) {
        Path directory = null;
        try {
            directory = Files.createTempDirectory("helenus-test-");
            Helenus.Builder builder =
                    Helenus.embedded()
                            .dataDirectory(directory)
                            .clock(clock)
                            .nativeAddress(
                                    new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            SETTINGS.forEach(builder::set);
            settings.forEach(builder::set);
            return new TemporaryNode(directory, builder.start());
        } catch (IOException e) {
            Directories.delete(directory);
            throw new UncheckedIOException("No node for tests could be started", e);
        } catch (RuntimeException | Error e) {
            Directories.delete(directory);
            throw e;
        }
    }

    Path directory() {
        return directory;
    }

    Helenus helenus() {
        return helenus;
    }

    /// Empty if the node has no DynamoDB port.
    String dynamoDbEndpoint() {
        return helenus.dynamoDbEndpoint().map(String::valueOf).orElse("");
    }

    InetSocketAddress address() {
        return address;
    }

    /// Makes a keyspace.
    ///
    /// @param owner whose name is in that of the keyspace, for those who read logs
    TestKeyspace newKeyspace(String owner) {
        StringBuilder name = new StringBuilder("t").append(keyspaces.incrementAndGet()).append('_');
        owner.codePoints()
                .limit(NAME_CHARS_MAX)
                .map(letter -> letter < 128 && Character.isLetterOrDigit(letter) ? letter : '_')
                .map(Character::toLowerCase)
                .forEach(name::appendCodePoint);
        EmbeddedSession session = helenus.session();
        dropUnused(session);
        session.execute(
                "CREATE KEYSPACE %s WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1}"
                        .formatted(name));
        return new TestKeyspace(name.toString(), this);
    }

    /// Has a keyspace dropped before the next one is made, or with the node. Returns at once.
    void dropLater(TestKeyspace keyspace) {
        unused.add(keyspace);
    }

    private void dropUnused(EmbeddedSession session) {
        for (TestKeyspace next = unused.poll(); next != null; next = unused.poll()) {
            session.execute("DROP KEYSPACE IF EXISTS " + next.name());
        }
    }

    @Override
    public void close() {
        try {
            helenus.close();
        } finally {
            Directories.delete(directory);
        }
    }
}
