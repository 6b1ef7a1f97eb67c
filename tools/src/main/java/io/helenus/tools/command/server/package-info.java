/// `helenus server`, `quickstart` and `config`: runs a node as a process, with its logging, signals and exit code, or
/// checks its settings.
@NullMarked
package io.helenus.tools.command.server;

import org.jspecify.annotations.NullMarked;
