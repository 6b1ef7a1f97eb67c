package io.helenus.tools.lib.output;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.Layout;
import ch.qos.logback.core.LayoutBase;
import ch.qos.logback.core.OutputStreamAppender;
import ch.qos.logback.core.encoder.LayoutWrappingEncoder;
import ch.qos.logback.core.spi.AppenderAttachable;
import io.helenus.shell.format.ControlCharacters;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Escapes control characters in the message, thread name and exception messages of a log event before
/// another layout formats it. It is installed by code rather than named in `logback.xml`, so that it also
/// covers a file that an operator has edited or kept from an earlier release.
public final class EscapingLayout extends LayoutBase<ILoggingEvent> {
    private final Layout<ILoggingEvent> layout;

    private EscapingLayout(Layout<ILoggingEvent> layout) {
        this.layout = layout;
    }

    /// Wraps the layouts of all appenders of a configured context, before other threads log to it.
    public static void install(LoggerContext context) {
        for (Logger logger : context.getLoggerList()) {
            install(logger, context);
        }
    }

    @SuppressWarnings("unchecked") // an appender of events has appenders of events
    private static void install(AppenderAttachable<ILoggingEvent> parent, LoggerContext context) {
        for (var appenders = parent.iteratorForAppenders(); appenders.hasNext(); ) {
            Appender<ILoggingEvent> appender = appenders.next();
            if (appender instanceof AppenderAttachable<?> nested) {
                install((AppenderAttachable<ILoggingEvent>) nested, context);
            } else if (appender instanceof OutputStreamAppender<ILoggingEvent> stream
                    && stream.getEncoder() instanceof LayoutWrappingEncoder<ILoggingEvent> old
                    && !(old.getLayout() instanceof EscapingLayout)) {
                // A pattern's encoder does not accept another layout, so the encoder is replaced.
                LayoutWrappingEncoder<ILoggingEvent> encoder = new LayoutWrappingEncoder<>();
                encoder.setContext(context);
                encoder.setCharset(old.getCharset());
                encoder.setLayout(new EscapingLayout(old.getLayout()));
                encoder.start();
                stream.setEncoder(encoder);
            }
        }
    }

    @Override
    public String doLayout(ILoggingEvent event) {
        String message = event.getFormattedMessage();
        boolean isSafe =
                event.getThrowableProxy() == null
                        && (message == null || !ControlCharacters.hasUnsafe(message))
                        && !ControlCharacters.hasUnsafe(event.getThreadName());
        return layout.doLayout(isSafe ? event : view(ILoggingEvent.class, event));
    }

    /// A view that escapes every string it returns, also those of causes and suppressed exceptions.
    private static <T> T view(Class<T> type, T target) {
        return type.cast(
                Proxy.newProxyInstance(
                        type.getClassLoader(),
                        new Class<?>[] {type},
                        (_, method, arguments) -> escaped(method.invoke(target, arguments))));
    }

    private static @Nullable Object escaped(@Nullable Object value) {
        return switch (value) {
            case String text -> ControlCharacters.escape(text);
            case IThrowableProxy thrown -> view(IThrowableProxy.class, thrown);
            case IThrowableProxy[] several ->
                    Arrays.stream(several)
                            .map(thrown -> view(IThrowableProxy.class, thrown))
                            .toArray(IThrowableProxy[]::new);
            case null, default -> value;
        };
    }

    @Override
    public @Nullable String getFileHeader() {
        return layout.getFileHeader();
    }

    @Override
    public @Nullable String getPresentationHeader() {
        return layout.getPresentationHeader();
    }
}
