package io.helenus.tools.lib.output;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import io.helenus.engine.util.metrics.UserText;
import org.jspecify.annotations.Nullable;
import org.slf4j.Marker;

/// Keeps clients' statements out of the log: an event with a [UserText] argument is logged again with its
/// redacted form. Stateless.
public final class UserTextFilter extends TurboFilter {
    @Override
    public FilterReply decide(
            @Nullable Marker marker,
            Logger logger,
            Level level,
            @Nullable String format,
            @Nullable Object @Nullable [] arguments,
            @Nullable Throwable thrown) {
        @Nullable Object[] redacted = null;
        for (int i = 0; arguments != null && i < arguments.length; i++) {
            if (arguments[i] instanceof UserText text) {
                redacted = redacted == null ? arguments.clone() : redacted;
                redacted[i] = text.redacted();
            }
        }
        if (redacted == null) {
            return FilterReply.NEUTRAL;
        }
        int severity = Level.toLocationAwareLoggerInteger(level);
        logger.log(marker, Logger.FQCN, severity, format, redacted, thrown);
        return FilterReply.DENY;
    }
}
