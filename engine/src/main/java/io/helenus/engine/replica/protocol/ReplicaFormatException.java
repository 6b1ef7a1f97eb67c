package io.helenus.engine.replica.protocol;

/// What another node has sent makes no sense.
public final class ReplicaFormatException extends RuntimeException {
    private static final long serialVersionUID = 1;

    public ReplicaFormatException(String message) {
        super(message);
    }

    public ReplicaFormatException(String message, Throwable cause) {
        super(message, cause);
    }
}
