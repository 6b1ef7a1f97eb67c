/// The coordinator's read path: `ReadExecutor` reads locally or through `ReplicaReadMerger`, which merges the
/// responses of several replicas and triggers `BlockingReadRepair`. Called by the query layer on the thread of the
/// request.
@NullMarked
package io.helenus.engine.coordinator.read;

import org.jspecify.annotations.NullMarked;
