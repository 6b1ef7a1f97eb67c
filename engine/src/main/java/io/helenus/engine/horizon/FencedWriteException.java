package io.helenus.engine.horizon;

/// A replica has stored a write too late for the consumers of the table's change feed.
final class FencedWriteException extends RuntimeException {
    private static final long serialVersionUID = 1;

    FencedWriteException() {
        super(
                "The write arrived after the change feed had passed its time, so consumers may miss it; repeat the write",
                null,
                false,
                false);
    }
}
