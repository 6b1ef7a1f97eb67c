/// The commands and options of Cassandra's `nodetool` that Helenus does not implement. Each is still recognised, and
/// prints one line to standard error that says why.
///
/// | outcome | exit code | when |
/// |---|---|---|
/// | `NOTHING_TO_DO` | 0; an option lets its command run | what the operator wants is true anyway |
/// | `UNSUPPORTED` | 1; an option stops its command | the operator relies on an effect or on output |
///
/// Called by [io.helenus.tools.command.nodetool.NodeTool], on its thread.
@NullMarked
package io.helenus.tools.command.nodetool.compat;

import org.jspecify.annotations.NullMarked;
