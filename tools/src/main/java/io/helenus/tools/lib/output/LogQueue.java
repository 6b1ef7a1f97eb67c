package io.helenus.tools.lib.output;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import ch.qos.logback.core.status.ErrorStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/// Writes log events on a thread of its own, so that no other thread waits for the log's disk or for standard error. An
/// event that finds the queue full is dropped and counted. Like [EscapingLayout] it is installed by code, to cover any
/// `logback.xml`. Any thread.
public final class LogQueue {
    private static final long WEIGHT_MAX = 8 << 20;

    /// Roughly the bytes of an event with its stack, besides its message.
    private static final long EVENT_WEIGHT = 2 << 10;

    private static final long FLUSH_SECONDS = 5;

    private final BlockingQueue<Runnable> tasks = new LinkedBlockingQueue<>();
    private final AtomicLong weight = new AtomicLong();
    private final AtomicLong dropped = new AtomicLong();
    private final Logger logger;
    private final List<Appender<ILoggingEvent>> rootAppenders;
    private long reported; // of the writing thread

    private LogQueue(LoggerContext context) {
        logger = context.getLogger(LogQueue.class);
        rootAppenders = appendersOf(context.getLogger(Logger.ROOT_LOGGER_NAME));
    }

    /// Puts one queue in front of all appenders of a configured context, before other threads log to it.
    public static LogQueue install(LoggerContext context) {
        LogQueue queue = new LogQueue(context);
        for (Logger logger : context.getLoggerList()) {
            List<Appender<ILoggingEvent>> appenders = appendersOf(logger);
            if (!appenders.isEmpty()) {
                appenders.forEach(logger::detachAppender);
                Appender<ILoggingEvent> queueing = queue.new Queueing(appenders);
                queueing.setContext(context);
                queueing.start();
                logger.addAppender(queueing);
            }
        }
        Thread.ofPlatform().name("helenus-log").daemon().start(queue::run);
        return queue;
    }

    private static List<Appender<ILoggingEvent>> appendersOf(Logger logger) {
        List<Appender<ILoggingEvent>> appenders = new ArrayList<>();
        logger.iteratorForAppenders().forEachRemaining(appenders::add);
        return appenders;
    }

    public long dropped() {
        return dropped.get();
    }

    /// Waits until the events that are queued now are written, but not longer than 5 s: the disk may hang.
    public void flush() {
        CountDownLatch written = new CountDownLatch(1);
        tasks.add(written::countDown);
        try {
            boolean _ = written.await(FLUSH_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void run() {
        while (true) {
            try {
                tasks.take().run();
                reportDropped();
            } catch (InterruptedException _) {
                return;
            } catch (RuntimeException | Error e) { // the log must outlive a faulty appender
                logger.getLoggerContext()
                        .getStatusManager()
                        .add(new ErrorStatus("An appender failed", this, e));
            }
        }
    }

    /// Not before the queue has drained by half, or each written event would bring a report.
    private void reportDropped() {
        long total = dropped.get();
        if (total > reported && weight.get() < WEIGHT_MAX / 2) {
            String text =
                    "Dropped %s log messages, because the log could not be written fast enough"
                            .formatted(total - reported);
            reported = total;
            LoggingEvent event =
                    new LoggingEvent(Logger.FQCN, logger, Level.WARN, text, null, null);
            rootAppenders.forEach(appender -> appender.doAppend(event));
        }
    }

    /// Stands in for the appenders of one logger.
    private final class Queueing extends UnsynchronizedAppenderBase<ILoggingEvent> {
        private final List<Appender<ILoggingEvent>> appenders;

        Queueing(List<Appender<ILoggingEvent>> appenders) {
            this.appenders = appenders;
        }

        @Override
        protected void append(ILoggingEvent event) {
            if (weight.get() >= WEIGHT_MAX) {
                dropped.incrementAndGet();
                return;
            }
            event.prepareForDeferredProcessing();
            var _ = event.getCallerData(); // for patterns with %line and the like
            long eventWeight = EVENT_WEIGHT + String.valueOf(event.getFormattedMessage()).length();
            weight.addAndGet(eventWeight);
            tasks.add(() -> {
                weight.addAndGet(-eventWeight);
                appenders.forEach(appender -> appender.doAppend(event));
            });
        }

        @Override
        public void stop() {
            super.stop();
            flush();
            appenders.forEach(Appender::stop);
        }
    }
}
