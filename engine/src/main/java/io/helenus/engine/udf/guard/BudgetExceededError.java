package io.helenus.engine.udf.guard;

/// A function has used up its time or memory. An error, and none that a function can catch.
public final class BudgetExceededError extends Error {
    private static final long serialVersionUID = 1;

    public BudgetExceededError(String what) {
        super(what, null, false, false);
    }
}
