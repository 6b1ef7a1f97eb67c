/// The file operations that the commit log needs, as interfaces, so that tests and simulations can inject a failing
/// disk; `NioLogFiles` is the real one. Called by the log's agents and by replay. Also the layout of a
/// segment file, the source of its encryption key, and the list of segments.
@NullMarked
package io.helenus.commitlog.files;

import org.jspecify.annotations.NullMarked;
