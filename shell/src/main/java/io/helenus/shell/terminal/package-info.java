/// Runs the user's `$PAGER` and `$EDITOR` on the shell's terminal. Called by `execution` and `input`, on the shell's
/// thread, which waits until the program exits.
@NullMarked
package io.helenus.shell.terminal;

import org.jspecify.annotations.NullMarked;
