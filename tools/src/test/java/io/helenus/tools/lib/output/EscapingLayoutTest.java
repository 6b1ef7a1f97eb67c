package io.helenus.tools.lib.output;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.joran.JoranConfigurator;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import ch.qos.logback.core.joran.spi.JoranException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EscapingLayoutTest {
    @Test
    void messagesAndExceptionsCannotForgeLines(@TempDir Path logs)
            throws IOException, JoranException {
        LoggerContext context = new LoggerContext();
        context.setMDCAdapter(new LogbackMDCAdapter());
        context.putProperty("helenus.logs", logs.toString());
        JoranConfigurator configurator = new JoranConfigurator();
        configurator.setContext(context);
        configurator.doConfigure(Path.of("..", "conf", "logback.xml").toFile());
        EscapingLayout.install(context);

        Exception thrown = new IOException("a\nFORGED", new IOException("b\rFORGED"));
        thrown.addSuppressed(new IOException("c\u009b2J"));
        context.getLogger("test").info("Large partition {}", "k\nFORGED\u001b[2J", thrown);
        context.stop();

        List<String> lines = Files.readAllLines(logs.resolve("helenus.log"));
        assertThat(lines.getFirst()).endsWith("test: Large partition k\\nFORGED\\x1b[2J");
        assertThat(lines)
                .contains(
                        "java.io.IOException: a\\nFORGED",
                        "Caused by: java.io.IOException: b\\rFORGED",
                        "\tSuppressed: java.io.IOException: c\\u009b2J")
                .anyMatch(line -> line.startsWith("\tat io.helenus."))
                .noneMatch(line -> line.startsWith("FORGED"));
    }
}
