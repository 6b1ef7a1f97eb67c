/// The serving side of replication. `ReplicaAdmission` admits every request and gives it a deadline,
/// `ReplicaWriter` applies writes and `ReplicaReader` serves reads. Requests start on the event loop where they
/// arrive.
@NullMarked
package io.helenus.engine.replica;

import org.jspecify.annotations.NullMarked;
