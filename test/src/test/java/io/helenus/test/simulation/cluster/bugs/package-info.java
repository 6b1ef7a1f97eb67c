/// Bugs that random scenarios must find: they test the simulation. Each is a few edits of the engine's source, which are
/// compiled and swapped into the running JVM, so an edit may change method bodies but add or remove no method or lambda.
@NullMarked
package io.helenus.test.simulation.cluster.bugs;

import org.jspecify.annotations.NullMarked;
