/// Parquet files for `helenus bulk`, through the Hardwood library. `tools/manual/reference/parquet.md` has the mapping of types.
/// Each object is used by one thread.
///
/// | class           | job                                                                      |
/// |-----------------|--------------------------------------------------------------------------|
/// | [ParquetSchema] | the Parquet schema of a list of columns                                  |
/// | [ParquetValues] | passes serialized CQL values to the library, in that schema              |
/// | [ParquetOutput] | writes one file                                                          |
/// | [ParquetRows]   | reads a file as JSON records                                             |
/// | [PageCheck]     | refuses unsupported codecs and damaged page headers                      |
/// | [ArrowDurations] | the units of durations, from the Arrow schema in the footer             |
/// | [ParquetJson]   | one Parquet value as the JSON that its column's type accepts             |
///
/// An import goes through JSON so that it shares conversions, range checks and the rejects file with text input.
@NullMarked
package io.helenus.tools.lib.parquet;

import org.jspecify.annotations.NullMarked;
