/// The commands of `helenus`, one package each, called by [io.helenus.tools.Main] on the main thread. What several
/// commands share is in [io.helenus.tools.lib].
@NullMarked
package io.helenus.tools.command;

import org.jspecify.annotations.NullMarked;
