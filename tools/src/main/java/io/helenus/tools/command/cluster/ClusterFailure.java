package io.helenus.tools.command.cluster;

/// A cluster command failed. The message is for the user and names the cause.
public final class ClusterFailure extends Exception {
    ClusterFailure(String message) {
        super(message);
    }
}
