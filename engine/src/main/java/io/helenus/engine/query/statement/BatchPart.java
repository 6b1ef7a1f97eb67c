package io.helenus.engine.query.statement;

import io.helenus.engine.query.BoundValues;
import java.util.ArrayList;
import java.util.List;

/// One write of a batch.
///
/// @param given the values in the order in which the client sent them
public record BatchPart(Statement.Write write, Statement.Bound bound, BoundValues given) {
    public static List<BatchPart> of(
            List<Statement.Write> writes, Statement.Bound bound, BoundValues given) {
        List<BatchPart> parts = new ArrayList<>(writes.size());
        for (Statement.Write write : writes) {
            parts.add(new BatchPart(write, bound, given));
        }
        return parts;
    }

    public boolean isConditional() {
        return write.isConditional();
    }

    /// Whether it depends on stored rows.
    public boolean isDependent() {
        return isConditional() || write.readsFirst();
    }
}
