package io.helenus.tools.command.trigger;

import io.helenus.shell.format.ControlCharacters;
import io.helenus.tools.command.trigger.StateTables.ShardRow;
import io.helenus.tools.lib.cli.CommandFailure;
import io.helenus.tools.lib.client.Retries;
import io.helenus.tools.lib.output.TextTable;
import java.io.PrintWriter;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/// The actions on a trigger's stored state. They need no running instance, nor the table.
record TriggerAdmin(
        StateTables state,
        Retries retries,
        Trigger trigger,
        TriggerEnvironment environment,
        PrintWriter out) {
    static final String RESET_ADVICE =
            "To start a trigger again, run its command with --reset and then without. Changes may be missing.";

    private static final Duration OBSERVE_INTERVAL = Duration.ofSeconds(1);

    void status() throws InterruptedException {
        List<ShardRow> rows = shards();
        TextTable table = new TextTable("  ").row("shard", "checkpoint", "lag", "instance");
        for (ShardRow row : rows) {
            long micros = trigger.reachedMicros(row.checkpoint());
            table.row(
                    Integer.toString(row.number()),
                    Instant.ofEpochMilli(micros / 1000).toString(),
                    lag(micros),
                    ControlCharacters.escape(Objects.requireNonNullElse(row.owner(), "none")));
        }
        out.println(
                "Trigger %s on %s: lag %s, dead letters: %s"
                        .formatted(
                                trigger.name(),
                                ControlCharacters.escape(trigger.table()),
                                lag(trigger.reachedMicros(rows)),
                                retries.run(_ -> state.countDeadLetters(trigger.name()))));
        table.print(out);
        out.flush();
    }

    private String lag(long micros) {
        return String.format(
                Locale.ROOT, "%.1f s", TriggerMetrics.lagSeconds(micros, environment.micros()));
    }

    /// Serves the lag without delivering, until the trigger is reset.
    void observe(InetSocketAddress address) throws InterruptedException {
        try (TriggerMetrics metrics = new TriggerMetrics(trigger, shards(), environment, address)) {
            while (retries.run(_ -> trigger.equals(state.find(trigger.name())))) {
                metrics.observe(shards(), 0);
                Thread.sleep(OBSERVE_INTERVAL);
            }
        }
        throw new CommandFailure("trigger %s was reset".formatted(trigger.name()));
    }

    private List<ShardRow> shards() throws InterruptedException {
        return retries.run(_ -> state.shards(trigger));
    }

    void reset() throws InterruptedException {
        retries.run(_ -> {
            state.delete(trigger);
            return true;
        });
        out.println(
                "Deleted the checkpoints of trigger %s. Its dead letters remain."
                        .formatted(trigger.name()));
    }
}
