package io.helenus.engine.node.backup;

import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.ClusterTransformation;
import io.helenus.engine.cluster.agreement.Outcome;
import io.helenus.engine.cluster.metadata.ClusterMetadata;
import io.helenus.engine.config.Settings;
import io.helenus.engine.config.SharedBackupSettings;
import io.helenus.engine.node.environment.NodeFiles;
import io.helenus.engine.node.service.NodeContext;
import io.helenus.engine.node.service.RestartRequiredException;
import io.helenus.engine.server.NodeService;
import io.helenus.engine.storage.encryption.EncryptionAtRest;
import io.helenus.engine.storage.files.StorageFiles;
import io.helenus.engine.util.background.BackgroundTask;
import io.helenus.engine.util.background.Backoff;
import io.helenus.engine.util.background.Next;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Makes the backup settings those of the cluster, as `ALTER SYSTEM` stores them. Any thread that may block.
///
/// A node commits a value of its own configuration if the cluster has none, or if an operator has edited it since the node's last
/// start. Otherwise the cluster's value wins. Storage is opened with the location and the archive's settings, so a node that learns
/// other values while it starts begins again, and a running one reports that it needs a restart.

public final class ClusterBackupSettings implements NodeService {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterBackupSettings.class);
    private static final String LOCATION = SharedBackupSettings.LOCATION;

    private final ClusterMetadata cluster;
    private final Settings settings;
    private final Map<String, String> configured;
    private final StorageFiles files;
    private final BackgroundTask publisher;
    private volatile BackupSettingsFile stored;
    private volatile boolean isStarted;

    /// @throws RestartRequiredException as [#requireCurrent]
    public ClusterBackupSettings(NodeContext node, NodeFiles nodeFiles) throws IOException {
        cluster = node.cluster();
        settings = node.settings();
        configured = SharedBackupSettings.configured(settings);
        EncryptionAtRest encryption = nodeFiles.encryption();
        files = encryption == null ? nodeFiles.storage() : encryption.rawStorage();
        stored = BackupSettingsFile.read(settings, files);
        publisher =
                node.tasks()
                        .define("backup_settings", "Sharing the backup settings")
                        .retryWith(Backoff.of(Duration.ofSeconds(1), Duration.ofMinutes(1)))
                        .build(this::publish);
        requireCurrent();
        cluster.addListener((_, after) -> follow(after));
        node.liveSettings()
                .bind(
                        SharedBackupSettings.READ_AT_START,
                        wanted -> {
                            if (!SharedBackupSettings.atStart(wanted)
                                    .equals(SharedBackupSettings.atStart(settings))) {
                                throw new IOException(obstacle(wanted));
                            }
                        });
    }

    /// For a node that is starting.
    ///
    /// @throws RestartRequiredException if it would now start with other values
    public void requireCurrent() throws IOException {
        ClusterState state = cluster.current();
        if (state == null) {
            return;
        }
        record(state);
        if (!SharedBackupSettings.atStart(stored.apply(settings, files))
                .equals(SharedBackupSettings.atStart(settings))) {
            String why =
                    "This node starts again with the cluster's backup_location and archive settings, which differ from its own";
            LOG.warn("{}", why);
            throw new RestartRequiredException(why);
        }
    }

    private String obstacle(Settings wanted) throws IOException {
        if (wanted.backupLocation().equals(settings.backupLocation())) {
            return "it takes effect when the node is restarted";
        }
        if (stored.isCopied(settings)
                && stored.locationEpoch() == cluster.state().settings().epochOf(LOCATION)) {
            return "its node_name, address or data directory has changed, so it may be a copy. If it is not, set backup_location in its configuration, and restart it";
        }
        return BackupSettingsFile.hasColdObjects(settings, files)
                ? "it has cold SSTables in its present location. Copy the location, set backup_location in the node's configuration, and restart it"
                : "it takes effect when the node is restarted";
    }

    private void follow(ClusterState state) {
        try {
            record(state);
        } catch (IOException e) {
            LOG.warn(
                    "Cannot store the cluster's backup settings; retrying at the next metadata change",
                    e);
        }
        if (isStarted && change(state) != null) {
            publisher.schedule(0);
        }
    }

    private synchronized void record(ClusterState state) throws IOException {
        Map<String, String> values = values(state);
        Map<String, String> heard =
                new TreeMap<>(stored.owner().isEmpty() ? configured : stored.configured());
        for (String name : stored.edited(settings)) {
            if (!isUnpublished(name, values)) {
                heard.compute(name, (_, _) -> configured.get(name));
            }
        }
        long epoch = state.settings().epochOf(LOCATION);
        String used = SharedBackupSettings.atStart(settings).getOrDefault(LOCATION, "");
        boolean staysCopy =
                stored.isCopied(settings)
                        && epoch == stored.locationEpoch()
                        && !used.equals(values.getOrDefault(LOCATION, used));
        var next =
                new BackupSettingsFile(
                        heard,
                        values,
                        epoch,
                        used,
                        staysCopy ? stored.owner() : BackupSettingsFile.owner(settings));
        boolean isNeeded = !stored.owner().isEmpty() || !values.isEmpty();
        if (isNeeded && !next.equals(stored)) {
            next.write(settings, files);
            stored = next;
        }
    }

    private static Map<String, String> values(ClusterState state) {
        Map<String, String> values = state.settings().values();
        values.keySet().retainAll(SharedBackupSettings.NAMES);
        return values;
    }

    /// Whether the cluster has a value that an edit of this node's configuration has to replace.
    private boolean isUnpublished(String name, Map<String, String> values) {
        return values.containsKey(name) && !values.get(name).equals(configured.get(name));
    }

    /// The next value that this node has to commit; null if there is none.
    private @Nullable ClusterTransformation change(ClusterState state) {
        if (state.node(cluster.hostId()) == null) {
            return null;
        }
        Map<String, String> values = values(state);
        Set<String> edited = stored.edited(settings);
        boolean hasLocation = !configured.getOrDefault(LOCATION, "").isEmpty();
        for (String name : SharedBackupSettings.NAMES) {
            boolean isFirst =
                    hasLocation && configured.containsKey(name) && !values.containsKey(name);
            if (isFirst || (edited.contains(name) && isUnpublished(name, values))) {
                return new ClusterTransformation.ChangeSetting(name, configured.get(name));
            }
        }
        return null;
    }

    private Next publish() {
        if (change(cluster.state()) == null) {
            return Next.IDLE;
        }
        return Next.when(
                cluster.propose(this::change)
                        .thenApply(outcome ->
                                outcome instanceof Outcome.Committed
                                                || outcome instanceof Outcome.Unchanged
                                        ? Next.after(0)
                                        : Next.failed(
                                                outcome.told("The settings were not shared"))));
    }

    @Override
    public void start() {
        isStarted = true;
        if (change(cluster.state()) != null) {
            publisher.wake();
        }
    }

    @Override
    public void stop() {
        publisher.stop();
    }
}
