package io.helenus.test.simulation.machine;

import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.storage.SSTable;
import io.helenus.engine.storage.StorageEngine;
import java.util.List;

/// Inspects the nodes at the events that may lower the number of copies of a row. Each method runs on the thread of the event, while
/// all other threads stand still. It must not block, take a node's lock, or access a file other than through the methods of
/// `Disk` that take no time. The run is then the same with and without the probe.
public interface Probe {
    /// The SSTables of one table that one manifest edit removes and adds.
    record Replacement(List<SSTable> gone, List<SSTable> added) {}

    /// A process has opened its tables and replayed its commit log.
    void onStorageStarted(SimulatedProcess process, StorageEngine storage);

    /// Called before the manifest is changed.
    void beforeReplacement(SimulatedProcess process, Replacement replacement);

    /// The replacement has taken effect, or has failed.
    void afterReplacement(SimulatedProcess process, Replacement replacement);

    /// Each node reports each entry, and again when it replays its metadata log.
    void onMetadataEntry(ClusterState before, ClusterState after);
}
