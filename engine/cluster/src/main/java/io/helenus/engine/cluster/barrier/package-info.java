/// The write barrier: it waits until the writes that are in flight anywhere in the cluster have ended. Topology and replication
/// changes use it before they stream and before they end, and so do the activation of transactions, cleanup and healing.
///
/// | class | job |
/// |---|---|
/// | `WriteBarrier` | the entry point: asks every node, and serves `AWAIT_WRITES` |
/// | `WritesInFlight` | counts this node's writes, by generation and event loop |
/// | `LocalDrain` | waits until this node's earlier generations are empty |
/// | `PeerTimeouts` | gossips the write timeouts, for the nodes that cannot be asked |
///
/// A caller that needs a metadata change first waits until the nodes have applied it. Each node then closes its current
/// generation, so the writes of all later ones go by that change.
///
/// # What is counted
///
/// | work | from | until |
/// |---|---|---|
/// | a statement or batch that writes | its evaluation | it is passed to the coordinator, after any locks and reads |
/// | a plain, batched, counter or sibling write | its entry into the coordinator | the client's outcome |
/// | a round: these, commits, replayed batches and hints, imports | its first message | every replica has acknowledged or has missed it, and its hint is queued |
/// | an LWT, a transaction, a DynamoDB write | its entry into the coordinator, or a step of its recovery | its outcome, also if it was forwarded |
/// | a hint or a view update for one replica | its message | the response or the timeout |
/// | a read repair | its choice of replicas | enough acknowledgements |
/// | a write, a Paxos request or an increment on a replica | its admission | it is applied or dropped, also after its timeout |
///
/// So a write at `ONE` has not ended when its client has the response, but when the last replica has. A message that arrives after
/// its timeout is acknowledged to nobody, and its replica has a hint. Reads are not counted: a node looks up those that await a
/// response, and waits at most 500 ms for them.
///
/// # Timeouts
///
/// A node stops waiting for its own writes when the longest of them has timed out, by its own timeouts, because no
/// acknowledgement counts after that. This keeps a hung disk from holding up the barrier.
///
/// A node that does not respond, or that runs release 2.0, is given the time that its writes can take, which it gossips. For a
/// node that is down, that time counts from when it was marked down. It may still coordinate writes by an old ring. These carry
/// the last epoch of that ring ([io.helenus.engine.cluster.placement.TableReplicas#lastEpochOf]), which a streaming source
/// refuses ([io.helenus.engine.cluster.metadata.EpochFence]).
///
/// # Messages
///
/// | `AWAIT_WRITES`, from internode version 12 | fields |
/// |---|---|
/// | request | i64 number of the sender's barrier |
/// | response | u8 1 if the writes from before the first such request have ended; 0 after 500 ms, and the sender asks again |
@NullMarked
package io.helenus.engine.cluster.barrier;

import org.jspecify.annotations.NullMarked;
