/// Directed tests: a test operates a simulated cluster step by step, to reach a state that random scenarios rarely do
/// or to check what their model does not. The subpackages have the tests, by topic.
///
/// A test class has `@ExtendWith(Directed.class)`, and a test takes a `Script` as its last parameter. Its other
/// arguments determine the seed. `-Dhelenus.directed.seed=N` varies all seeds, and `-Dhelenus.directed.trace=true`
/// prints the requests, the messages and the nodes' logs.
@NullMarked
package io.helenus.test.simulation.cluster.directed;

import org.jspecify.annotations.NullMarked;
