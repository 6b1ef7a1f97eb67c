/// Messages between nodes. [io.helenus.engine.messaging.MessageTransport] takes single messages from
/// node to node; [io.helenus.engine.messaging.Messenger] makes requests and responses of them, with
/// time-outs, and finds the handler of each [io.helenus.engine.messaging.Verb]. Whatever nodes agree on,
/// ask or tell each other goes through a messenger; streams of files have connections of their own.
///
/// In a real node the transport is [io.helenus.engine.messaging.connection.NettyTransport]; a simulation puts its
/// own network in its place, and all above stays the same.
///
/// To add a verb: a constant in `Verb` with a number of its own, and a handler that is registered before
/// the node listens.
///
/// # Versions
///
/// Each connection negotiates a [io.helenus.engine.messaging.MessagingVersion]: the lower of the two nodes'
/// newest versions. A restarted peer makes new connections, so an upgrade or a rollback is noticed with the
/// first handshake. Until then, and before any contact, a peer counts as having its last known or the
/// oldest version. Once the cluster's feature level has risen, the handshake refuses peers that are too old for it.
///
/// Each message also carries the version that its payload is encoded for, because it may be queued across
/// a reconnect or forwarded by a third node. It keeps that version all the way, and its response has the
/// same one. A message that is too new for its connection is dropped as refused and never sent.
///
/// To change a payload, keep the old layout for the old versions:
///
/// | who | does |
/// |---|---|
/// | sender | `int v = messenger.versionOf(peer)`, encodes for `v`, and passes `v` to `send` or `request` |
/// | receiver | decodes by `message.version()`, and encodes the response for that same version |
/// | sender | decodes the response by `response.version()` |
///
/// The methods without a version send the oldest one, which suits every payload that has never changed. A
/// new verb needs no version: an older peer fails the request with `UNKNOWN_VERB`. Bytes that are stored and
/// sent later (hints, the batchlog, metadata log entries) and behaviour that all nodes must share are gated
/// on the cluster's feature level instead (see [io.helenus.engine.cluster]). Streaming connections read their
/// version from `Hello.versionOf`. Add a version only if the current one has been released.
///
/// # Host ids
///
/// Messages are addressed by IP address and port, but an address may pass from one node to another. The
/// accepting side of a connection therefore presents its host id, and the connecting side compares it with
/// the one that its [io.helenus.engine.messaging.connection.HostDirectory] has for the address. While they differ,
/// messages of the small and large lanes are dropped as unreachable. The urgent lane stays open: gossip and
/// the metadata log carry host ids themselves, and are how the new address gets registered. A peer of
/// version 2 checks nothing, so a node refuses that peer's small and large lanes while its own address is
/// registered to another node.
///
/// # Threads
///
/// A messenger may be used by any thread. Handlers and callbacks run on the executors that they were
/// registered with, or without one where a message arrives: on an event loop, where they must not block.
/// They never run within a call that sends. In a `NettyTransport` everything about a connection
/// happens on its event loop; other threads put messages into its queue.
///
/// # What is promised
///
/// A message arrives at most once, whole and unaltered, or not at all; two of them in any order. Every
/// request ends exactly once: with a response, with the other node's reason, or with why this node has
/// none. Every message has a deadline: what is older is dropped before it is sent, when it has arrived,
/// and when its turn comes at its handler.
///
/// The age of a message on its way is told without comparing clocks: each says the sender's monotonic
/// time, the receiver takes the fastest one of the connection for one without delay, and what others
/// need more is their delay ([io.helenus.engine.messaging.connection.TransitClock]).
///
/// # One message for several nodes
///
/// What is meant for nodes that are near each other and far from here crosses the distance once
/// ([io.helenus.engine.messaging.Messenger#requestByWayOfFirst]): the first node gets it with a *route*
/// that names the others, passes it on to them, and forgets it. Each answers the node that asks, which has
/// a request with an id and a time-out of its own for each. Messages are passed on only to members of
/// the cluster, and only for them.
///
/// # Connections
///
/// A node connects to each node that it has something to say to; what is said on a connection is answered on
/// it, if the answer is small. For each peer there are three lanes, so that nothing large or slow holds up
/// what keeps the cluster together:
///
/// | lane   | connections        | what goes there                                                 |
/// |--------|--------------------|-----------------------------------------------------------------|
/// | urgent | 1                  | verbs that say so (gossip, the metadata log), whatever their size |
/// | small  | 1 per event loop   | others up to 64 KiB                                             |
/// | large  | 1                  | others above; compressed, if both sides want that               |
///
/// An event loop that sends small messages does so on a connection of its own, and reads the answers there:
/// where it serves the client, too, a request to another node changes no thread here. All messages that are
/// there when the loop has its turn go out with one flush.
///
/// A lane connects when it has something to send. While it cannot, it waits before it tries again, twice
/// as long each time, with jitter, up to a limit (1 s on the urgent lane); a connection from the peer ends the waiting. What is
/// queued when an attempt fails is dropped as unreachable. A connection that takes nothing for too long
/// is given up.
/// When a connection of the urgent lane has ended it is made again at once: if no process listens there any more, the
/// receiver hears so, and gossip need not wait for a silence.
///
/// A response that is larger than a message may be is replaced by a failure that has its size and the limit.
///
/// # Memory
///
/// [io.helenus.engine.messaging.connection.MessagingOptions] has the limits. What is queued and not yet taken by
/// the socket counts for its lane and, but for the urgent lane, for the whole node; a message that does
/// not fit is dropped at once. Who does not take its answers is not read from. What has arrived and is not yet handled counts for its connection and,
/// but for urgent ones, for the whole node; above the limit nothing more is read there, and TCP holds
/// the peer back. A buffer grows with the bytes that come, never with a length that is claimed.
///
/// A message counts as handled when its handler returns. A handler that keeps a request longer must bound what it keeps,
/// and refuse the rest with [io.helenus.engine.messaging.Messenger#reject].
///
/// # On the wire
///
/// All protocols between nodes share one port, `storage_port`. The side that connects says what it wants
/// with a [io.helenus.engine.messaging.connection.Hello], the other accepts or closes the connection. Integers are
/// big-endian.
///
/// | hello    | bytes | meaning                                                                  |
/// |----------|------:|--------------------------------------------------------------------------|
/// | magic    |     4 | `HELN`                                                                   |
/// | version  |     1 | 1                                                                        |
/// | kind     |     1 | 1 streaming, 2 messages                                                  |
/// | offer    |     1 | streaming: the sender's newest internode version (0 means 2); else 0     |
/// | reserved |     1 | 0                                                                        |
///
/// | answer   | bytes | meaning                                                                  |
/// |----------|------:|--------------------------------------------------------------------------|
/// | magic    |     4 | `HELN`                                                                   |
/// | version  |     1 | the highest that the node speaks                                         |
/// | status   |     1 | 0 accepted, 1 unknown version, 2 unknown kind                            |
/// | chosen   |     1 | the lower of the offer and the node's newest internode version           |
/// | reserved |     1 | 0                                                                        |
///
/// For messages, each side then sends one part of the handshake, the connecting one with its hello
/// already. A *string* is a u16 length and UTF-8; an *address* is a u8 4 or 16, so many bytes, u16 port.
///
/// | greeting  | bytes | meaning                                                                 |
/// |-----------|------:|-------------------------------------------------------------------------|
/// | length    |     2 | of what follows, checksum included, at most 1024                        |
/// | oldest    |     1 | version of messages that the sender speaks, 2                           |
/// | newest    |     1 | version of messages that the sender speaks, 3                           |
/// | lane      |     1 | 0 urgent, 1 small, 2 large                                              |
/// | number    |     2 | of the connection among those of its lane                               |
/// | flags     |     1 | 1 the sender would compress                                             |
/// | cluster   |   ... | string, its `cluster_name`                                              |
/// | from      |   ... | address of the sender                                                   |
/// | to        |   ... | address that it thinks it talks to                                      |
/// | checksum  |     4 | CRC32C of all before                                                    |
///
/// | reply     | bytes | meaning                                                                 |
/// |-----------|------:|-------------------------------------------------------------------------|
/// | length    |     2 | of what follows, checksum included, at most 1024                        |
/// | status    |     1 | 0 welcome; refused: 1 no common version, 2 another cluster, 3 the node  |
/// |           |       | itself, 4 the address is another node's, 5 too many connections         |
/// | version   |     1 | the one to be used                                                      |
/// | flags     |     1 | 1 payloads may be compressed                                            |
/// | reason    |   ... | string, for the log of who was refused                                  |
/// | host id   |    16 | of the accepting node; only in a welcome of version 3 or later          |
/// | checksum  |     4 | CRC32C of all before                                                    |
///
/// The versions stand at the same place in every version of the greeting, so that a later one can be
/// told that there is no common one. A node of version 2 rejects a greeting with further fields, but ignores
/// unknown flags and further fields of a reply; later nodes ignore further fields from a newer peer. After `welcome` both sides send frames, the accepting one only
/// answers:
///
/// | frame     |  at | bytes | meaning                                                           |
/// |-----------|----:|------:|-------------------------------------------------------------------|
/// | length    |   0 |     4 | of the payload as it is sent                                      |
/// | plain     |   4 |     4 | length of the payload before it was compressed                    |
/// | verb      |   8 |     2 | see `Verb`; one that is not known is passed over                  |
/// | kind      |  10 |     1 | 1 one-way, 2 request, 3 response, 4 failure                       |
/// | flags     |  11 |     1 | 1 the payload is an LZ4 block, 2 it begins with a route;          |
/// |           |     |       | the high four bits are the payload's version minus 2              |
/// | id        |  12 |     8 | of the request; 0 if one-way                                      |
/// | epoch     |  20 |     8 | of the sender's metadata log                                      |
/// | sent      |  28 |     8 | nanoseconds of the sender's monotonic clock                       |
/// | life      |  36 |     4 | milliseconds that are left of its time                            |
/// | checksum  |  40 |     4 | CRC32C of all before                                              |
/// | payload   |  44 |   ... |                                                                   |
/// | checksum  | ... |     4 | CRC32C of the payload as it is sent                               |
///
/// | route     | bytes | meaning                                                                 |
/// |-----------|------:|-------------------------------------------------------------------------|
/// | count     |     1 | of nodes to pass the request on to; 0 if it was passed on               |
/// | nodes     |   ... | address of each; the first one's request has the id of this one plus 1, |
/// |           |       | the second one's plus 2, ...                                            |
/// | asker     |   ... | if count is 0: address of the node that gets the answer                 |
///
/// # What goes wrong
///
/// Bytes that make no sense (a checksum, a length over the limit, an unknown kind or flag) close the
/// connection with a line in the log that names the peer and the reason; the same of the same address
/// comes at most once a minute. So does a refused handshake, on both sides. The sender connects anew.
@NullMarked
package io.helenus.engine.messaging;

import org.jspecify.annotations.NullMarked;
