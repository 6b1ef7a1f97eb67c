/// `helenus shell`: starts the CQL shell of the module `shell`, on the main thread.
@NullMarked
package io.helenus.tools.command.shell;

import org.jspecify.annotations.NullMarked;
