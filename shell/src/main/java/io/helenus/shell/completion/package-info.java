/// Tab completion. JLine calls [CqlCompleter] on the shell's thread; it combines the words that the grammar
/// allows with names of the live schema, table options, shell commands and files.
@NullMarked
package io.helenus.shell.completion;

import org.jspecify.annotations.NullMarked;
