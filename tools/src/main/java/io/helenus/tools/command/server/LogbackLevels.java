package io.helenus.tools.command.server;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import io.helenus.engine.server.admin.LogLevels;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/// The levels of Logback's loggers, for `helenus node setlogginglevel`. Any thread.
public final class LogbackLevels implements LogLevels {
    private static final List<Level> LEVELS =
            List.of(Level.OFF, Level.ERROR, Level.WARN, Level.INFO, Level.DEBUG, Level.TRACE);

    /// As `logback.xml` has them: noted before the first change.
    private static final Map<String, String> INITIAL = new LinkedHashMap<>(); // guarded by itself

    private static LoggerContext context() {
        if (LoggerFactory.getILoggerFactory() instanceof LoggerContext context) {
            return context;
        }
        throw new IllegalStateException("The logging backend is not Logback");
    }

    @Override
    public Map<String, String> levels() {
        Map<String, String> levels = new LinkedHashMap<>();
        for (Logger logger : context().getLoggerList()) { // in order, the root first
            Level level = logger.getLevel();
            if (level != null) {
                levels.put(logger.getName(), level.toString());
            }
        }
        return levels;
    }

    @Override
    public void set(String logger, @Nullable String level) {
        Level wanted = level == null ? null : parse(level);
        boolean isRoot = logger.equalsIgnoreCase(org.slf4j.Logger.ROOT_LOGGER_NAME);
        if (isRoot && wanted == null) {
            throw new IllegalArgumentException("ROOT needs a level: " + LEVELS);
        }
        noteInitial();
        context().getLogger(isRoot ? org.slf4j.Logger.ROOT_LOGGER_NAME : logger).setLevel(wanted);
    }

    private static Level parse(String level) {
        for (Level each : LEVELS) {
            if (each.toString().equals(level.toUpperCase(Locale.ROOT))) {
                return each;
            }
        }
        throw new IllegalArgumentException(
                "there is no level '%s': they are %s".formatted(level, LEVELS));
    }

    private void noteInitial() {
        synchronized (INITIAL) {
            if (INITIAL.isEmpty()) {
                INITIAL.putAll(levels());
            }
        }
    }

    @Override
    public void reset() {
        noteInitial();
        synchronized (INITIAL) {
            for (Logger logger : context().getLoggerList()) {
                String level = INITIAL.get(logger.getName());
                logger.setLevel(level == null ? null : Level.toLevel(level));
            }
        }
    }
}
