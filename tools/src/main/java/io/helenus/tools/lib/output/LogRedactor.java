package io.helenus.tools.lib.output;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.classic.spi.StackTraceElementProxy;
import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.placement.ReplicaNode;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.storage.TableName;
import io.helenus.engine.storage.TableStore;
import io.helenus.engine.util.metrics.RedactedException;
import io.helenus.engine.util.metrics.SafeText;
import io.helenus.engine.util.metrics.UserText;
import io.helenus.gossip.Endpoint;
import io.helenus.gossip.ring.Member;
import io.helenus.shell.format.ControlCharacters;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.helpers.MessageFormatter;

/// Formats a log event without secrets or clients' data. It keeps the arguments whose types cannot hold either; the engine has
/// row values only as bytes or text. Of any other text, it keeps the phrases that are string constants of the classes on the
/// stack, and prints `?` for the rest. One thread.
final class LogRedactor {
    private static final int FRAMES_SEARCHED = 6;
    private static final int FRAMES_MAX = 40;
    private static final int CAUSES_MAX = 8;
    private static final int TEXT_CHARS_MAX = 2_000;

    /// Shorter constants, and single words, could spell out a value.
    private static final int PHRASE_CHARS_MIN = 6;

    /// Those of SLF4J, `String.format` and compiled concatenations.
    private static final Pattern PLACEHOLDER =
            Pattern.compile("\\{}|%[-,.$\\d]*[a-z]|[\\x01\\x02]");

    /// The operating system's errors, which no class has as constants.
    private static final List<String> SYSTEM_ERRORS =
            List.of(
                    "Address already in use",
                    "Broken pipe",
                    "Cannot allocate memory",
                    "Connection refused",
                    "Connection reset",
                    "Connection timed out",
                    "Input/output error",
                    "No route to host",
                    "No space left on device",
                    "No such file or directory",
                    "Permission denied",
                    "Read-only file system",
                    "Too many open files");

    private record Constants(List<String> whole, List<String> phrases) {
        static Constants of(String className) {
            List<String> whole = StringConstants.of(className);
            return new Constants(
                    whole,
                    whole.stream()
                            .flatMap(PLACEHOLDER::splitAsStream)
                            .filter(phrase ->
                                    phrase.length() >= PHRASE_CHARS_MIN && phrase.contains(" "))
                            .toList());
        }
    }

    private final Map<String, Constants> byClass = new HashMap<>();

    String format(ILoggingEvent event) {
        List<StackTraceElement> callers = List.of(event.getCallerData());
        StringBuilder out = new StringBuilder();
        out.append(
                "%s %-5s [%s] %s: %s\n"
                        .formatted(
                                Instant.ofEpochMilli(event.getTimeStamp()),
                                event.getLevel(),
                                ControlCharacters.escape(event.getThreadName()),
                                callers.isEmpty()
                                        ? event.getLoggerName()
                                        : callers.getFirst().getFileName()
                                                + ":"
                                                + callers.getFirst().getLineNumber(),
                                ControlCharacters.escape(message(event, callers))));
        IThrowableProxy thrown = event.getThrowableProxy();
        for (int depth = 0; thrown != null && depth < CAUSES_MAX; depth++) {
            List<StackTraceElement> frames =
                    Stream.of(thrown.getStackTraceElementProxyArray())
                            .limit(FRAMES_MAX)
                            .map(StackTraceElementProxy::getStackTraceElement)
                            .toList();
            String name = thrown.getClassName();
            String message = Objects.requireNonNullElse(thrown.getMessage(), "");
            if (name.equals(RedactedException.class.getName())) {
                name = message.split(":", 2)[0];
            }
            out.append(depth == 0 ? "" : "Caused by: ")
                    .append(name)
                    .append(": ")
                    .append(phrases(message, frames))
                    .append('\n');
            frames.forEach(frame -> out.append("\tat ").append(frame).append('\n'));
            thrown = thrown.getCause();
        }
        return out.toString();
    }

    private String message(ILoggingEvent event, List<StackTraceElement> callers) {
        String template = String.valueOf(event.getMessage());
        if (constants(callers).noneMatch(each -> each.whole().contains(template))) {
            return phrases(String.valueOf(event.getFormattedMessage()), callers);
        }
        Object[] arguments = event.getArgumentArray();
        return arguments == null
                ? template
                : MessageFormatter.basicArrayFormat(
                        template,
                        Stream.of(arguments).map(each -> argument(each, callers)).toArray());
    }

    /// Other objects are not even printed, because their threads may have changed them since.
    private String argument(@Nullable Object value, List<StackTraceElement> callers) {
        return switch (value) {
            case null -> "null";
            case Number _, Boolean _, Enum<?> _, Duration _, Instant _, UUID _ -> value.toString();
            case InetAddress _,
                    InetSocketAddress _,
                    Endpoint _,
                    Member _,
                    ClusterNode _,
                    ReplicaNode _ ->
                    value.toString();
            case TableSchema _, TableStore _, TableName _, SafeText _ -> value.toString();
            case String _, UserText _ -> phrases(value.toString(), callers);
            case Throwable thrown -> thrown.getClass().getName();
            default -> "?";
        };
    }

    private String phrases(String whole, List<StackTraceElement> frames) {
        String text = whole.substring(0, Math.min(whole.length(), TEXT_CHARS_MAX));
        BitSet kept = new BitSet();
        if (text.contains(" ")) {
            Stream.concat(
                            SYSTEM_ERRORS.stream(),
                            constants(frames).flatMap(each -> each.phrases().stream()))
                    .forEach(phrase -> {
                        for (int at = text.indexOf(phrase);
                                at >= 0;
                                at = text.indexOf(phrase, at + 1)) {
                            kept.set(at, at + phrase.length());
                        }
                    });
        }
        StringBuilder out = new StringBuilder();
        for (int i = 0; i < text.length(); i++) {
            if (kept.get(i)) {
                out.append(text.charAt(i));
            } else if (i == 0 || kept.get(i - 1)) {
                out.append('?');
            }
        }
        return out.toString();
    }

    private Stream<Constants> constants(List<StackTraceElement> frames) {
        return frames.stream()
                .map(StackTraceElement::getClassName)
                .filter(name -> !name.startsWith("java.") && !name.startsWith("ch.qos.logback."))
                .limit(FRAMES_SEARCHED)
                .distinct()
                .map(name -> byClass.computeIfAbsent(name, Constants::of));
    }
}
