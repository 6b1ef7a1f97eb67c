/// Checks a history of list-append transactions for strict serializability, by the method of Elle (Kingsbury and
/// Alvaro, 2020). It knows nothing of Helenus. One thread.
///
/// Transactions read lists and append values to them, and no value is appended twice. A read therefore shows the order
/// of all appends before it, and the longest read of a key gives that key's version order. From it follow the
/// dependencies between transactions; a cycle among them means that no serial order explains the history.
///
/// | class | job |
/// |---|---|
/// | `Operation` | one transaction as its client saw it |
/// | `ListAppendChecker` | checks the reads of each key and derives the dependencies |
/// | `DependencyGraph` | finds and explains a shortest cycle |
/// | `Anomaly` | a violation, with its counterexample |
///
/// | dependency | A precedes B because |
/// |---|---|
/// | write-write | B appended the value after A's |
/// | write-read | B read a list that ends with A's value |
/// | read-write | A read a list that lacks B's value |
/// | real-time | A ended before B began |
///
/// A transaction with an unknown outcome has no end time, and counts as committed once any of its values is read. End a
/// history with a transaction that reads all keys, so that every lost or partial write shows.
@NullMarked
package io.helenus.test.history;

import org.jspecify.annotations.NullMarked;
