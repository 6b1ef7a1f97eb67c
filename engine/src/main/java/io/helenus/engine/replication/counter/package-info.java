/// Counter updates. A counter cell holds one *shard*, a running total, for each node that has led an increment
/// ([io.helenus.sstable.model]). The counter's value is the sum of its shards.
///
/// | class | purpose |
/// |---|---|
/// | `ReplicatedCounterWrites` | chooses the leader and forwards the increment to it |
/// | `CounterLeader` | applies increments to this node's shards |
///
/// 1. The coordinator chooses one replica as the leader: itself if it is a replica, else the nearest.
/// 2. The leader takes the partition lock, reads its own shard, adds the increment
///    ([io.helenus.engine.replication.replica.IncrementResolver]) and writes the new shard locally.
/// 3. The leader then replicates the shard as an ordinary mutation. That mutation is idempotent, so it may arrive twice
///    or become a hint.
///
/// The increment itself is not idempotent, so it is applied at most once. The next replica leads it only if the leader
/// cannot be connected to or refuses writes, as with a full disk. After a timeout the client cannot know whether it was
/// applied.
///
/// Called by `Coordinator`, and by `ReplicaServer` for forwarded increments, on any thread. An increment runs within
/// the call if its partitions are unlocked and its shards are in memory, and otherwise on an executor.
@NullMarked
package io.helenus.engine.replication.counter;

import org.jspecify.annotations.NullMarked;
