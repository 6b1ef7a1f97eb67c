/// Parses and formats the text of values: CQL literals, dates and times, addresses, and Cassandra's string forms of
/// tuples and composites. Stateless helpers of [io.helenus.engine.types], used by any thread.
@NullMarked
package io.helenus.engine.types.text;

import org.jspecify.annotations.NullMarked;
