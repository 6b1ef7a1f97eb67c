/// The shell's options, its `cqlshrc` and its process environment. Read once at the start, and then used by the shell's
/// other packages.
@NullMarked
package io.helenus.shell.options;

import org.jspecify.annotations.NullMarked;
