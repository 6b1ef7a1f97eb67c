package io.helenus.tools.lib.output;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.helenus.engine.util.metrics.UserText;
import org.junit.jupiter.api.Test;

class UserTextFilterTest {
    @Test
    void onlyTheStatementIsLeftOut() {
        LoggerContext context = new LoggerContext();
        Logger logger = context.getLogger("test");
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.start();
        logger.addAppender(log);
        UserText warning = UserText.around("Read 5 rows for ", "SELECT secret", "; token 1");

        logger.warn("{}", warning);
        context.addTurboFilter(new UserTextFilter());
        logger.warn("{}", warning);
        logger.info("Slow: {} ms, {} rows: {}", 7, 1, UserText.statement("SELECT secret"));
        logger.info("Started in {} ms", 3);

        assertThat(log.list)
                .extracting(event -> event.getLevel() + " " + event.getFormattedMessage())
                .containsExactly(
                        "WARN Read 5 rows for SELECT secret; token 1",
                        "WARN Read 5 rows for <statement omitted: encryption at rest>; token 1",
                        "INFO Slow: 7 ms, 1 rows: <statement omitted: encryption at rest>",
                        "INFO Started in 3 ms");
    }
}
