/// Infers a table from the records of an input, for `helenus bulk import --create`. One thread reads the whole input once, in
/// memory that does not grow with it.
///
/// | class           | job                                                                   |
/// |-----------------|-----------------------------------------------------------------------|
/// | [InputProfile]  | takes CSV, JSON and Parquet records, and builds the [InferredTable]   |
/// | [ScalarTypes]   | finds the types that hold one value without changing it               |
/// | [ColumnProfile] | intersects them over a column                                         |
/// | [KeySample]     | keeps hashes of a random sample of the records                        |
/// | [KeyChooser]    | proposes a [PrimaryKey] that is unique in the sample                  |
///
/// The import's sort verifies the key for all records before the table is created.
@NullMarked
package io.helenus.tools.lib.infer;

import org.jspecify.annotations.NullMarked;
