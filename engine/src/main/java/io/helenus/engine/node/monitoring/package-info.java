/// The wiring of [io.helenus.engine.server.monitoring]: the metrics port with its threads, from the start of a node to its
/// end, and the services that collect request statistics and stalls, and report what is open or not durable.
@NullMarked
package io.helenus.engine.node.monitoring;

import org.jspecify.annotations.NullMarked;
