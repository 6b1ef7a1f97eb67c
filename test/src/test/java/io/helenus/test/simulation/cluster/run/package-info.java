/// The command `test/simulate.sh cluster`. `ClusterProgram` compiles any injected bugs and starts a simulated JVM, in which
/// `Campaign` runs the seeds, `Shrinker` reduces a failure, and `Coverage` counts what was exercised.
@NullMarked
package io.helenus.test.simulation.cluster.run;

import org.jspecify.annotations.NullMarked;
