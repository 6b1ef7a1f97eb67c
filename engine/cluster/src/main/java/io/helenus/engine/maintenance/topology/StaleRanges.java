package io.helenus.engine.maintenance.topology;

import io.helenus.engine.cluster.ClusterCodec;
import io.helenus.engine.cluster.ClusterFormatException;
import io.helenus.engine.cluster.ClusterInput;
import io.helenus.engine.cluster.ClusterOutput;
import io.helenus.engine.storage.metadatalog.MetadataFiles;
import io.helenus.gossip.ring.RangeSet;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The token ranges of each replication group that this node has lost and whose rows it may still have. Not thread-safe.
///
/// The file `metadata/cleanup-pending` exists while there are any, and while ranges move: a crash may come between the log
/// entry that takes a range away and its record here. It has the field types of [io.helenus.engine.cluster]:
/// u8 format (1) · list of (text group id · list of (i64 left · i64 right)).
final class StaleRanges {
    private static final Logger LOG = LoggerFactory.getLogger(StaleRanges.class);
    private static final String FILE = "cleanup-pending";
    private static final int FORMAT = 1;

    private final MetadataFiles files;
    private SortedMap<String, RangeSet> byGroup = new TreeMap<>();
    private boolean expectsLosses;

    StaleRanges(MetadataFiles files) {
        this.files = files;
        try {
            if (files.exists(FILE)) {
                expectsLosses = true;
                decode(files.read(FILE));
            }
        } catch (IOException | ClusterFormatException e) {
            LOG.warn(
                    "Cannot read {}: {}; run nodetool cleanup",
                    files.describe(FILE),
                    e.getMessage());
        }
    }

    /// At a start: whether the last process may have lost ranges without recording them.
    boolean expectsLosses() {
        return expectsLosses;
    }

    /// Keeps the file even without ranges, or stops doing so.
    void expectLosses(boolean areExpected) throws IOException {
        if (areExpected != expectsLosses) {
            save(byGroup, areExpected);
            expectsLosses = areExpected;
        }
    }

    boolean isEmpty() {
        return byGroup.isEmpty();
    }

    List<String> groups() {
        return List.copyOf(byGroup.keySet());
    }

    RangeSet of(String group) {
        return byGroup.getOrDefault(group, RangeSet.EMPTY);
    }

    /// Adds ranges, which count from now on even if the file cannot be written.
    void add(Map<String, RangeSet> lost) throws IOException {
        lost.forEach((group, ranges) -> byGroup.merge(group, ranges, RangeSet::plus));
        save(byGroup, expectsLosses);
    }

    /// Keeps of each group's ranges what `kept` returns. Nothing changes if the file cannot be written.
    void retain(BiFunction<String, RangeSet, RangeSet> kept) throws IOException {
        SortedMap<String, RangeSet> left = new TreeMap<>(byGroup);
        left.replaceAll(kept);
        left.values().removeIf(RangeSet::isEmpty);
        if (!left.equals(byGroup)) {
            save(left, expectsLosses);
            byGroup = left;
        }
    }

    private void save(SortedMap<String, RangeSet> ranges, boolean keepsFile) throws IOException {
        if (ranges.isEmpty() && !keepsFile) {
            files.delete(FILE);
            files.forceDirectory();
            return;
        }
        files.replace(
                FILE,
                new ClusterOutput()
                        .u8(FORMAT)
                        .map(ranges, ClusterOutput::text, (out, each) -> out.ranges(each.ranges()))
                        .toBytes());
    }

    private void decode(byte[] bytes) {
        ClusterInput in = new ClusterInput(ByteBuffer.wrap(bytes));
        int _ = in.format(FORMAT);
        Map<String, RangeSet> stored =
                in.map(
                        "keyspaces",
                        Integer.MAX_VALUE,
                        1,
                        () -> in.text("a keyspace", ClusterCodec.NAME_BYTES_MAX),
                        () -> new RangeSet(in.ranges()));
        in.expectEnd();
        byGroup.putAll(stored);
    }
}
