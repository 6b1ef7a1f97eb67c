/// TCP in memory. No real socket is opened.
///
/// | class | role |
/// |---|---|
/// | `Network` | listeners, latency and partitions |
/// | `SimulatedSocket` | one end of a connection: ordered bytes, retransmitted across a partition. Its buffers have no bound |
/// | `SimulatedChannel`, `SimulatedServerChannel`, `SimulatedPoller` | sockets for Netty |
/// | `SocketStream` | a blocking socket for clients |
/// | `FrameSplitter`, `MessageFilter` | find the internode messages in a connection, to drop, delay or observe them |
@NullMarked
package io.helenus.test.simulation.machine.network;

import org.jspecify.annotations.NullMarked;
