package io.helenus.tools.command.trigger;

import io.helenus.tools.command.trigger.StateTables.DeadLetter;
import io.helenus.tools.lib.cli.CommandFailure;
import io.helenus.tools.lib.client.Retries;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Sends a trigger's dead letters again, and deletes those that succeed. They outlast a reset, so this needs no stored definition,
/// and some may be of another table. One thread.
final class Redrive {
    /// Of one [ItemReplay], which holds their keys in memory and reads the feed once.
    private static final int LETTERS_MAX = 10_000;

    /// How the attempt at a dead letter has ended.
    enum Result {
        DELIVERED,
        FAILED,
        /// Not sent, because the later changes of its item cannot follow it.
        UNORDERED
    }

    /// Opens the table's feed, which only an ordered redrive needs.
    interface ReplayFactory {
        ItemReplay open() throws InterruptedException;
    }

    private final StateTables state;
    private final Retries retries;
    private final TriggerOptions options;
    private final NamedTable table;
    private final Endpoint endpoint;
    private int delivered;
    private int failed;
    private int unordered;
    private int foreign;

    Redrive(
            StateTables state,
            Retries retries,
            TriggerOptions options,
            NamedTable table,
            Endpoint endpoint) {
        this.state = state;
        this.retries = retries;
        this.options = options;
        this.table = table;
        this.endpoint = endpoint;
    }

    /// @throws CommandFailure if a dead letter of the table remains
    void run(ReplayFactory replays, PrintWriter out) throws InterruptedException {
        ItemReplay replay = null;
        for (List<DeadLetter> page = deadLetters(null);
                !page.isEmpty();
                page = deadLetters(page.getLast())) {
            for (DeadLetter letter : page) {
                if (!table.matches(letter.table(), letter.tableId())) {
                    foreign++;
                } else if (options.ignoreOrder) {
                    settle(letter, sendAlone(letter));
                } else if (table.id() == null || !table.id().equals(letter.tableId())) {
                    unordered++; // of a dropped table
                } else {
                    replay = replay == null ? replays.open() : replay;
                    if (replay.add(letter) == LETTERS_MAX) {
                        replay.run(this);
                        replay = null;
                    }
                }
            }
        }
        if (replay != null) {
            replay.run(this);
        }
        report(out);
    }

    private void report(PrintWriter out) {
        out.println("Dead letters delivered: " + delivered);
        if (foreign > 0) {
            out.println(
                    "Dead letters of other tables than %s, not sent: %s"
                            .formatted(table.name(), foreign));
        }
        out.flush();
        List<String> problems = new ArrayList<>();
        if (failed > 0) {
            problems.add(
                    "dead letters that failed again and remain: %s. The handler may have an older state of their items until a redrive succeeds"
                            .formatted(failed));
        }
        if (unordered > 0) {
            problems.add(
                    ("dead letters that were not sent and remain: %s. The feed no longer has all later changes of their items, so they"
                                    + " could leave the handler with an older state. To send them anyway, add --ignore-order")
                            .formatted(unordered));
        }
        if (!problems.isEmpty()) {
            throw new CommandFailure(String.join("; ", problems));
        }
    }

    private Result sendAlone(DeadLetter letter) {
        if (RecordJson.isSummary(RecordJson.of(letter.record().json()))) {
            log(
                    "record %s was too large to be stored; read its row from the table"
                            .formatted(letter.record().id()));
            return Result.FAILED;
        }
        return send(letter.record()) ? Result.DELIVERED : Result.FAILED;
    }

    /// Makes one attempt.
    ///
    /// @return whether the record was delivered
    boolean send(EventRecord record) {
        Outcome outcome = endpoint.post(List.of(record));
        return switch (outcome.kind()) {
            case SUCCESS -> true;
            case UNAVAILABLE ->
                    throw new CommandFailure(
                            "%s is unavailable: %s. The handler may have an older state of some items until a redrive succeeds"
                                    .formatted(endpoint, outcome.reason()));
            case RECORD_FAILED, BATCH_FAILED -> {
                log("record %s failed again: %s".formatted(record.id(), outcome.reason()));
                yield false;
            }
        };
    }

    void settle(DeadLetter letter, Result result) throws InterruptedException {
        switch (result) {
            case DELIVERED -> {
                retries.run(_ -> {
                    state.deleteDeadLetter(options.name, letter);
                    return true;
                });
                delivered++;
            }
            case FAILED -> failed++;
            case UNORDERED -> unordered++;
        }
    }

    void log(String message) {
        retries.log().accept(message);
    }

    private List<DeadLetter> deadLetters(@Nullable DeadLetter after) throws InterruptedException {
        return retries.run(_ -> state.deadLetters(options.name, after));
    }
}
