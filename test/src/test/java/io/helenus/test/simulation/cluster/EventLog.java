package io.helenus.test.simulation.cluster;

import static io.helenus.test.simulation.machine.World.SECOND;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxy;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import io.helenus.test.simulation.machine.World;
import io.helenus.test.simulation.machine.network.MessageFilter;
import java.util.ArrayList;
import java.util.ConcurrentModificationException;
import java.util.List;
import java.util.Locale;
import java.util.NoSuchElementException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/// What happened in a scenario, for people. Also watches the nodes' logs for programming errors.
public final class EventLog {
    private static final List<Class<? extends Throwable>> PROGRAMMING_ERRORS =
            List.of(
                    Error.class,
                    NullPointerException.class,
                    IndexOutOfBoundsException.class,
                    ClassCastException.class,
                    ConcurrentModificationException.class,
                    NoSuchElementException.class,
                    ArithmeticException.class,
                    UnsupportedOperationException.class);

    private final World world;
    private final @Nullable Consumer<String> trace;
    private final List<String> lines = new ArrayList<>();

    /// @param trace receives the event log, the requests, the internode messages and the nodes' logs
    EventLog(World world, @Nullable Consumer<String> trace) {
        this.world = world;
        this.trace = trace;
        LoggerContext logging = (LoggerContext) LoggerFactory.getILoggerFactory();
        UnsynchronizedAppenderBase<ILoggingEvent> appender =
                new UnsynchronizedAppenderBase<>() {
                    @Override
                    protected void append(ILoggingEvent event) {
                        logged(event);
                    }
                };
        appender.setContext(logging);
        appender.start();
        Logger root = logging.getLogger(Logger.ROOT_LOGGER_NAME);
        root.detachAndStopAllAppenders();
        root.addAppender(appender);
        root.setLevel(Level.WARN);
        logging.getLogger("io.helenus").setLevel(Level.DEBUG);
        if (trace != null) {
            world.network.filters.add(frame -> {
                trace(() ->
                        "message %s -> %s %s%s"
                                .formatted(
                                        frame.from(),
                                        frame.to(),
                                        frame.verb(),
                                        frame.isResponse() ? " response" : ""));
                return MessageFilter.DELIVER;
            });
        }
    }

    private void logged(ILoggingEvent event) {
        Throwable thrown =
                event.getThrowableProxy() instanceof ThrowableProxy proxy
                        ? proxy.getThrowable()
                        : null;
        trace(() ->
                "%s %s %s%s"
                        .formatted(
                                world.process().host,
                                event.getLevel(),
                                event.getFormattedMessage(),
                                thrown == null ? "" : ": " + describe(thrown)));
        for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
            for (Class<?> error : PROGRAMMING_ERRORS) {
                if (error.isInstance(cause)) {
                    world.fail(
                            new Violation(
                                    "internal error",
                                    world.process().host + " logs: " + event.getFormattedMessage(),
                                    cause));
                }
            }
        }
    }

    /// With its causes and the top of their stacks.
    public static String describe(Throwable thrown) {
        String stack =
                thrown instanceof Violation
                        ? ""
                        : Stream.of(thrown.getStackTrace())
                                .limit(14)
                                .map(at -> "\n        at " + at)
                                .collect(Collectors.joining());
        return (thrown instanceof Violation ? thrown.getMessage() : thrown)
                + stack
                + (thrown.getCause() == null
                        ? ""
                        : "\n    caused by " + describe(thrown.getCause()));
    }

    /// A virtual time in seconds.
    public static String time(long nanos) {
        return nanos == Long.MAX_VALUE
                ? "never"
                : String.format(Locale.ROOT, "%.4f", (double) nanos / SECOND);
    }

    public void add(String line) {
        lines.add("%9s  %s".formatted(time(world.now()), line));
        trace(() -> "* " + line);
    }

    /// A detail that only `--trace` shows.
    public void trace(Supplier<String> line) {
        if (trace != null) {
            trace.accept("%9s  %s".formatted(time(world.now()), line.get()));
        }
    }

    @Override
    public String toString() {
        return String.join("\n", lines);
    }
}
