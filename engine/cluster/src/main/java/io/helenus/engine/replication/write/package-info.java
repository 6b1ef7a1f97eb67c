/// The coordinator's write path: it sends a mutation to all replicas, counts acknowledgements, and stores hints for the
/// replicas that miss it.
///
/// | class | purpose |
/// |---|---|
/// | `ReplicatedWrites` | the entry point: starts one round per replica set |
/// | `MutationBatch` | the mutations of one request |
/// | `MutationGroup` | mutations with the same replicas, sent as one message |
/// | `WriteRound` | one write to the replicas of a token |
/// | `LocalReplicaWrite`, `CounterLeaderWrite` | its write to this node's replica; the same for a counter shard, which precedes the others |
/// | `HintPolicy` | which replicas get a hint, and when it counts |
/// | `WriteCompletion`, `FutureCompletion` | the callback of a write that does not finish within the call; one that completes a future |
/// | `ReplayWriter` | writes a replayed hint or batchlog entry to the current replicas |
/// | `TruncateRound` | truncates a system table on all nodes |
///
/// Called by `Coordinator` and by the hint, batchlog, counter, Paxos and view protocols, on any thread. Responses
/// arrive on any thread; nothing blocks.
///
/// # A write
///
/// 1. If too few replicas are up for the consistency level, the write fails as unavailable and nothing is sent.
/// 2. `WriteRound` sends the encoded mutation ([io.helenus.engine.replication.replica.protocol.WritePayload]) to every live natural
///    and pending replica. Each remote data centre gets one message, which its recipient forwards. If that node
///    fails, or a replica has not responded after a quarter of the timeout, the coordinator sends the write directly.
/// 3. The client gets its response as soon as the consistency level is met, or can no longer be met.
/// 4. The round still awaits the other replicas. It stores a hint ([io.helenus.engine.replication.replica.HintSink]) for each one
///    that is down, fails or times out. The local replica gets a hint too if it was only slow or short of disk space.
///
/// A hint on the coordinator counts as an acknowledgement only at `ANY`. In a keyspace with a sloppy quorum, another
/// node stores the hint for a replica that is down ([io.helenus.engine.replication.replica.protocol.StoreHintRequest]), and its
/// acknowledgement counts for that replica. LWTs and counters never use a sloppy quorum.
///
/// # Deadlines and backpressure
///
/// A write's deadline counts from the choice of its replicas, and no acknowledgement counts after it. The
/// [write barrier][io.helenus.engine.cluster.barrier] relies on this for a node that does not respond.
///
/// An overloaded replica rejects the write. The coordinator resends it after 10 to 200 ms while the client is still
/// waiting, and otherwise stores a hint.
@NullMarked
package io.helenus.engine.replication.write;

import org.jspecify.annotations.NullMarked;
