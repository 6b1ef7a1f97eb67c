/// What functions get as values that the Java library has no class for, and what makes them. Names and methods are
/// those that functions written for Cassandra know; [io.helenus.engine.udf.types.JavaCodec] has the table of types.
///
/// Values belong to one call of a function, or to the state of one aggregate. They are as large as what they were made of, and bring no method whose
/// costs a function could drive up.
@NullMarked
package io.helenus.engine.udf.types;

import org.jspecify.annotations.NullMarked;
