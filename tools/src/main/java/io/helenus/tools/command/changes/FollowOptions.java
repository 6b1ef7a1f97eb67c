package io.helenus.tools.command.changes;

import com.datastax.oss.driver.api.core.DefaultConsistencyLevel;
import io.helenus.engine.types.InvalidValueException;
import io.helenus.engine.types.LiteralKind;
import io.helenus.engine.types.NativeType;
import io.helenus.tools.lib.cli.TableOption;
import io.helenus.tools.lib.feed.Shard;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

/// The options that say what is read, and from where to where.
final class FollowOptions {
    static final String NOW = "now";

    @Parameters(
            paramLabel = "KEYSPACE.TABLE",
            converter = TableOption.Converter.class,
            description = "The table; double-quoted names are case-sensitive, as in CQL.")
    TableOption table = new TableOption("", "");

    @Option(
            names = "--checkpoint",
            paramLabel = "FILE",
            description =
                    "Save the position in this file. If it exists, resume from it in place of --since or --snapshot.")
    @Nullable Path checkpoint;

    @Option(names = "--snapshot", description = "Print the existing rows first.")
    boolean snapshot;

    @Option(
            names = "--verify",
            description =
                    "Read each changed row, and print a correction if a copy would differ from the table.")
    boolean verify;

    /// [#NOW], a position or epoch milliseconds.
    @Option(
            names = "--since",
            paramLabel = "START",
            converter = Start.class,
            description =
                    "A position (0x...), a time such as 2026-05-01T10:00:00Z, or now (default: the oldest retained change).")
    @Nullable String since;

    /// [#NOW] or epoch milliseconds.
    @Option(
            names = "--until",
            paramLabel = "END",
            converter = End.class,
            description =
                    "Exit after the changes up to a time; now means when caught up (default: follow forever).")
    @Nullable String until;

    @Option(
            names = "--shard",
            paramLabel = "I/N",
            converter = ShardConverter.class,
            description = "Read the I-th of N equal token ranges, from 1/N to N/N.")
    Shard shard = Shard.WHOLE;

    @Option(
            names = "--heartbeat",
            description =
                    "Print the position whenever the end of the feed is reached, and once a second while idle.")
    boolean heartbeat;

    @Option(
            names = "--consistency",
            paramLabel = "LEVEL",
            description = "Consistency level of the reads (default: ${DEFAULT-VALUE}).")
    DefaultConsistencyLevel consistency = DefaultConsistencyLevel.QUORUM;

    @Option(
            names = "--page-size",
            paramLabel = "ROWS",
            description = "Rows per request (default: ${DEFAULT-VALUE}).")
    int pageSize = 2000;

    @Option(
            names = "--poll-interval",
            paramLabel = "MILLISECONDS",
            description = "The pause at the end of the feed (default: ${DEFAULT-VALUE}).")
    int pollMillis = 100;

    static final class ShardConverter implements ITypeConverter<Shard> {
        private static final Pattern FORM = Pattern.compile("(\\d{1,4})/(\\d{1,4})");

        @Override
        public Shard convert(String text) {
            Matcher form = FORM.matcher(text);
            if (form.matches()) {
                Shard shard =
                        new Shard(Integer.parseInt(form.group(1)), Integer.parseInt(form.group(2)));
                if (shard.number() >= 1 && shard.number() <= shard.count()) {
                    return shard;
                }
            }
            throw new TypeConversionException(
                    "'%s' is not I/N with 1 <= I <= N <= 9999, such as 2/4".formatted(text));
        }
    }

    static final class Start implements ITypeConverter<String> {
        @Override
        public String convert(String text) {
            return text.matches("0x(\\p{XDigit}{2})++") ? text : time(text, "a position, ");
        }
    }

    static final class End implements ITypeConverter<String> {
        @Override
        public String convert(String text) {
            return time(text, "");
        }
    }

    private static String time(String text, String alternative) {
        if (text.equalsIgnoreCase(NOW)) {
            return NOW;
        }
        try {
            byte[] millis =
                    NativeType.TIMESTAMP.parseLiteral(
                            LiteralKind.STRING, text, System::currentTimeMillis);
            if (millis.length == Long.BYTES) {
                return Long.toString(ByteBuffer.wrap(millis).getLong());
            }
        } catch (InvalidValueException _) {
            // reported below, like an empty text
        }
        throw new TypeConversionException(
                "'%s' is not %sa time such as 2026-05-01T10:00:00Z, or now"
                        .formatted(text, alternative));
    }
}
