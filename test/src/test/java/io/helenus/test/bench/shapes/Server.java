package io.helenus.test.bench.shapes;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.config.DefaultDriverOption;
import com.datastax.oss.driver.api.core.config.DriverConfigLoader;
import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.cql.Statement;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/// A node or cluster on this machine, with a session that has one connection to each node and uses `QUORUM`.
final class Server {
    static final String KEYSPACE = "shapes";

    private static final int LOAD_CONCURRENCY = 64;
    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    final String name;
    final List<String> hosts;
    final CqlSession session;
    final AtomicInteger sequence = new AtomicInteger();
    private final List<String> pids;
    private final List<String> jmxPorts;
    private final Flusher flusher;
    private final Map<String, PreparedStatement> prepared = new ConcurrentHashMap<>();

    /// @param description `NAME HOST,... PID,...`, followed for Cassandra by `JMX_PORT,...`
    Server(String description) {
        List<String> parts = List.of(description.strip().split(" +"));
        if (parts.size() < 3 || parts.size() > 4) {
            throw new IllegalArgumentException(
                    "Expected NAME HOSTS PIDS [JMX_PORTS], but found: " + description);
        }
        name = parts.get(0);
        hosts = List.of(parts.get(1).split(","));
        pids = List.of(parts.get(2).split(","));
        jmxPorts = parts.size() > 3 ? List.of(parts.get(3).split(",")) : List.of();
        flusher = new Flusher(hosts, jmxPorts);
        session = connect(hosts.getFirst());
        define(
                "CREATE KEYSPACE IF NOT EXISTS shapes WITH replication = "
                        + "{'class': 'NetworkTopologyStrategy', 'datacenter1': %s}"
                                .formatted(Math.min(3, hosts.size())));
        define("CREATE TYPE IF NOT EXISTS shapes.address (street text, city text, zip int)");
        define("CREATE TABLE IF NOT EXISTS shapes.loaded (name text PRIMARY KEY, size bigint)");
    }

    private static CqlSession connect(String host) {
        DriverConfigLoader config =
                DriverConfigLoader.programmaticBuilder()
                        .withString(DefaultDriverOption.REQUEST_CONSISTENCY, "QUORUM")
                        .withBoolean(DefaultDriverOption.METADATA_SCHEMA_ENABLED, false)
                        .withInt(DefaultDriverOption.NETTY_IO_SIZE, 1)
                        .withDuration(DefaultDriverOption.REQUEST_TIMEOUT, TIMEOUT)
                        .withDuration(DefaultDriverOption.CONNECTION_INIT_QUERY_TIMEOUT, TIMEOUT)
                        .withDuration(DefaultDriverOption.CONTROL_CONNECTION_TIMEOUT, TIMEOUT)
                        .withDuration(DefaultDriverOption.HEARTBEAT_TIMEOUT, TIMEOUT)
                        .build();
        return CqlSession.builder()
                .addContactPoint(new InetSocketAddress(host, 9042))
                .withLocalDatacenter("datacenter1")
                .withConfigLoader(config)
                .build();
    }

    /// The driver's own wait relies on gossip, and can end before every Cassandra node has applied the change.
    void define(String statement) {
        session.execute(statement);
        SimpleStatement version =
                SimpleStatement.newInstance("SELECT schema_version FROM system.local");
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (isCassandra()
                && session.getMetadata().getNodes().values().stream()
                                .map(node ->
                                        session.execute(version.setNode(node))
                                                .all()
                                                .getFirst()
                                                .getUuid(0))
                                .distinct()
                                .count()
                        > 1) {
            if (System.nanoTime() - deadline > 0) {
                throw new IllegalStateException("No schema agreement after " + statement);
            }
            LockSupport.parkNanos(Duration.ofMillis(50).toNanos());
        }
    }

    boolean isCassandra() {
        return !jmxPorts.isEmpty();
    }

    /// The first call for a statement prepares it, and must not come from a thread of the driver.
    BoundStatement bind(String cql, Object... values) {
        return prepared.computeIfAbsent(cql, session::prepare).bind(values);
    }

    /// An insert of a random value into a table with the columns `k` and `v`.
    BoundStatement put(String table, int key, int valueBytes) {
        return bind(
                "INSERT INTO shapes." + table + " (k,v) VALUES (?,?)",
                key,
                Values.bytes(valueBytes));
    }

    /// Runs idempotent writes. A cold Cassandra lets some time out, so it gets a second attempt.
    void executeAll(int count, IntFunction<Statement<?>> statements) {
        Deque<CompletableFuture<?>> inFlight = new ArrayDeque<>();
        for (int i = 0; i < count; i++) {
            Statement<?> statement = statements.apply(i);
            var response = session.executeAsync(statement).toCompletableFuture();
            inFlight.add(
                    isCassandra()
                            ? response.exceptionallyCompose(_ -> session.executeAsync(statement))
                            : response);
            if (inFlight.size() == LOAD_CONCURRENCY) {
                inFlight.remove().join();
            }
        }
        inFlight.forEach(CompletableFuture::join);
    }

    /// Creates and fills a table, unless an earlier run has filled it to the same size.
    void load(Table table, long size) throws IOException {
        Row loaded =
                session.execute(bind("SELECT size FROM shapes.loaded WHERE name=?", table.name()))
                        .one();
        if (loaded != null && loaded.getLong(0) == size) {
            return;
        }
        String record = "INSERT INTO shapes.loaded (name, size) VALUES (?,?)";
        session.execute(bind(record, table.name(), -1L));
        Stream.of(("CREATE TABLE IF NOT EXISTS " + table + table.definition()).split(";"))
                .forEach(this::define);
        if (loaded != null) {
            truncate(table);
        }
        IntConsumer load = table.load();
        for (int part = 0; load != null && part < Table.SSTABLES; part++) {
            load.accept(part);
            flush();
        }
        session.execute(bind(record, table.name(), size));
    }

    void truncate(Table table) {
        session.execute("TRUNCATE " + table);
    }

    void flush() throws IOException {
        flusher.flush();
    }

    /// Merges all rows of a table into the form in which old data is stored.
    void compact(String table) {
        try {
            flusher.flush();
            flusher.compact(table);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    CpuTimes cpu() throws IOException {
        return new CpuTimes(pids);
    }
}
