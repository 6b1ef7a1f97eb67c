package io.helenus.engine.replica.protocol;

/// A read asks an index that does not have all rows of its table yet.
public final class IndexNotBuiltException extends RuntimeException {
    private static final long serialVersionUID = 1;

    public IndexNotBuiltException() {
        super("An index is being built");
    }
}
