package io.helenus.shell.client;

import com.datastax.oss.driver.api.core.AllNodesFailedException;
import com.datastax.oss.driver.api.core.CqlIdentifier;
import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.config.DefaultDriverOption;
import com.datastax.oss.driver.api.core.config.DriverConfigLoader;
import com.datastax.oss.driver.api.core.config.ProgrammaticDriverConfigLoaderBuilder;
import com.datastax.oss.driver.api.core.connection.ClosedConnectionException;
import com.datastax.oss.driver.api.core.cql.AsyncResultSet;
import com.datastax.oss.driver.api.core.cql.ColumnDefinition;
import com.datastax.oss.driver.api.core.cql.ExecutionInfo;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.loadbalancing.NodeDistance;
import com.datastax.oss.driver.api.core.metadata.EndPoint;
import com.datastax.oss.driver.api.core.metadata.Node;
import com.datastax.oss.driver.api.core.metadata.TokenMap;
import com.datastax.oss.driver.api.core.servererrors.CoordinatorException;
import com.datastax.oss.driver.internal.core.channel.DriverChannel;
import com.datastax.oss.driver.internal.core.connection.ConstantReconnectionPolicy;
import com.datastax.oss.driver.internal.core.loadbalancing.DcInferringLoadBalancingPolicy;
import com.datastax.oss.driver.internal.core.metadata.DefaultEndPoint;
import com.datastax.oss.driver.internal.core.pool.ChannelPool;
import com.datastax.oss.driver.internal.core.session.DefaultSession;
import com.datastax.oss.driver.internal.core.time.ServerSideTimestampGenerator;
import io.helenus.shell.client.ClientFactory.Target;
import io.helenus.shell.client.CqlClient.Column;
import io.helenus.shell.client.CqlClient.Page;
import io.helenus.shell.client.CqlClient.Request;
import io.helenus.shell.oidc.TokenFile;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// Connects to a server through the Java driver, tuned for one user on one node. It connects to no other node and reads
/// neither the schema nor the token map, so that the first prompt appears quickly. The server assigns timestamps.
public final class DriverClient implements CqlClient {
    private static final Duration RECONNECT_DELAY = Duration.ofSeconds(1);

    private final CqlSession session;
    private final Target target;
    private final AtomicReference<@Nullable String> failures;

    private DriverClient(
            CqlSession session, Target target, AtomicReference<@Nullable String> failures) {
        this.failures = failures;
        this.session = session;
        this.target = target;
    }

    /// A [ClientFactory].
    public static CqlClient connect(Target target) {
        AtomicReference<@Nullable String> failures = new AtomicReference<>();
        return new DriverClient(open(target, settings(target).build(), failures), target, failures);
    }

    private static CqlSession open(
            Target target,
            DriverConfigLoader settings,
            AtomicReference<@Nullable String> failures) {
        InetSocketAddress address = new InetSocketAddress(target.host(), target.port());
        if (address.isUnresolved()) {
            throw new CqlException("Connection error: the host '" + target.host() + "' is unknown");
        }
        EndPoint contact = new DefaultEndPoint(address);
        LeanSessionBuilder builder =
                new LeanSessionBuilder(failures)
                        .withConfigLoader(settings)
                        .addContactEndPoint(contact)
                        .withNodeDistanceEvaluator((node, dc) ->
                                node.getEndPoint().equals(contact) ? null : NodeDistance.IGNORED);
        try {
            DriverSecurity.configure(
                    builder, target.username(), target.password(), target.tokens(), target.tls());
        } catch (IOException e) {
            throw new CqlException(
                    "Connection error: " + e.getMessage(), String.valueOf(e.getMessage()), e);
        }
        String keyspace = target.keyspace();
        if (keyspace != null) {
            builder.withKeyspace(CqlIdentifier.fromInternal(keyspace));
        }
        try {
            return builder.build();
        } catch (RuntimeException e) {
            throw DriverErrors.connecting(target, e);
        }
    }

    private static ProgrammaticDriverConfigLoaderBuilder settings(Target target) {
        ProgrammaticDriverConfigLoaderBuilder config =
                DriverConfigLoader.programmaticBuilder()
                        .withDuration(DefaultDriverOption.CONFIG_RELOAD_INTERVAL, Duration.ZERO)
                        .withDuration(DefaultDriverOption.REQUEST_TIMEOUT, target.requestTimeout())
                        .withDuration(
                                DefaultDriverOption.CONNECTION_CONNECT_TIMEOUT,
                                target.connectTimeout())
                        .withDuration(
                                DefaultDriverOption.CONNECTION_INIT_QUERY_TIMEOUT,
                                target.connectTimeout())
                        .withDuration(
                                DefaultDriverOption.CONTROL_CONNECTION_TIMEOUT,
                                target.connectTimeout())
                        .withBoolean(DefaultDriverOption.CONNECTION_WARN_INIT_ERROR, false)
                        .withInt(DefaultDriverOption.REQUEST_PAGE_SIZE, 0)
                        .withBoolean(DefaultDriverOption.REQUEST_WARN_IF_SET_KEYSPACE, false)
                        .withBoolean(DefaultDriverOption.REQUEST_LOG_WARNINGS, false)
                        .withBoolean(DefaultDriverOption.METADATA_SCHEMA_ENABLED, false)
                        .withBoolean(DefaultDriverOption.METADATA_TOKEN_MAP_ENABLED, false)
                        .withClass(
                                DefaultDriverOption.LOAD_BALANCING_POLICY_CLASS,
                                DcInferringLoadBalancingPolicy.class)
                        .withClass(
                                DefaultDriverOption.TIMESTAMP_GENERATOR_CLASS,
                                ServerSideTimestampGenerator.class)
                        .withClass(
                                DefaultDriverOption.RECONNECTION_POLICY_CLASS,
                                ConstantReconnectionPolicy.class)
                        .withDuration(DefaultDriverOption.RECONNECTION_BASE_DELAY, RECONNECT_DELAY)
                        .withInt(DefaultDriverOption.NETTY_IO_SIZE, 1)
                        .withInt(DefaultDriverOption.NETTY_ADMIN_SIZE, 1)
                        .withBoolean(DefaultDriverOption.NETTY_DAEMON, true)
                        // Milliseconds in which tasks of an ending session may still come.
                        .withString(DefaultDriverOption.NETTY_IO_SHUTDOWN_UNIT, "MILLISECONDS")
                        .withString(DefaultDriverOption.NETTY_ADMIN_SHUTDOWN_UNIT, "MILLISECONDS")
                        .withInt(DefaultDriverOption.NETTY_IO_SHUTDOWN_QUIET_PERIOD, 50)
                        .withInt(DefaultDriverOption.NETTY_IO_SHUTDOWN_TIMEOUT, 1000)
                        .withInt(DefaultDriverOption.NETTY_ADMIN_SHUTDOWN_QUIET_PERIOD, 50)
                        .withInt(DefaultDriverOption.NETTY_ADMIN_SHUTDOWN_TIMEOUT, 1000);
        Integer version = target.protocolVersion();
        if (version != null) {
            config.withString(DefaultDriverOption.PROTOCOL_VERSION, "V" + version);
        }
        return config;
    }

    @Override
    public Page execute(Request request) throws InterruptedException {
        SimpleStatement statement =
                SimpleStatement.newInstance(request.cql())
                        .setConsistencyLevel(request.consistency())
                        .setSerialConsistencyLevel(request.serialConsistency())
                        .setPageSize(request.pageSize())
                        .setTracing(request.tracing());
        Duration timeout = request.timeout();
        if (timeout != null && timeout.compareTo(target.requestTimeout()) < 0) {
            statement = statement.setTimeout(timeout);
        }
        return page(await(session.executeAsync(statement)));
    }

    private Page page(AsyncResultSet result) {
        List<Column> columns = new ArrayList<>();
        for (ColumnDefinition definition : result.getColumnDefinitions()) {
            columns.add(
                    new Column(
                            definition.getKeyspace().asInternal(),
                            definition.getTable().asInternal(),
                            definition.getName().asInternal(),
                            definition.getType()));
        }
        List<List<@Nullable ByteBuffer>> rows = new ArrayList<>();
        for (Row row : result.currentPage()) {
            List<@Nullable ByteBuffer> cells = new ArrayList<>(columns.size());
            for (int i = 0; i < columns.size(); i++) {
                cells.add(row.getBytesUnsafe(i));
            }
            rows.add(cells);
        }
        ExecutionInfo info = result.getExecutionInfo();
        return new Page(
                columns,
                rows,
                info.getWarnings(),
                info.getTracingId(),
                info.isSchemaInAgreement(),
                result.hasMorePages() ? () -> nextPage(result) : null);
    }

    /// A result can outlast the token of its connection. The driver then reconnects with a new token, and reading a page
    /// again is safe.
    private Page nextPage(AsyncResultSet result) throws InterruptedException {
        long retries =
                target.tokens() == null
                        ? 0
                        : 1 + target.connectTimeout().dividedBy(RECONNECT_DELAY);
        for (long retry = 0; ; retry++) {
            try {
                return page(await(result.fetchNextPage()));
            } catch (CqlException e) {
                if (retry == retries || !isConnectionLost(e.getCause())) {
                    throw e;
                }
                Thread.sleep(RECONNECT_DELAY);
            }
        }
    }

    private static boolean isConnectionLost(@Nullable Throwable failure) {
        return failure instanceof ClosedConnectionException
                || (failure instanceof AllNodesFailedException all
                        && all.getAllErrors().values().stream()
                                .flatMap(List::stream)
                                .noneMatch(CoordinatorException.class::isInstance));
    }

    /// Closes a session's connection, and waits until the driver has opened the next one or the time is up.
    static void reopenConnections(CqlSession session, Duration timeout)
            throws InterruptedException {
        Duration step = Duration.ofMillis(50);
        for (ChannelPool pool : ((DefaultSession) session).getPools().values()) {
            DriverChannel old = pool.next();
            if (old != null) {
                var _ = old.close();
            }
            for (long left = timeout.plus(RECONNECT_DELAY).dividedBy(step); left > 0; left--) {
                DriverChannel next = pool.next();
                if (next != null && !next.equals(old)) {
                    break;
                }
                Thread.sleep(step);
            }
        }
    }

    /// The driver only logs why it cannot log in again.
    private void requireToken() {
        TokenFile tokens = target.tokens();
        try {
            if (tokens != null) {
                var _ = tokens.token();
            }
        } catch (IOException e) {
            throw new CqlException(
                    "Connection error: " + e.getMessage(), String.valueOf(e.getMessage()), e);
        }
    }

    private AsyncResultSet await(CompletionStage<AsyncResultSet> stage)
            throws InterruptedException {
        CompletableFuture<AsyncResultSet> future = stage.toCompletableFuture();
        try {
            return future.get();
        } catch (ExecutionException e) {
            Throwable cause = e.getCause();
            if (isConnectionLost(cause)) {
                requireToken();
            }
            throw DriverErrors.executing(
                    target, cause == null ? e : cause, failures.getAndSet(null));
        } catch (InterruptedException e) {
            future.cancel(true); // the server goes on, but nobody waits any more
            throw e;
        }
    }

    @Override
    public CqlSession session() {
        return session;
    }

    /// The driver knows who has what, if it reads the schema and the tokens: on a connection that ends with
    /// the answer, so that no other has to wait for them.
    @Override
    public List<String> replicas(String keyspace, String token) {
        DriverConfigLoader reading =
                settings(target)
                        .withBoolean(DefaultDriverOption.METADATA_SCHEMA_ENABLED, true)
                        .withStringList(
                                DefaultDriverOption.METADATA_SCHEMA_REFRESHED_KEYSPACES,
                                List.of(keyspace))
                        .withBoolean(DefaultDriverOption.METADATA_TOKEN_MAP_ENABLED, true)
                        .build();
        try (CqlSession other = open(target, reading, new AtomicReference<>())) {
            if (other.getMetadata().getKeyspace(CqlIdentifier.fromInternal(keyspace)).isEmpty()) {
                throw new CqlException("Keyspace '%s' not found.".formatted(keyspace));
            }
            TokenMap tokens =
                    other.getMetadata()
                            .getTokenMap()
                            .orElseThrow(() -> new CqlException("The server has no tokens."));
            return tokens
                    .getReplicas(CqlIdentifier.fromInternal(keyspace), tokens.parse(token))
                    .stream()
                    .map(DriverClient::address)
                    .toList();
        } catch (IllegalArgumentException e) {
            throw new CqlException("'%s' is not a valid token".formatted(token));
        }
    }

    private static String address(Node node) {
        return node.getBroadcastRpcAddress()
                .map(address -> address.getAddress().getHostAddress())
                .orElseGet(() -> node.getEndPoint().toString());
    }

    @Override
    public @Nullable String keyspace() {
        return session.getKeyspace().map(CqlIdentifier::asInternal).orElse(null);
    }

    @Override
    public int protocolVersion() {
        return session.getContext().getProtocolVersion().getCode();
    }

    @Override
    public void close() {
        // Not waited for: its threads are daemons, and the server notices a closed socket.
        session.forceCloseAsync();
    }
}
