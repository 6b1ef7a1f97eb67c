package io.helenus.engine.node.options;

import io.helenus.commitlog.CommitLogOptions;
import io.helenus.engine.cluster.auth.AuthorizerOptions;
import io.helenus.engine.config.Settings;
import io.helenus.engine.server.audit.AuditOptions;
import io.helenus.engine.server.authentication.AuthenticationOptions;
import io.helenus.engine.server.transport.TransportOptions;
import io.helenus.engine.util.tls.TlsOptions;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The configuration of a node.
///
/// @param dataDirectory its own alone
/// @param commitLog where and how writes are logged; the position to start after is set by the node
/// @param listenAddress where it listens for other nodes
/// @param nativeAddress where it listens for clients; null if there is to be no native protocol server
/// @param tokens of the ring; empty to have `tokenCount` of them made at the first start
/// @param memtableBytes bytes that all memtables may take together
/// @param blockCacheBytes bytes that cached blocks of SSTables may take
/// @param readerThreads requests that may wait for a disk at a time
/// @param readerQueue requests that may wait for a reader thread
/// @param preparedMax prepared statements that are kept
/// @param operations how it is operated
/// @param cluster what it has to do with other nodes
/// @param clientTls `client_encryption_options`
/// @param internodeTls `server_encryption_options`
public record NodeOptions(
        String clusterName,
        String datacenter,
        String rack,
        Path dataDirectory,
        CommitLogOptions commitLog,
        boolean ignoreCommitLogDamage,
        InetAddress listenAddress,
        int storagePort,
        @Nullable InetSocketAddress nativeAddress,
        TransportOptions transport,
        int tokenCount,
        List<Long> tokens,
        long memtableBytes,
        long blockCacheBytes,
        int readerThreads,
        int readerQueue,
        int preparedMax,
        OperationsOptions operations,
        ClusterOptions cluster,
        TlsOptions clientTls,
        TlsOptions internodeTls,
        AuthenticationOptions authentication,
        AuthorizerOptions authorization,
        AuditOptions audit) {
    public static final String METADATA_DIRECTORY = "metadata";

    public NodeOptions {
        tokens = List.copyOf(tokens);
    }

    /// @param nativeAddress where it listens for clients, which an embedding program chooses apart from the settings
    /// @param death ends the process, for the failure policy `die`
    public static NodeOptions of(
            Settings settings, @Nullable InetSocketAddress nativeAddress, Runnable death) {
        return new NodeOptions(
                settings.clusterName(),
                settings.dataCenter(),
                settings.rack(),
                settings.dataDirectory(),
                settings.commitLog(),
                settings.commitLogIgnoreReplayErrors(),
                settings.listenAddress(),
                settings.storagePort(),
                nativeAddress,
                settings.transport(),
                settings.numTokens(),
                settings.initialTokens(),
                settings.memtableBytes(),
                settings.blockCacheBytes(),
                settings.concurrentReads(),
                settings.concurrentReadsQueue(),
                settings.preparedStatementsMax(),
                OperationsOptions.of(settings, death),
                ClusterOptions.of(settings, nativeAddress),
                settings.clientTls(),
                settings.internodeTls(),
                settings.authentication(),
                settings.authorization(),
                settings.audit());
    }

    public Path tablesDirectory() {
        return dataDirectory.resolve("data");
    }

    public Path metadataDirectory() {
        return dataDirectory.resolve(METADATA_DIRECTORY);
    }

    /// Where other nodes reach it.
    public InetSocketAddress addressForNodes() {
        InetAddress told = cluster.broadcast().nodes();
        return new InetSocketAddress(told == null ? listenAddress : told, storagePort);
    }

    /// Where clients reach it.
    ///
    /// @param listening where it listens for them
    public InetSocketAddress addressForClients(InetSocketAddress listening) {
        InetAddress told = cluster.broadcast().clients();
        InetAddress address = told == null ? listening.getAddress() : told;
        return new InetSocketAddress(
                address.isAnyLocalAddress() ? addressForNodes().getAddress() : address,
                listening.getPort());
    }

    /// One without TLS, authentication and audit log.
    public NodeOptions(
            String clusterName,
            String datacenter,
            String rack,
            Path dataDirectory,
            CommitLogOptions commitLog,
            boolean ignoreCommitLogDamage,
            InetAddress listenAddress,
            int storagePort,
            @Nullable InetSocketAddress nativeAddress,
            TransportOptions transport,
            int tokenCount,
            List<Long> tokens,
            long memtableBytes,
            long blockCacheBytes,
            int readerThreads,
            int readerQueue,
            int preparedMax,
            OperationsOptions operations,
            ClusterOptions cluster) {
        this(
                clusterName,
                datacenter,
                rack,
                dataDirectory,
                commitLog,
                ignoreCommitLogDamage,
                listenAddress,
                storagePort,
                nativeAddress,
                transport,
                tokenCount,
                tokens,
                memtableBytes,
                blockCacheBytes,
                readerThreads,
                readerQueue,
                preparedMax,
                operations,
                cluster,
                TlsOptions.off(TlsOptions.CLIENT_SECTION),
                TlsOptions.off(TlsOptions.INTERNODE_SECTION),
                AuthenticationOptions.ALLOW_ALL,
                AuthorizerOptions.ALLOW_ALL,
                AuditOptions.defaults(dataDirectory));
    }

    /// One that is not administered, and looks for no others.
    public NodeOptions(
            String clusterName,
            String datacenter,
            String rack,
            Path dataDirectory,
            CommitLogOptions commitLog,
            boolean ignoreCommitLogDamage,
            InetAddress listenAddress,
            int storagePort,
            @Nullable InetSocketAddress nativeAddress,
            TransportOptions transport,
            int tokenCount,
            List<Long> tokens,
            long memtableBytes,
            long blockCacheBytes,
            int readerThreads,
            int readerQueue,
            int preparedMax) {
        this(
                clusterName,
                datacenter,
                rack,
                dataDirectory,
                commitLog,
                ignoreCommitLogDamage,
                listenAddress,
                storagePort,
                nativeAddress,
                transport,
                tokenCount,
                tokens,
                memtableBytes,
                blockCacheBytes,
                readerThreads,
                readerQueue,
                preparedMax,
                OperationsOptions.defaults(),
                ClusterOptions.alone());
    }
}
