/// Settings at the edge of the process: the container's environment variables, the report of `helenus config check`, and the
/// settings file of `sstableloader`. All are used by the main thread, without a running node.
@NullMarked
package io.helenus.tools.lib.settings;

import org.jspecify.annotations.NullMarked;
