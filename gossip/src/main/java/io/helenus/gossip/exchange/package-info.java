/// The gossip protocol: how nodes discover each other and track which nodes are reachable.
///
/// Each node publishes its own state ([io.helenus.gossip.exchange.StateKey]: host id, location, addresses, release,
/// schema version, metadata epoch, load). Each update, including the *heartbeat* once a second, takes the next
/// *version* from one counter. A restarted node resets the counter and uses a higher *generation*. The pair
/// (generation, version) therefore identifies what a peer knows about a node, and the peer lacks exactly the later
/// updates. Tokens and membership states are in the metadata log, not in gossip.
///
/// **An exchange.** Every second a node sends a SYN to a random live node, with a digest (address, generation,
/// version) of every known node. The peer responds with an ACK, which has deltas where the peer is ahead and
/// requests where it is behind. ACK2 carries the requested deltas. One exchange synchronizes both nodes, and an
/// update reaches all nodes in time logarithmic in the cluster size. Occasionally a second SYN goes to a down node
/// or a seed.
///
/// Convergence time in seconds, in a simulation (`GossipConvergenceTest`, delays of up to 20 ms, three seeds):
///
/// | nodes | cold start until all see all as up | one update reaching every node    | log2 |
/// |------:|-----------------------------------:|-----------------------------------|-----:|
/// |    10 |                                  4 | 2.2 (slowest of five updates 2.9) |  3.3 |
/// |   100 |                                  5 | 4.6 (5.0)                         |  6.6 |
/// |  1000 |                                  6 | 6.4 (6.9)                         | 10.0 |
///
/// **Applying updates.** A delta states the version after which it starts. It is applied only if all earlier
/// versions are known, so a delayed response to an earlier incarnation of this process leaves no gap. When a
/// message is full, a node's newest entries and its heartbeat are omitted, never older entries. A generation more
/// than a year ahead of the local clock is rejected. If peers hold a newer state for a node than it has published,
/// the node raises its generation above theirs.
///
/// **Up and down.** Updates from a node are evidence that it is alive. A down node is marked up only after it
/// responds to an ECHO, so second-hand gossip cannot mark an unreachable node up. A node is marked down when the
/// failure detector convicts it, when it sends SHUTDOWN, and when it restarts or is removed.
///
/// **Removal.** A removed node is forgotten immediately, and gossip about it is ignored until its quarantine has
/// expired and it has a new generation. The quarantine applies to the host id, so another node can reuse the
/// address at once.
///
/// **Shadow round.** Before it publishes any state, a node sends SHADOW_SYN to its seeds. A member responds with
/// the state that it knows, starting with the requester's address. A node that is still starting responds that it
/// is not a member, except that a restarting member does not respond to a new node until it has started.
/// [io.helenus.gossip.exchange.Discovery] defines which node may create a cluster.
///
/// The owner of a [io.helenus.gossip.exchange.Gossiper] calls `onTick` once a second and `onMessage` for each
/// message, from one thread at a time. It performs the returned effects in order and publishes `nodes()` to other
/// threads. Time is passed in: monotonic nanoseconds for durations, and wall-clock microseconds only to validate
/// generations and to warn of clock skew.
///
/// # Messages
///
/// The frame around a message has length and checksum. Fixed numbers are big-endian; *n* is an unsigned LEB128
/// varint of at most 63 bits, in its shortest form; *text* is u16 length and UTF-8. A message is:
///
/// | field   | bytes | meaning                                                                    |
/// |---------|------:|----------------------------------------------------------------------------|
/// | version |     1 | 1; another is refused, and messaging agrees on one before                  |
/// | kind    |     1 | one of the following                                                       |
/// | body    |   ... | nothing may be left after it                                               |
///
/// | kind | name       | body                                                                     |
/// |-----:|------------|--------------------------------------------------------------------------|
/// |    1 | SYN        | cluster · i64 µs of the sender's clock · flag complete · n · digests     |
/// |    2 | ACK        | n · digests that are requests · n · deltas                               |
/// |    3 | ACK2       | n · deltas                                                               |
/// |    4 | ECHO       | i64 nonce                                                                |
/// |    5 | ECHO_REPLY | i64 nonce · n generation                                                 |
/// |    6 | SHADOW_SYN | cluster · i64 µs of the sender's clock · 16 bytes host id                |
/// |    7 | SHADOW_ACK | flag member · n · (flag up · delta) each                                 |
/// |    8 | REFUSED    | text: why                                                                |
/// |    9 | SHUTDOWN   | n generation                                                             |
///
/// | part    | fields                                                                            |
/// |---------|-----------------------------------------------------------------------------------|
/// | cluster | text name · text partitioner · 16 bytes id, zeros while there is none             |
/// | address | u8 4 or 16 · so many bytes · u16 port                                             |
/// | digest  | address · n generation · n version; those of a SYN ascend by address              |
/// | delta   | address · n generation · n version that it begins after · n version of the        |
/// |         | heartbeat, 0 if that is left out · n · entries, ascending by version              |
/// | entry   | u8 key · n version · text value                                                   |
/// | flag    | u8 0 or 1                                                                         |
///
/// Limits: 2 MiB a message, 16 384 digests or deltas in it, 256 entries of a node, 1 KiB a value,
/// 256 bytes a name, 4 KiB a reason. An entry whose key is not known is kept and passed on.
@NullMarked
package io.helenus.gossip.exchange;

import org.jspecify.annotations.NullMarked;
