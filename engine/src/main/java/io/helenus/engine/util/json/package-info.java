/// Reads and writes JSON as a tree, for small responses and files. It uses no clock, files or threads. Rows as JSON
/// depend on CQL types and are in [io.helenus.engine.query.json].
@NullMarked
package io.helenus.engine.util.json;

import org.jspecify.annotations.NullMarked;
