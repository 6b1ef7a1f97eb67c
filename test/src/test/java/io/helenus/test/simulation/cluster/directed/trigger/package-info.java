/// `helenus trigger` against simulated nodes. Its instances run the production code with the Java driver, each as a process on a host
/// of its own. Only the HTTP client is replaced.
///
/// | class | role |
/// |---|---|
/// | `TriggerSimulationTest` | writes rows beside seeded faults |
/// | `TriggerHost`, `SimulatedDriver` | an instance's process, and its session over the simulated network |
/// | `SimulatedHandler` | the endpoint, which fails in the ways that real ones do |
/// | `DeliveryChecker` | nothing is skipped, and each row's order is kept |
@NullMarked
package io.helenus.test.simulation.cluster.directed.trigger;

import org.jspecify.annotations.NullMarked;
