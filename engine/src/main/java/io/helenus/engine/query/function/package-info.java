/// Built-in scalar and aggregate functions. Immutable and shared by all requests.
@NullMarked
package io.helenus.engine.query.function;

import org.jspecify.annotations.NullMarked;
