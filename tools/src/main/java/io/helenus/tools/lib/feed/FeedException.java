package io.helenus.tools.lib.feed;

/// A feed cannot be followed, and a retry will not help. The message is complete for the user.
public final class FeedException extends RuntimeException {
    FeedException(String message) {
        super(message);
    }
}
