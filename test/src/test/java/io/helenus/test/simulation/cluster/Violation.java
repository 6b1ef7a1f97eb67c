package io.helenus.test.simulation.cluster;

/// A broken promise. It ends the scenario.
public final class Violation extends AssertionError {
    private static final long serialVersionUID = 1;

    /// A few words that are the same for all violations of one check, such as `lost write`.
    public final String kind;

    public Violation(String kind, String detail) {
        super(kind + ": " + detail);
        this.kind = kind;
    }

    public Violation(String kind, String detail, Throwable cause) {
        this(kind, detail);
        initCause(cause);
    }
}
