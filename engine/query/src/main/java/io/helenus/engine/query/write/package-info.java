/// Executes `INSERT`, `UPDATE`, `DELETE`, batches and transactions on the coordinator, after admission.
/// [io.helenus.engine.query.write.WriteExecution] is the entry point.
///
/// | write | path |
/// |---|---|
/// | one partition, no read | encoded and passed to the coordinator by its [io.helenus.engine.query.statement.WriteRoute] |
/// | several statements or partitions | `BatchRun` collects one mutation per partition |
/// | read before write, or an LWT on this node only | `BatchRun`, under the partition locks, which `RowWaiter` shares among different rows |
/// | transactional tables, or an LWT with other replicas | `TransactionalBatch` is one transaction; `LoopLwt` begins an LWT on its event loop |
/// | DynamoDB API | `DirectRequests` admits and counts its transactions, also on an event loop |
///
/// `BatchValues` shows a statement of a batch the earlier ones, and the collector then makes them apply in their order.
@NullMarked
package io.helenus.engine.query.write;

import org.jspecify.annotations.NullMarked;
