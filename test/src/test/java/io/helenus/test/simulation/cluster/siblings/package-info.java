/// Tables with siblings (`tools/manual/cql/siblings.md`). A write *covers* the versions that were returned with its context.
///
/// - A read returns every write that it must see, unless another write covers it. In the end, that one must have been applied.
/// - It returns no version that is covered by a write that it must see.
/// - It returns no write twice, in part, or although it was refused or wiped.
/// - One write with the context of a read at `ALL` leaves one version.
@NullMarked
package io.helenus.test.simulation.cluster.siblings;

import org.jspecify.annotations.NullMarked;
