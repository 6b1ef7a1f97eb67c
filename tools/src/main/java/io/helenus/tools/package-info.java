/// The operators' programs, behind one command: `tools/bin/helenus COMMAND …`.
///
/// The launcher finds a JDK and calls [io.helenus.tools.Main], which dispatches to one class per command. Commands
/// print their results on standard output and everything else on standard error. Exit codes: 0 success, 1 failure,
/// 2 invalid command line or setting.
///
/// This package supplies the process's real clock, environment, streams and threads. Only commands that run a node
/// write a log, to `logs` in the node's directory (`conf/logback.xml`).
///
/// [io.helenus.tools.lib.cli.ArgumentParser] parses the options of the commands that start a node. They avoid picocli
/// because its class files are too old for the JVM's cache of linked classes, without which a node takes twice as
/// long to start.
@NullMarked
package io.helenus.tools;

import org.jspecify.annotations.NullMarked;
