package io.helenus.engine.node.service;

import java.util.ArrayDeque;
import java.util.Deque;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The shutdown order of a node: everything that it has opened, each with a way to close it. Used by the thread that
/// starts and closes the node.
public final class NodeParts implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(NodeParts.class);

    private record Part(String name, AutoCloseable closing) {}

    private final Deque<Part> parts = new ArrayDeque<>(); // the last one first
    private boolean hasFailed;

    /// @return what was started
    public <T extends AutoCloseable> T add(String name, T started) {
        parts.push(new Part(name, started));
        return started;
    }

    /// Treats a part as if it had been started now, so that it ends before all that were added so far.
    public void moveLast(AutoCloseable started) {
        Part part =
                parts.stream()
                        .filter(each -> each.closing().equals(started))
                        .findAny()
                        .orElseThrow();
        parts.remove(part);
        parts.push(part);
    }

    /// Whether closing a part has failed so far.
    public boolean hasFailed() {
        return hasFailed;
    }

    /// Ends the parts in the reverse order of their start, and goes on if one of them fails. An interruption
    /// waits until all have ended: it would close the files before the last force.
    @Override
    public void close() {
        boolean interrupted = Thread.interrupted();
        while (!parts.isEmpty()) {
            Part part = parts.pop();
            try {
                part.closing().close();
            } catch (InterruptedException e) {
                interrupted = true;
                hasFailed = true;
            } catch (Exception e) {
                hasFailed = true;
                LOG.error("Closing the {} failed", part.name(), e);
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
