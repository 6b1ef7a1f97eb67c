/// The only way from requests to data: who serves a read or takes a write, whether enough replicas are there for its
/// consistency level, in which order writes come that depend on what is there, and what clients are told when it
/// fails.
///
/// | class               | what it is                                                                     |
/// |---------------------|--------------------------------------------------------------------------------|
/// | `Coordinator`       | the door: writes, queues, failures                                             |
/// | `ReplicatedTable`       | a table with its replicas, which statements are bound to                       |
/// | `ReadCommand`       | all that a read looks at, said before it looks                                 |
/// | `ReadExecutor`             | what a thread reads with; gives the [io.helenus.engine.coordinator.read.RowAccess] to |
/// |                     | what a command names                                                           |
/// | `WriteCompletion`          | hears how a write ended that took longer than the call                         |
/// | `PartitionLocks`   | turns of writes that read first                                                |
/// | `CounterLeader`     | additions to counters                                                          |
/// | `ClusterReplicas`   | where the rows of all keyspaces are, as the cluster changes                    |
/// | `KeyspaceReplicas`  | the same of one keyspace; whether enough are up                                |
/// | `ReplicaLayout`     | the same as of one state of the cluster, for all keyspaces that are alike      |
/// | `ReplicaCounts`     | how many replicas each consistency level wants                                 |
/// | `ReplicaSync`       | copies token ranges for streaming and repair (`SyncRanges`, `SyncPage`)        |
/// | `PaxosStateFilter`  | selects the Paxos state that is streamed with a keyspace                       |
/// | `SyncSession`       | makes the copied rows durable before ownership changes                         |
/// | `DurabilityBarrier` | makes nodes fsync everything they have acknowledged                            |
/// | `WriteRound`        | one write to the replicas of a key                                             |
/// | `ReplicaReadMerger`        | the rows of a command as several replicas have them, merged                    |
/// | `AsyncRead`         | the same for a read that no thread waits for                                   |
/// | `PartitionRanges`   | the key ranges of a read of partitions by their keys                           |
/// | `BlockingReadRepair` | writes what a read found missing on replicas, before the read returns         |
/// | `GroupedReads`      | sends the reads of an index query, one request for each set of replicas        |
/// | `RangeReadAhead`       | how many ranges of the ring a scan asks for at a time                          |
/// | `SpeculativeRetryTimer`       | tells requests that replicas are late                                          |
/// | `ReplicaDiff`         | what a replica lacks of that                                                   |
/// | `MutationSplitter`     | the same in parts, where it is too much for one record of a commit log         |
/// | `PaxosRequest`      | a conditional write, or a read at a serial level, decided among replicas       |
/// | `PaxosDriver`             | takes the steps of that, on an event loop or on a thread that waits            |
/// | `PaxosAcceptor`       | this node's voice in that                                                      |
/// | `PromiseLimit`      | what it may have promised and lost by a crash                                  |
/// | `LoggedBatchWriter`     | writes a logged batch of several partitions, which others keep until it is done |
/// | `Batchlog`          | what this node keeps for others; writes what they have left                    |
/// | `ReplayWriter`        | writes what is late to those who have its rows now                             |
/// | `DecommissionHandover`          | gives others what this node keeps for them, before it leaves                   |
/// | `ReplicaServer`     | serves the requests of other coordinators                                      |
/// | `ReplicaAdmission`  | admits all replica work, with a deadline and a memory budget                   |
/// | `ReplicaWriter`       | applies writes to this node's storage                                          |
/// | `BaseTableWriter`    | writes to tables that have materialized views                                  |
/// | `LargeBaseWrite`         | such a write whose view updates exceed one commit log record                   |
/// | `ViewUpdateWriter`  | writes large view updates part by part                                         |
/// | `ViewWriteLimit`    | refuses a client's write that is too large with its view updates               |
/// | `ViewUpdateSender` | sends view updates to view replicas                                            |
/// | `ViewReplicaPairing` | chooses those view replicas                                                   |
///
/// Called by the query layer on whichever thread serves the request. A node that is its own only replica takes none of
/// the ways that lead to others, and makes no object for them: it asks one field of the table.
///
/// # Reads of several replicas
///
/// A read of a row or of a few ranges asks others where it arrives, and is tried again there when they have answered
/// ([io.helenus.engine.coordinator.read.AsyncRead]). If that is not enough, and for all other reads, the request runs on a virtual
/// thread, which waits. It asks as many replicas as its level
/// wants for the data themselves, with deletions, not for digests: most answers are smaller than a second round trip
/// is long. Each says what its cursor yields ([io.helenus.engine.replica.protocol]), and may end its answer
/// where it likes; what all have answered is merged as files are, and behind it they are asked again. What a
/// replica lacked is written to it before the client is answered, and to nodes that are about to become replicas, so that
/// no later read finds less. Only what was never acknowledged may be seen, and be gone when its rows have moved. Deletions
/// past their table's `gc_grace_seconds` are left out ([io.helenus.engine.replica.protocol.GracePeriod]): else whoever has purged one would get it back
/// from those who have not.
///
/// Replicas are asked in the order of their distance; one that answers much later than another in the same data centre
/// comes after it. If answers to a read of named partitions are late, by the table's `speculative_retry`
/// ([io.helenus.engine.placement.SpeculativeRetryDelay]), one more replica is asked; whoever answers first counts.
///
/// # Writes to several replicas
///
/// One message to each, with the bytes of the mutation ([io.helenus.engine.replica.protocol.WritePayload]), and the
/// answers are counted; no thread waits. What a replica does not take is kept for it
/// ([io.helenus.engine.replica.HintSink]): by this node or, in keyspaces with a sloppy quorum, by another one
/// that counts for it ([io.helenus.engine.replica.protocol.StoreHintRequest]). If the replica has other rows by the time that it could
/// have the write, those get it who have its rows now ([io.helenus.engine.coordinator.write.ReplayWriter]). A node that leaves its
/// cluster has none of that left when it is gone ([io.helenus.engine.coordinator.DecommissionHandover]).
///
/// # Admission, deadlines and overload
///
/// Every request to this node as one of several replicas, from another coordinator or from its own, is a [io.helenus.engine.replica.ReplicaTask] that
/// [io.helenus.engine.replica.ReplicaAdmission] starts. A task that does not finish at once is charged to a [io.helenus.engine.replica.ReplicaBudget] until it does.
///
/// | the task waits for | in | at its deadline |
/// |---|---|---|
/// | the coordinator's epoch | [io.helenus.engine.replica.EpochWaitQueue] | it is removed |
/// | a flush, or a commit log segment | [io.helenus.engine.replica.StorageWaitQueue] | it is removed |
/// | a partition lock, or a reader thread | [io.helenus.engine.replica.PartitionLocks], the reader pool | it stays charged, and is dropped when its turn comes |
/// | an fsync, or other replicas | storage, [io.helenus.engine.coordinator.write.WriteRound] | it stays charged and goes on, but is not acknowledged |
///
/// A full budget rejects new tasks, hints and counter increments first ([io.helenus.engine.replica.WriteOrigin]). Gossip and the metadata log never
/// pass through it. The coordinator resends a rejected write while its client waits, and otherwise stores a hint; the local
/// replica gets hints like any other.
///
/// A write's deadline counts from the choice of its replicas, and no acknowledgement counts after it. Topology changes rely
/// on that: they wait for the longest write timeout before they stream.
///
/// # Conditional writes to several replicas
///
/// There are two rounds of Paxos, of which the first one brings the rows, then the write. The request goes on after each on the
/// event loop where it has arrived, and moves to a virtual thread only if it has to read more than came with the promises.
/// What is said in the rounds, and why it is safe, says [io.helenus.engine.paxos]. Both ask no more replicas than
/// have to agree, as long as these answer within 20 ms ([io.helenus.engine.paxos.PaxosRound]). Votes are forced with the
/// commit log, in the groups in which it forces anyway, before they are answered; promises are not, as a limit is that
/// covers all of a second ([io.helenus.engine.paxos.PromiseLimit]). The write goes to all replicas together with
/// the note that the change is written, also as a hint. Requests of one
/// node for one partition come one after the other ([io.helenus.engine.replica.PartitionLocks]), so only those of
/// different nodes compete: who loses waits for a random time, up to `cas_contention_timeout` in all.
///
/// # Counters
///
/// A cell has a total of each node that has counted ([io.helenus.sstable.model]), and is their sum. Whoever adds holds
/// the turn of the partition, reads its own total, and writes the new one as an ordinary mutation
/// ([io.helenus.engine.counter.CounterLeader]): so that one may arrive twice, or be a hint. Of several replicas one
/// counts and has the others write what it made ([io.helenus.engine.counter.ReplicatedCounterWrites]). An addition is made
/// once at most: nobody tries it again, and who was not answered in time is told that the outcome is unknown.
///
/// # Materialized views
///
/// Each replica finds out for itself what follows from a write to its rows ([io.helenus.engine.storage.AttachedViews]),
/// wherever the write comes from: a client, a hint, a repaired read, a batch that others have left. It reads what was
/// there in the turn of the partition, and writes the rows that follow in the same record of its commit log: so after a
/// crash both are there, or neither. What another node has to write is kept in the same record for it, as a logged batch
/// is, until that node has it. Only where more follows than a record can have, as from the deletion of a large partition, is it
/// written in parts, and the batchlog sees to it that it comes to its end. A table without views costs a look at one field.
///
/// # Logged batches
///
/// A logged batch of several partitions is first kept by two other nodes ([io.helenus.engine.batchlog.BatchlogReplicas]),
/// as a row of their `system.batches`, then written, and forgotten when every replica has it or a hint of it is kept.
/// Who keeps one for longer than twice the time-out of writes writes it itself; that changes nothing if it was written. It
/// forgets it when the hints that came of that are forced to the disk: else a loss of power would leave half of the batch.
@NullMarked
package io.helenus.engine.coordinator;

import org.jspecify.annotations.NullMarked;
