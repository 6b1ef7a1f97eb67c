package io.helenus.engine.storage.incarnation;

/// Rejects a request that began under an incarnation of a table that has since ended.
public final class EndedIncarnationException extends IllegalStateException {
    private static final long serialVersionUID = 1;

    public EndedIncarnationException(String table) {
        super(
                "Table %s was truncated or recreated, and the coordinator began the request before it knew that; retry the request"
                        .formatted(table));
    }
}
