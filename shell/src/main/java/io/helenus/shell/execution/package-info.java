/// Runs one parsed command: [CommandRunner] dispatches to [StatementRunner], [Describer], [CopyRunner] and
/// [Traces]. Everything is printed through [Output], which escapes control characters in all but formatted
/// results. Called by the input loops, on the shell's thread.
@NullMarked
package io.helenus.shell.execution;

import org.jspecify.annotations.NullMarked;
