/// The file operations that the commit log needs, as interfaces, so that tests and simulations can inject a failing
/// disk; `NioLogFiles` is the real one. Called by the log's agents and by replay. Also the layout of a
/// segment file, the source of its encryption key, and the list of segments.
///
/// `DirectorySync` and `PrivateFiles` serve the modules above too: they make names durable, and files private to their owner.
@NullMarked
package io.helenus.commitlog.files;

import org.jspecify.annotations.NullMarked;
