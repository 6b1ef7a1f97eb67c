/// COPY as its users see it: through the shell, with a node and with files.
@NullMarked
package io.helenus.tools.command.copy;

import org.jspecify.annotations.NullMarked;
