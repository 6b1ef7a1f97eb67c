/// Runs a `SELECT count(*)` that is too slow for one request. [CountQuery] recognizes and rewrites the statement, and
/// [RangeCounter] sends the parts. Only standard CQL is sent, so this also works with Cassandra. Called by `execution`,
/// on the shell's thread.
@NullMarked
package io.helenus.shell.count;

import org.jspecify.annotations.NullMarked;
