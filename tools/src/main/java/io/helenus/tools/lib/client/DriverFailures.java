package io.helenus.tools.lib.client;

import com.datastax.oss.driver.api.core.AllNodesFailedException;
import com.datastax.oss.driver.api.core.DriverException;
import com.datastax.oss.driver.api.core.DriverTimeoutException;
import com.datastax.oss.driver.api.core.NoNodeAvailableException;
import com.datastax.oss.driver.api.core.NodeUnavailableException;
import com.datastax.oss.driver.api.core.connection.BusyConnectionException;
import com.datastax.oss.driver.api.core.connection.ClosedConnectionException;
import com.datastax.oss.driver.api.core.connection.HeartbeatException;
import com.datastax.oss.driver.api.core.servererrors.BootstrappingException;
import com.datastax.oss.driver.api.core.servererrors.OverloadedException;
import com.datastax.oss.driver.api.core.servererrors.ReadTimeoutException;
import com.datastax.oss.driver.api.core.servererrors.UnavailableException;
import com.datastax.oss.driver.api.core.servererrors.WriteTimeoutException;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.util.List;

/// Classifies and describes the exceptions of the Java driver.
public final class DriverFailures {
    private static final List<Class<?>> TRANSIENT =
            List.of(
                    IOException.class, // of a connection that broke before the driver knew
                    DriverTimeoutException.class,
                    ClosedConnectionException.class,
                    HeartbeatException.class,
                    NodeUnavailableException.class,
                    BusyConnectionException.class,
                    ReadTimeoutException.class,
                    WriteTimeoutException.class,
                    UnavailableException.class,
                    OverloadedException.class,
                    BootstrappingException.class);

    private DriverFailures() {}

    /// Whether a retry may succeed: the node is overloaded or restarting, or the connection broke.
    public static boolean isTransient(Throwable failure) {
        if (failure instanceof AllNodesFailedException all) { // also if no node was tried
            return all.getAllErrors().values().stream()
                    .flatMap(List::stream)
                    .allMatch(DriverFailures::isTransient);
        }
        return TRANSIENT.stream().anyMatch(type -> type.isInstance(failure));
    }

    /// Whether a failed write may have been applied, or may still be.
    public static boolean mayBeApplied(Throwable failure) {
        if (failure instanceof AllNodesFailedException all) {
            return all.getAllErrors().values().stream()
                    .flatMap(List::stream)
                    .anyMatch(DriverFailures::mayBeApplied);
        }
        return !(failure instanceof NodeUnavailableException
                || failure instanceof UnavailableException
                || failure instanceof OverloadedException
                || failure instanceof BootstrappingException);
    }

    /// The root cause, in one line.
    public static String describe(DriverException e) {
        Throwable cause = e;
        if (e instanceof AllNodesFailedException all) {
            cause =
                    all.getAllErrors().values().stream()
                            .flatMap(List::stream)
                            .findFirst()
                            .orElse(e);
        }
        // What the network said the driver mentions by the way.
        while (cause.getSuppressed().length == 0 && cause.getCause() != null) {
            cause = cause.getCause();
        }
        Throwable root = cause.getSuppressed().length == 0 ? cause : cause.getSuppressed()[0];
        if (e instanceof DriverTimeoutException) {
            return "the node did not answer in time (--request-timeout)";
        }
        if (root instanceof DriverTimeoutException) { // of a connection, not of a request
            return "the node is unresponsive";
        }
        if (root instanceof ClosedChannelException || root instanceof NodeUnavailableException) {
            return "there is no connection to the node";
        }
        if (root instanceof NoNodeAvailableException) {
            return "no node is available";
        }
        return root.getMessage() == null ? root.toString() : root.getMessage();
    }
}
