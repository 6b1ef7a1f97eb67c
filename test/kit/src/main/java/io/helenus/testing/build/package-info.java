/// Incremental compilation between Maven builds, for `test/run.sh` and the other scripts of `test`. It updates Maven's
/// own output directories and jars, so either can follow the other. `tools/src/build/recompile.sh` compiles and starts
/// it, which is why it uses only the JDK. It runs on one thread, under a file lock.
///
/// A source is compiled if its content has changed, or if it uses a declaration that has. Such a user is marked by
/// resetting the time of its class file, so the mark outlasts a failed compilation, and Maven honours it too.
///
/// | file in a module's `target` | written by | content |
/// |---|---|---|
/// | `test-classpath.txt` | Maven | the module's dependencies |
/// | `run-classpath.txt` | [Recompiler] | the class path of its tests, with directories in place of Helenus's jars |
/// | `classes.state`, `test-classes.state` | [SourceRoot] | a line for each source: checksum, time of its class file, name |
/// | `classes.resources`, `test-classes.resources` | [ModuleFiles] | the names of the copied resources |
package io.helenus.testing.build;
