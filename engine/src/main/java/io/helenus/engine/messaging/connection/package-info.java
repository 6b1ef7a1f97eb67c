/// The TCP connections between nodes, on Netty: handshake, framing, queues and their budgets. The wire formats are
/// in [io.helenus.engine.messaging]. Each connection belongs to one event loop.
@NullMarked
package io.helenus.engine.messaging.connection;

import org.jspecify.annotations.NullMarked;
