/// Libraries of the commands: file formats, clients and command-line support. None uses a command.
@NullMarked
package io.helenus.tools.lib;

import org.jspecify.annotations.NullMarked;
