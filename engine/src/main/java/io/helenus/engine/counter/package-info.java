/// Counter updates. One replica, the leader, adds the increment to its own shard under the partition lock and
/// replicates the result as an ordinary mutation. Any thread.
@NullMarked
package io.helenus.engine.counter;

import org.jspecify.annotations.NullMarked;
