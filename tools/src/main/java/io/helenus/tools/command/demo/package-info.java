/// `helenus demo`: a temporary cluster with sample data, and a shell on it.
///
/// All nodes run in the shell's process and communicate over loopback sockets. They share one heap and their compiled
/// code, and cannot outlive the shell. They also share one address, because macOS has only 127.0.0.1.
///
/// The main thread runs the shell and its commands. It starts and stops nodes on one short-lived thread each.
@NullMarked
package io.helenus.tools.command.demo;

import org.jspecify.annotations.NullMarked;
