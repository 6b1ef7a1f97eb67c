package io.helenus.tools.command.trigger;

import com.datastax.oss.driver.api.core.DriverException;
import io.helenus.tools.command.trigger.Redrive.Result;
import io.helenus.tools.command.trigger.ShardReader.Barrier;
import io.helenus.tools.command.trigger.ShardReader.Change;
import io.helenus.tools.command.trigger.ShardReader.Entry;
import io.helenus.tools.command.trigger.StateTables.DeadLetter;
import io.helenus.tools.command.trigger.StateTables.ShardRow;
import io.helenus.tools.lib.cli.CommandFailure;
import io.helenus.tools.lib.client.Retries;
import io.helenus.tools.lib.feed.FeedCursor;
import io.helenus.tools.lib.feed.Shard;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Sends the changes of some items from the feed again, from each item's first dead letter on, so that the handler ends with the
/// newest state. The package describes how it runs beside instances. One thread, and one run.
final class ItemReplay {
    /// In which an item may still change, before the replay gives up on it.
    private static final int ROUNDS_MAX = 10;

    /// @param stored without its JSON
    /// @param key null for a truncation or a load, which release 2.0 could store
    private record Letter(DeadLetter stored, @Nullable List<String> key) {
        long micros() {
            return stored.record().micros();
        }
    }

    /// A DynamoDB item or a CQL partition.
    private static final class Item {
        /// Oldest first.
        final List<Letter> letters = new ArrayList<>();

        /// The letters that the feed has had.
        final Set<Letter> found = new LinkedHashSet<>();

        boolean hasFailed;
        boolean isSettled;
    }

    private final TableSource source;
    private final StateTables state;
    private final Retries retries;
    private final Trigger trigger;
    private final TriggerOptions options;
    private final List<Letter> letters = new ArrayList<>();
    private final Map<List<String>, Item> items = new LinkedHashMap<>();

    /// @param trigger need not be stored
    ItemReplay(
            TableSource source,
            StateTables state,
            Retries retries,
            Trigger trigger,
            TriggerOptions options) {
        this.source = source;
        this.state = state;
        this.retries = retries;
        this.trigger = trigger;
        this.options = options;
    }

    /// @param letter not older than the previous one
    /// @return the number of letters so far
    int add(DeadLetter letter) {
        letters.add(new Letter(letter.withoutJson(), key(letter.record())));
        return letters.size();
    }

    private @Nullable List<String> key(EventRecord record) {
        return RecordJson.orderingKey(RecordJson.of(record.json()), source.partitionKeyLength());
    }

    void run(Redrive redrive) throws InterruptedException {
        long fromMicros = replayableFrom();
        for (Letter letter : letters) {
            if (letter.key == null || letter.micros() < fromMicros) {
                redrive.settle(letter.stored, Result.UNORDERED);
            } else {
                items.computeIfAbsent(letter.key, _ -> new Item()).letters.add(letter);
            }
        }
        for (int shard = 1;
                shard <= trigger.shards()
                        && !items.values().stream().allMatch(item -> item.isSettled);
                shard++) {
            replay(shard, fromMicros, redrive);
        }
        for (Item item : items.values()) {
            settle(item, redrive); // those of an earlier stream, which no shard has had
        }
    }

    /// The time from which the feed has every change of the table: within the retention, and after the last truncation or load.
    private long replayableFrom() throws InterruptedException {
        long nowMicros = source.nowMicros();
        for (Letter letter : letters) {
            try {
                List<Long> barriers = source.barriers(Shard.WHOLE, letter.micros(), nowMicros);
                return barriers.isEmpty() ? letter.micros() : barriers.getLast() + 1;
            } catch (DriverException e) {
                if (!FeedCursor.isPositionLost(e)) {
                    throw e;
                }
            }
        }
        return Long.MAX_VALUE;
    }

    private void replay(int shard, long fromMicros, Redrive redrive) throws InterruptedException {
        ShardReader reader = source.reader(trigger, shard, new Checkpoint(null, fromMicros));
        Set<Item> unsettled = new LinkedHashSet<>();
        for (int round = 0; round < ROUNDS_MAX; round++) {
            long untilMicros = source.nowMicros();
            Set<Item> sent = sendUntil(reader, untilMicros, redrive);
            unsettled.addAll(sent);
            ShardRow row = retries.run(_ -> state.shards(trigger)).get(shard - 1);
            boolean mayBeOvertaken = row.owner() != null || row.checkpoint().micros() > untilMicros;
            for (Item item : unsettled) {
                if (!mayBeOvertaken || !sent.contains(item)) {
                    settle(item, redrive);
                }
            }
            unsettled.removeIf(item -> item.isSettled);
            if (unsettled.isEmpty()) {
                return;
            }
        }
        for (Item item : unsettled) {
            redrive.log(
                    "the item of record %s keeps changing while an instance delivers it; stop the instances, and redrive again"
                            .formatted(item.letters.getFirst().stored.record().id()));
            item.hasFailed = true;
            settle(item, redrive);
        }
    }

    /// @return the items of which a record was sent
    private Set<Item> sendUntil(ShardReader reader, long untilMicros, Redrive redrive)
            throws InterruptedException {
        Set<Item> sent = new LinkedHashSet<>();
        while (reader.checkpoint().micros() <= untilMicros) {
            if (reader.isCaughtUp()) {
                Thread.sleep(options.pollMillis);
            }
            for (Entry entry : reader.nextPage()) {
                switch (entry) {
                    case Barrier barrier ->
                            throw new CommandFailure(
                                    "table %s had a %s event during the redrive, so the handler may have an older state of the items that were sent"
                                            .formatted(options.table, barrier.operation()));
                    case Change change -> send(change.record(), sent, redrive);
                }
            }
        }
        return sent;
    }

    /// A failure does not end the item's replay, because the handler has had its later changes before.
    private void send(EventRecord record, Set<Item> sent, Redrive redrive) {
        Item item = items.get(key(record));
        if (item == null || item.isSettled) {
            return;
        }
        List<Letter> same =
                item.letters.stream().filter(letter -> letter.micros() == record.micros()).toList();
        item.found.addAll(same);
        if (!same.isEmpty()
                || (!item.found.isEmpty()
                        && FilterPattern.admits(options.filters, record.json()))) {
            item.hasFailed |= !redrive.send(record);
            sent.add(item);
        }
    }

    /// After a failure all letters of the item remain, so that the next redrive starts before the record that has failed.
    private static void settle(Item item, Redrive redrive) throws InterruptedException {
        if (!item.isSettled) {
            item.isSettled = true;
            Result result = item.hasFailed ? Result.FAILED : Result.DELIVERED;
            for (Letter letter : item.letters) {
                redrive.settle(
                        letter.stored, item.found.contains(letter) ? result : Result.UNORDERED);
            }
        }
    }
}
