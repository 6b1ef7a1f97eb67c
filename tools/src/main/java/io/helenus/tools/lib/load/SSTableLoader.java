package io.helenus.tools.lib.load;

import io.helenus.engine.bulk.BulkSchema;
import io.helenus.engine.bulk.SnapshotSchema;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.schema.sstable.LostCells;
import io.helenus.engine.server.bulkload.ReplicaMap;
import io.helenus.engine.server.bulkload.StreamException;
import io.helenus.engine.server.bulkload.StreamSender;
import io.helenus.gossip.ring.RangeSet;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Loads SSTables into all replicas of a table; the package describes the steps. One load; one thread.
public final class SSTableLoader {
    /// A replication change costs one more round. Each of up to 32 steps of a ring change can cost two: a replica gains ranges, and
    /// another one then refuses them.
    private static final int ROUNDS_MAX = 100;

    /// With more, each replica would get many small files to compact.
    private static final int REPLICA_SETS_MAX = 12;

    private static final double NANOS_PER_SECOND = 1e9;

    private final LoadSettings settings;
    private final StreamSender.Table table;
    private final LoadProgress progress;
    private final Map<UUID, ReplicaLoad> replicas = new LinkedHashMap<>();
    private final List<SourceFile> files = new ArrayList<>();
    private ReplicaMap map;
    private boolean isRestore;

    private SSTableLoader(LoadSettings settings, StreamSender.Table table, ReplicaMap map) {
        this.settings = settings;
        this.table = table;
        this.map = map;
        progress = new LoadProgress(settings.bytesPerSecond());
    }

    /// Reads the table's schema and replicas from the contact node. Leaves no connection open.
    public static SSTableLoader prepare(LoadSettings settings) throws LoadException {
        SSTableLoader loader;
        try (StreamSender contact =
                settings.connector().connect(settings.contact(), NodeConnection.CONNECT_MILLIS)) {
            StreamSender.Table table =
                    contact.open(settings.keyspace(), settings.table(), 0, false);
            loader = new SSTableLoader(settings, table, contact.replicas());
        } catch (IOException e) {
            throw new LoadException(NodeConnection.describe(settings.contact(), e), e);
        }
        loader.requireIgnoredAreMembers();
        return loader;
    }

    private void requireIgnoredAreMembers() throws LoadException {
        for (InetSocketAddress ignored : settings.ignored()) {
            if (map.nodes().stream().noneMatch(node -> matches(ignored, node))) {
                throw new LoadException(
                        "--ignore %s: the cluster has no such node; its nodes are %s"
                                .formatted(
                                        ignored.getPort() == 0
                                                ? ignored.getHostString()
                                                : NodeConnection.name(ignored),
                                        map.nodes().stream()
                                                .map(node -> node.endpoint().toString())
                                                .collect(Collectors.joining(", "))));
            }
        }
    }

    private static boolean matches(InetSocketAddress ignored, ReplicaMap.Node node) {
        return ignored.getAddress().equals(node.endpoint().address())
                && (ignored.getPort() == 0 || ignored.getPort() == node.endpoint().port());
    }

    private boolean isIgnored(ReplicaMap.Node node) {
        return settings.ignored().stream().anyMatch(ignored -> matches(ignored, node));
    }

    public StreamSender.Table table() {
        return table;
    }

    /// The token ranges of each distinct set of replicas. A file with rows of only one set is sent without being split.
    ///
    /// @return empty if there is only one set, or too many
    public List<RangeSet> replicaSets() {
        List<RangeSet> sets = List.of(RangeSet.ALL);
        for (ReplicaMap.Node node : map.nodes()) {
            RangeSet owned = new RangeSet(node.ranges());
            sets =
                    sets.stream()
                            .flatMap(set ->
                                    Stream.of(set.minus(owned), set.minus(owned.complement())))
                            .filter(set -> !set.isEmpty())
                            .toList();
            if (sets.size() > REPLICA_SETS_MAX) {
                return List.of();
            }
        }
        return sets.size() == 1 ? List.of() : sets;
    }

    public LoadProgress progress() {
        return progress;
    }

    /// Returns when every replica that is not ignored has its rows on disk.
    ///
    /// @throws LoadException otherwise; it names each replica that failed
    public LoadResult load(List<Path> paths) throws IOException, InterruptedException {
        return send(paths, null, Set.of());
    }

    /// Like [#load], for the files of a backup, whose rows may be older than the table's constraints.
    ///
    /// @param origin the table as the backup defines it
    /// @param undropped columns of the origin that the table has dropped, and replaced by new ones
    public LoadResult restore(List<Path> paths, TableSchema origin, Set<String> undropped)
            throws IOException, InterruptedException {
        isRestore = true;
        return send(paths, origin, undropped);
    }

    private LoadResult send(List<Path> paths, @Nullable TableSchema origin, Set<String> undropped)
            throws IOException, InterruptedException {
        long startNanos = System.nanoTime();
        BulkSchema schema = BulkSchema.of(table.definition(), () -> 0);
        TableSchema target = schema.table(settings.keyspace(), settings.table());
        SnapshotSchema snapshots = new SnapshotSchema();
        LostCells lost = new LostCells();
        for (Path path : paths) {
            files.add(
                    SourceFile.check(
                            settings.files(),
                            path,
                            origin == null ? SourceFile.origin(path, snapshots) : origin,
                            target,
                            table.header(),
                            undropped,
                            lost));
        }
        settings.requireAccepted(lost);
        TableSchema numbered =
                schema.numberedAs(settings.keyspace(), settings.table(), table.header())
                        .table(settings.keyspace(), settings.table());
        if (!isRestore && numbered.hasConstraints()) {
            for (SourceFile file : files) {
                file.requireConstraints(settings.files(), target);
            }
        }
        try (FileDistributor distributor =
                new FileDistributor(numbered, progress, settings.files(), settings.work())) {
            sendUntilStable(distributor);
            requireReplicaForEveryRow(distributor);
        } finally {
            replicas.values().forEach(ReplicaLoad::close);
        }
        return result((System.nanoTime() - startNanos) / NANOS_PER_SECOND);
    }

    private void sendUntilStable(FileDistributor distributor)
            throws IOException, InterruptedException {
        assignRanges();
        for (int round = 1; ; round++) {
            progress.beginRound(bytes());
            replicas.values().forEach(replica -> replica.connection().requireEpoch(map.epoch()));
            for (SourceFile file : files) {
                distributor.distribute(file, List.copyOf(replicas.values()));
            }
            boolean isConfirmed = refreshMap();
            List<ReplicaLoad> incomplete =
                    replicas.values().stream().filter(this::isIncomplete).toList();
            if (incomplete.isEmpty() && isConfirmed) {
                return;
            }
            if (incomplete.isEmpty()) {
                throw new LoadException(
                        "all files were sent, but no node confirmed that the ring is unchanged; run"
                                + " the load again");
            }
            if (incomplete.stream().allMatch(replica -> replica.failure() != null)) {
                throw failed(incomplete);
            }
            if (round == ROUNDS_MAX) {
                throw new LoadException(
                        "the ring changed %s times during the load; run it again when the cluster is stable"
                                .formatted(round));
            }
            settings.report(
                    "The replicas changed during the load (epoch %s); sending the missing ranges"
                            .formatted(map.epoch()));
        }
    }

    private boolean isIncomplete(ReplicaLoad replica) {
        return files.stream().anyMatch(file -> !replica.missing(file).isEmpty());
    }

    /// Brings [#replicas] in line with the map.
    private void assignRanges() {
        Map<UUID, ReplicaLoad> before = new LinkedHashMap<>(replicas);
        replicas.clear();
        for (ReplicaMap.Node node : map.nodes()) {
            if (isIgnored(node)) {
                continue;
            }
            // The user's address may be the only one that works, as with a container's published
            // port.
            InetSocketAddress address =
                    isContact(node.hostId()) ? settings.contact() : node.endpoint().socketAddress();
            NodeConnection connection =
                    new NodeConnection(settings, address, table.header().id(), node, isRestore);
            ReplicaLoad replica = before.remove(node.hostId());
            if (replica == null) {
                replica = new ReplicaLoad(connection);
            } else if (!replica.connection().address().equals(address)) {
                replica.moveTo(connection);
            }
            replica.assign(new RangeSet(node.ranges()));
            replicas.put(node.hostId(), replica);
        }
        before.values().forEach(ReplicaLoad::close);
    }

    private boolean isContact(UUID hostId) {
        return hostId.equals(table.hostId());
    }

    /// Takes the map with the highest epoch that the contact node or a replica has.
    ///
    /// @return whether any node responded
    private boolean refreshMap() throws InterruptedException {
        boolean isConfirmed = false;
        for (NodeConnection connection : witnesses()) {
            try (connection) {
                ReplicaMap reported = connection.replicas();
                isConfirmed = true;
                if (reported.epoch() > map.epoch()) {
                    map = reported;
                }
            } catch (IOException _) {
                // A change waits for all live nodes before it streams, so the others know of it
                // too.
                if (Thread.interrupted()) {
                    throw new InterruptedException();
                }
            }
        }
        assignRanges();
        return isConfirmed;
    }

    /// The nodes to ask for the current map. Unreachable ones would only cost another timeout.
    private List<NodeConnection> witnesses() {
        List<NodeConnection> witnesses = new ArrayList<>();
        for (ReplicaMap.Node node : map.nodes()) {
            ReplicaLoad replica = replicas.get(node.hostId());
            if (replica == null || replica.ranges().isEmpty()) {
                if (isContact(node.hostId())) {
                    witnesses.add(
                            new NodeConnection(
                                    settings,
                                    settings.contact(),
                                    table.header().id(),
                                    node,
                                    isRestore));
                }
            } else if (replica.failure() instanceof StreamException
                    || replica.failure() == null
                            && (node.up() || replica.connection().wasReached())) {
                witnesses.add(replica.connection());
            }
        }
        return witnesses;
    }

    private LoadException failed(List<ReplicaLoad> incomplete) {
        List<String> lines = new ArrayList<>();
        for (ReplicaLoad replica : incomplete) {
            IOException failure = replica.failure();
            if (failure != null) {
                lines.add(NodeConnection.describe(replica.connection().address(), failure));
            }
        }
        int all = active().size();
        if (all > 1) {
            lines.add(
                    ("%s of %s replicas did not get all their rows. Run the load again to send what is"
                                    + " missing, or skip a replica with --ignore ADDRESS and repair it later")
                            .formatted(incomplete.size(), all));
        }
        return new LoadException(String.join(System.lineSeparator(), lines));
    }

    private List<ReplicaLoad> active() {
        return replicas.values().stream().filter(replica -> !replica.ranges().isEmpty()).toList();
    }

    /// Repair can copy a row to an ignored replica only if another replica has it.
    private void requireReplicaForEveryRow(FileDistributor distributor) throws IOException {
        RangeSet uncovered =
                replicas.values().stream()
                        .map(ReplicaLoad::ranges)
                        .reduce(RangeSet.EMPTY, RangeSet::plus)
                        .complement();
        for (SourceFile file : files) {
            if (distributor.hasRows(file, uncovered)) {
                throw new LoadException(
                        "%s has rows that were not loaded anywhere: %s"
                                .formatted(
                                        file.path(),
                                        ignoredReplicas().isEmpty()
                                                ? "the table has no replicas; check the data centres in its replication"
                                                : "all their replicas are ignored (%s). The other rows are loaded"
                                                        .formatted(
                                                                String.join(
                                                                        ", ", ignoredReplicas()))));
            }
        }
    }

    private List<String> ignoredReplicas() {
        return map.nodes().stream()
                .filter(node -> isIgnored(node) && !node.ranges().isEmpty())
                .map(node -> node.endpoint().toString())
                .toList();
    }

    private long bytes() {
        return files.stream().mapToLong(SourceFile::bytes).sum();
    }

    private int count(Predicate<SourceFile> wanted) {
        return (int) files.stream().filter(wanted).count();
    }

    private LoadResult result(double seconds) {
        int loaded = count(SourceFile::wasSent);
        return new LoadResult(
                loaded,
                files.size() - loaded,
                count(SourceFile::needsRenumbering),
                count(SourceFile::wasSplit),
                bytes(),
                seconds,
                active().stream().map(ReplicaLoad::result).toList(),
                ignoredReplicas());
    }
}
