package io.helenus.tools.lib.values;

/// A record is not a valid row of the table. It has no stack trace, because it may be thrown often.
public final class BadRowException extends Exception {
    private final boolean endsAll;

    public BadRowException(String message) {
        this(message, false);
    }

    private BadRowException(String message, boolean endsAll) {
        super(InvisibleCharacters.reveal(message), null, false, false);
        this.endsAll = endsAll;
    }

    /// One that shows that records before it may have been misread, so that nothing may come of them.
    static BadRowException endingAll(String message) {
        return new BadRowException(message, true);
    }

    public boolean endsAll() {
        return endsAll;
    }

    public BadRowException inColumn(String name) {
        return new BadRowException("column %s: %s".formatted(name, getMessage()), endsAll);
    }
}
