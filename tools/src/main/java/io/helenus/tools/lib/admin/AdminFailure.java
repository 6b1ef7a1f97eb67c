package io.helenus.tools.lib.admin;

/// The node cannot be asked, or refuses. The message is for the operator.
public final class AdminFailure extends Exception {
    private final boolean isLoginRefused;

    public AdminFailure(String message) {
        this(message, false);
    }

    public AdminFailure(String message, boolean isLoginRefused) {
        super(message);
        this.isLoginRefused = isLoginRefused;
    }

    /// Whether the node responded that the credentials are missing or wrong.
    public boolean isLoginRefused() {
        return isLoginRefused;
    }
}
