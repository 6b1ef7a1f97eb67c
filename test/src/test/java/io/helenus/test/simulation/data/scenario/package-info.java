/// Directed scenarios on the simulated cluster: each test class stages one kind of fault, such as a stalled replica
/// or a power loss, and checks what clients see.
@NullMarked
package io.helenus.test.simulation.data.scenario;

import org.jspecify.annotations.NullMarked;
