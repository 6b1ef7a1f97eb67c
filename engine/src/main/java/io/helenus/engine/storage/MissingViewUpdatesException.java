package io.helenus.engine.storage;

/// A write lacks what follows from it in other tables, perhaps because these are new. Nothing was written.
public final class MissingViewUpdatesException extends RuntimeException {
    private static final long serialVersionUID = 1;

    MissingViewUpdatesException(TableStore table) {
        super("Others follow " + table);
    }
}
