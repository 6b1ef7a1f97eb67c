package io.helenus.engine.cluster.metadata;

import io.helenus.engine.cluster.ClusterCodec;
import io.helenus.engine.cluster.ClusterFormatException;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.FeatureLevel;
import io.helenus.engine.cluster.agreement.Agreement;
import io.helenus.engine.cluster.agreement.AgreementEffect;
import io.helenus.engine.cluster.agreement.AgreementRecord;
import io.helenus.engine.error.NewerVersionException;
import io.helenus.engine.storage.metadatalog.MetadataHistory;
import io.helenus.engine.storage.metadatalog.MetadataLog;
import io.helenus.engine.storage.metadatalog.MetadataRecord;
import io.helenus.engine.storage.metadatalog.NodeIdentity;
import io.helenus.engine.util.clock.MonotonicClock;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Stores the records of the consensus state machine in the metadata log, several with one fsync, and reports the result
/// to the state machine. Confined to the metadata service's owner executor.
final class AgreementLog {
    private static final Logger LOG = LoggerFactory.getLogger(MetadataService.class);

    /// The content of a new file, which precedes the unwritten records.
    ///
    /// @param isOptional whether the present file has all that the new one would
    private record Replacement(
            List<MetadataRecord> content, int featureLevel, boolean isOptional) {}

    private final MetadataLog log;
    private final NodeIdentity identity;
    private final Agreement agreement;
    private final MonotonicClock nanoTime;
    private final Runnable retryLater;
    private final Consumer<String> onNewKeyspace;
    private final List<ByteBuffer> unwritten = new ArrayList<>();
    private @Nullable Replacement replacement;
    private boolean awaitsFirstState;
    private long first; // sequence
    private long last; // sequence, 0 if everything is durable
    private boolean writesAgain;
    private Set<String> reportedKeyspaces = Set.of();

    /// The snapshots that the file had at startup, and its last state; oldest first. Until startup has cleaned up, the tables of
    /// each may have files.
    private final List<ClusterState> restored = new ArrayList<>();

    /// @param retryLater schedules a call of [#retry]
    AgreementLog(
            MetadataLog log,
            NodeIdentity identity,
            Agreement agreement,
            MetadataEnvironment environment,
            Runnable retryLater) {
        this.log = log;
        this.identity = identity;
        this.agreement = agreement;
        nanoTime = environment.nanoTime();
        onNewKeyspace = environment.onNewKeyspace();
        this.retryLater = retryLater;
    }

    /// Replays the stored records into the state machine.
    ///
    /// @return the oldest state in the log
    ClusterState restore(MetadataHistory history) {
        List<AgreementRecord> records = new ArrayList<>();
        long offset = 0;
        try {
            for (MetadataHistory.AgreedRecords written : history.agreed()) {
                offset = written.offset();
                for (ByteBuffer bytes : written.records()) {
                    records.add(AgreementRecord.of(bytes));
                }
            }
            long snapshots =
                    records.stream().filter(AgreementRecord.Snapshot.class::isInstance).count();
            agreement.restore(
                    records,
                    nanoTime.getAsLong(),
                    (before, after) -> {
                        if (restored.size() < snapshots) { // they precede the entries
                            restored.add(before);
                        }
                        history.noteDropped(before.schema(), after.schema());
                        // Below that, a release without their snapshots may have dropped columns.
                        if (after.featureLevel() >= FeatureLevel.COLUMN_SNAPSHOTS) {
                            history.noteAltered(before.schema(), after.schema());
                        }
                    });
        } catch (ClusterFormatException e) {
            if (e.getCause() instanceof NewerVersionException newer) {
                throw history.newer(offset, newer);
            }
            throw history.corrupt(offset, String.valueOf(e.getMessage()));
        }
        reportedKeyspaces = keyspaces();
        restored.add(Objects.requireNonNull(agreement.state()));
        return restored.getFirst();
    }

    void add(long sequence, AgreementRecord record) {
        unwritten.add(ByteBuffer.wrap(record.toBytes()));
        note(sequence);
    }

    private void note(long sequence) {
        first = last == 0 ? sequence : first;
        last = sequence;
    }

    /// Makes the next [#write] replace the file.
    ///
    /// @param done the latest state whose consequences are all carried out
    void rewrite(
            long sequence,
            List<AgreementRecord> records,
            @Nullable ClusterState done,
            long durableEpoch) {
        List<AgreementRecord> content = new ArrayList<>();
        if (done != null) {
            restored.removeIf(state -> state.epoch() <= done.epoch());
            // Or the next start would find the files of tables that nobody remembers.
            Stream.concat(Stream.of(done), restored.stream())
                    .filter(state -> state.epoch() < agreement.epoch())
                    .map(state ->
                            new AgreementRecord.Snapshot(
                                    ByteBuffer.wrap(ClusterCodec.encode(state))))
                    .forEach(content::add);
        }
        content.addAll(records);
        List<ByteBuffer> bytes =
                content.stream().map(each -> ByteBuffer.wrap(each.toBytes())).toList();
        replacement =
                new Replacement(
                        List.of(
                                new MetadataRecord.Identity(identity),
                                new MetadataRecord.Agreed(bytes)),
                        agreement.featureLevel(),
                        durableEpoch == agreement.epoch() && last == 0);
        awaitsFirstState = durableEpoch == 0;
        unwritten.clear(); // the snapshot includes them
        note(sequence);
    }

    /// Writes and fsyncs the pending records.
    List<AgreementEffect> write() {
        if (last == 0) {
            return List.of();
        }
        reportNewKeyspaces();
        try {
            replaceFile();
            if (!unwritten.isEmpty()) {
                log.append(new MetadataRecord.Agreed(unwritten));
            }
        } catch (IOException e) {
            return notWritten(e);
        }
        long durable = last;
        forget();
        return agreement.onForced(durable, nanoTime.getAsLong());
    }

    private void replaceFile() throws IOException {
        if (replacement == null) {
            return;
        }
        try {
            log.rewrite(replacement.content(), replacement.featureLevel());
        } catch (IOException e) {
            if (!replacement.isOptional() || !log.isWhole()) {
                throw e;
            }
            // A disk without room for a snapshot may still have room for records.
            LOG.error("{} could not be rewritten", log.describe(), e);
        }
        replacement = null;
    }

    private List<AgreementEffect> notWritten(IOException failure) {
        String why = String.valueOf(failure.getMessage());
        // Without a state the node is still starting, and a new cluster reports the cause at once.
        if (!log.isWhole() || awaitsFirstState) {
            LOG.error("{} could not be written", log.describe(), failure);
            forget();
            return agreement.onDiskFailure(why, nanoTime.getAsLong());
        }
        long only = first == last ? last : 0;
        if (only != 0 && agreement.mayTakeBack(only)) {
            LOG.error("{} could not be written", log.describe(), failure);
            forget();
            return agreement.onNotWritten(only, why, nanoTime.getAsLong());
        }
        LOG.error("{} could not be written; retrying", log.describe(), failure);
        if (!writesAgain) {
            writesAgain = true;
            retryLater.run();
        }
        return agreement.onWriteDelayed(why, nanoTime.getAsLong());
    }

    List<AgreementEffect> retry() {
        writesAgain = false;
        return write();
    }

    private void forget() {
        replacement = null;
        awaitsFirstState = false;
        unwritten.clear();
        first = 0;
        last = 0;
    }

    private void reportNewKeyspaces() {
        Set<String> present = keyspaces();
        present.stream().filter(name -> !reportedKeyspaces.contains(name)).forEach(onNewKeyspace);
        reportedKeyspaces = present;
    }

    private Set<String> keyspaces() {
        ClusterState state = agreement.state();
        return state == null ? Set.of() : state.schema().keyspaces().keySet();
    }
}
