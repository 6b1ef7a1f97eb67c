/// Executes `INSERT`, `UPDATE`, `DELETE`, batches and transactions on the coordinator, after admission.
/// [io.helenus.engine.query.write.WriteExecution] is the entry point.
///
/// | write | path |
/// |---|---|
/// | one partition, no read | encoded and passed to the coordinator by its [io.helenus.engine.query.statement.WriteRoute] |
/// | several statements or partitions | `BatchRun` collects one mutation per partition |
/// | read before write, or an LWT on this node only | `BatchRun`, under the partition locks |
/// | LWT with other replicas | `ReplicatedLwt` runs Paxos, under the partition lock |
/// | transactional tables | `TransactionalBatch` runs one transaction |
@NullMarked
package io.helenus.engine.query.write;

import org.jspecify.annotations.NullMarked;
