package io.helenus.tools.lib.output;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RedactedLogTest {
    /// Not a constant of this class, as no client's value is.
    private final String secret = UUID.nameUUIDFromBytes(new byte[0]).toString();

    @TempDir Path directory;
    private final LoggerContext context = new LoggerContext();
    private final Logger logger = context.getLogger("test");

    private RedactedLog start(Path logs) {
        context.reset();
        context.setMDCAdapter(new LogbackMDCAdapter());
        return RedactedLog.install(context, logs);
    }

    @Test
    void onlyConstantsAndSafeArgumentsRemain() {
        RedactedLog log = start(directory);
        logger.info("Partition {} has {} bytes after {}", secret, 12, Duration.ofSeconds(1));
        logger.warn("Concatenated with " + secret + " in the template");
        logger.warn("{}", "Formatted with %s and the number %d".formatted(secret, 987_654_321));
        logger.info(
                "Objects {} {} {} {}",
                List.of(secret),
                URI.create("s3://" + secret),
                Path.of(secret),
                Optional.of(secret));
        logger.error(
                "Failed",
                new IllegalStateException("Invalid value " + secret, new IOException(secret)));

        assertThat(log.recent())
                .doesNotContain(secret, "987654321")
                .contains(
                        "RedactedLogTest.java:",
                        "Partition ? has 12 bytes after PT1S\n",
                        "Concatenated with ? in the template\n",
                        "Formatted with ? and the number ?\n",
                        "Objects ? ? ? ?\n",
                        "IllegalStateException: Invalid value ?\n\tat ",
                        "Caused by: java.io.IOException: ?\n");
    }

    @Test
    void itIsBoundedAndSurvivesARestart() throws IOException {
        var _ = start(directory);
        for (int i = 0; i < 500; i++) {
            logger.error("Event {}", i, new IOException());
        }
        RedactedLog log = start(directory);
        logger.info("Restarted");

        assertThat(log.recent())
                .contains("Event 499\n")
                .endsWith("Restarted\n")
                .hasSizeBetween(RedactedLog.CHARS_MAX / 2, RedactedLog.CHARS_MAX);
        assertThat(Files.size(directory.resolve("redacted.log")))
                .isLessThanOrEqualTo(2L * RedactedLog.CHARS_MAX);
    }

    @Test
    void itNeedsNoDisk() {
        RedactedLog log = start(directory.resolve("missing"));
        logger.info("Started");
        assertThat(log.recent()).endsWith("Started\n");
    }
}
