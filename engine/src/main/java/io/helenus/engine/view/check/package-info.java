/// Compares a materialized view with its base table and repairs the differences, for `nodetool viewcheck`. It reads
/// and writes through the coordinator and blocks, so each check has a thread of its own.
@NullMarked
package io.helenus.engine.view.check;

import org.jspecify.annotations.NullMarked;
