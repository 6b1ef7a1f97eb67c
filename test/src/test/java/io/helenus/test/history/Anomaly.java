package io.helenus.test.history;

import java.util.List;
import java.util.stream.Collectors;

/// A violation of strict serializability.
///
/// @param operations those that the explanation names
public record Anomaly(Kind kind, String explanation, List<Operation> operations) {
    public enum Kind {
        /// A read has a value that no transaction appended to that key.
        GARBAGE_READ,
        /// A read has a value twice.
        DUPLICATE_APPEND,
        /// A read has a value of an aborted transaction (G1a).
        ABORTED_READ,
        /// A read has only some of one transaction's appends to a key (G1b), or has them out of order.
        INTERMEDIATE_READ,
        /// Of two reads of a key, neither is a prefix of the other.
        INCOMPATIBLE_ORDER,
        /// No read has a committed value, although one began after the commit.
        LOST_APPEND,
        /// The dependencies form a cycle (G0, G1c, G2, or one of them with real-time edges).
        CYCLE
    }

    @Override
    public String toString() {
        return operations.stream()
                .distinct()
                .map(operation -> "\n  " + operation)
                .collect(Collectors.joining("", kind + ": " + explanation + "\nwhere", ""));
    }
}
