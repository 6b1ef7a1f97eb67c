/// Tests of the search for Cassandra's SSTables. The decoder is tested in the `test` module.
@NullMarked
package io.helenus.tools.lib.cassandra;

import org.jspecify.annotations.NullMarked;
