/// Splits input into statements ([StatementCutter]) and parses the shell's own commands ([CommandParser],
/// [CopyParser]) into a [Command]. CQL statements pass through as text. Stateless; used by the input
/// loops and by completion.
@NullMarked
package io.helenus.shell.syntax;

import org.jspecify.annotations.NullMarked;
