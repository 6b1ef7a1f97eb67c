/// Blocking clients of the nodes' ports: `CqlClient` sends a `Query` over a `CqlConnection`, and `AdminClient` speaks HTTP.
/// Faults do not affect their connections, except by ending or pausing the node.
@NullMarked
package io.helenus.test.simulation.cluster.client;

import org.jspecify.annotations.NullMarked;
