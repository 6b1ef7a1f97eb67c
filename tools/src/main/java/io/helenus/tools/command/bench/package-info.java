/// `helenus bench`, a load generator for any CQL server; `tools/manual/operate/load-testing.md` is its manual.
///
/// This package has the command line, and runs on the main thread. It takes workloads from `workload` and `profile`,
/// executes them with `run`, and prints and stores them with `result`.
@NullMarked
package io.helenus.tools.command.bench;

import org.jspecify.annotations.NullMarked;
