package io.helenus.tools.command.trigger;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DefaultConsistencyLevel;
import io.helenus.shell.client.ShellVersion;
import io.helenus.tools.lib.cli.CommandFailure;
import io.helenus.tools.lib.cli.TableOption;
import io.helenus.tools.lib.client.Retries;
import io.helenus.tools.lib.feed.FeedClient;
import io.helenus.tools.lib.feed.FeedCursor;
import io.helenus.tools.lib.feed.FeedTable;
import io.helenus.tools.lib.feed.Shard;
import io.helenus.tools.lib.feed.TableName;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;

/// The table whose changes are delivered. Binds a trigger to it, and opens the reader of each shard. Any thread.
final class TableSource {
    private static final int PAGE_ROWS = 2000;
    private static final long END_POLL_MILLIS = 100;

    private final CqlSession session;
    private final Retries retries;
    private final TriggerEnvironment environment;
    private final TableName name;
    private final String region;
    private final FeedTable table;
    private final UUID tableId;
    private final StreamDefinition.Reader streams;
    private final boolean hasItems;

    /// The start of the latest stream; 0 for a CQL table.
    private final long streamAfterMicros;

    /// @param region for the records of a stream
    TableSource(
            CqlSession session,
            Retries retries,
            TriggerEnvironment environment,
            TableOption given,
            String region)
            throws InterruptedException {
        this.session = session;
        this.retries = retries;
        this.region = region;
        this.environment = environment;
        name = new TableName(given.keyspace(), given.name(), given.toString());
        table = client(Shard.WHOLE, PAGE_ROWS).table();
        tableId = table.id();
        streams = new StreamDefinition.Reader(session, retries, environment, name);
        List<StreamDefinition> all = streams.all();
        if (all != null && all.isEmpty()) {
            throw new CommandFailure(
                    "table %s has no stream; enable one with UpdateTable".formatted(name));
        }
        hasItems = all != null;
        streamAfterMicros = all == null ? 0 : all.getFirst().stream().afterMicros();
    }

    /// Finds the trigger that the options name, or creates it.
    Trigger open(StateTables state, TriggerOptions options) throws InterruptedException {
        retries.run(_ -> {
            state.create();
            return true;
        });
        Optional<Trigger> stored = retries.run(_ -> Optional.ofNullable(state.find(options.name)));
        Trigger trigger = stored.isPresent() ? stored.get() : create(state, options);
        if (!trigger.tableId().equals(tableId)) {
            throw new CommandFailure(
                    "trigger %s belongs to another table, or to a dropped one, which was named %s. Choose another --name, or --reset it with that table"
                            .formatted(trigger.name(), trigger.table()));
        }
        if (options.shards != null && options.shards != trigger.shards()) {
            throw new CommandFailure(
                    "--shards is %s, but trigger %s has %s; only a --reset changes that"
                            .formatted(options.shards, trigger.name(), trigger.shards()));
        }
        checkFilters(trigger, options);
        return trigger;
    }

    private Trigger create(StateTables state, TriggerOptions options) throws InterruptedException {
        String position =
                options.since.equals(TriggerOptions.NOW)
                        ? feed(Shard.WHOLE, PAGE_ROWS).present().position()
                        : null;
        Checkpoint start =
                new Checkpoint(position, options.sinceMicros(environment.clock().instant()));
        // Stores nothing if the table has no feed, the role may not read it, the start has expired,
        // or a filter is refused.
        requireRetained(start);
        Trigger wanted = definition(options, start);
        checkFilters(wanted, options);
        return retries.run(_ -> Optional.ofNullable(state.define(wanted)))
                .orElseThrow(
                        () -> new CommandFailure("trigger %s was reset".formatted(options.name)));
    }

    /// A new trigger, which follows the latest stream.
    Trigger definition(TriggerOptions options, Checkpoint start) throws InterruptedException {
        return new Trigger(
                options.name,
                environment.newId(),
                name.toString(),
                tableId,
                streamAfterMicros,
                Objects.requireNonNullElse(options.shards, TriggerOptions.SHARDS_DEFAULT),
                start,
                nowMicros());
    }

    /// @throws CommandFailure if a filter has a condition that no record of the table can meet
    void checkFilters(Trigger trigger, TriggerOptions options) throws InterruptedException {
        RecordShape shape = shape(trigger);
        try {
            options.filters.forEach(filter -> filter.requireSatisfiable(shape));
        } catch (IllegalArgumentException e) {
            throw new CommandFailure(
                    "--filter does not fit table %s: %s".formatted(name, e.getMessage()), e);
        }
    }

    private RecordShape shape(Trigger trigger) throws InterruptedException {
        if (!hasItems) {
            return new RecordShape.OfEnvelope(table.kinds().keySet());
        }
        StreamDefinition definition = streams.of(trigger);
        return new RecordShape.OfStream(definition.stream().viewType(), definition.keys());
    }

    int partitionKeyLength() {
        return table.partitionKey().size();
    }

    /// Throws the server's error if the feed may no longer have every change since a checkpoint.
    void requireRetained(Checkpoint checkpoint) throws InterruptedException {
        var _ =
                FeedCursor.since(feed(Shard.WHOLE, 1), checkpoint.since(), false)
                        .next(_ -> {}, Long.MAX_VALUE);
    }

    /// The times of the truncations and loads that a shard has between two times, inclusive. Fails as [#requireRetained] does.
    List<Long> barriers(Shard shard, long fromMicros, long untilMicros)
            throws InterruptedException {
        FeedCursor cursor =
                FeedCursor.since(
                        feed(shard, PAGE_ROWS), new Checkpoint(null, fromMicros).since(), false);
        List<Long> times = new ArrayList<>();
        FeedCursor.Sink sink =
                event -> {
                    if ((event.isTruncation() || event.isLoad())
                            && event.micros() >= fromMicros
                            && event.micros() <= untilMicros) {
                        times.add(event.micros());
                    }
                };
        while (true) {
            switch (cursor.next(sink, untilMicros + 1)) {
                case MORE_PAGES -> {}
                case CAUGHT_UP -> Thread.sleep(END_POLL_MILLIS);
                case FINISHED -> {
                    return times;
                }
            }
        }
    }

    long nowMicros() throws InterruptedException {
        return client(Shard.WHOLE, PAGE_ROWS).nowMicros();
    }

    private FeedClient feed(Shard shard, int pageRows) throws InterruptedException {
        FeedClient client = client(shard, pageRows);
        if (!client.table().id().equals(tableId)) {
            throw new CommandFailure(
                    "table %s was dropped and created again. %s"
                            .formatted(name, TriggerAdmin.RESET_ADVICE));
        }
        return client;
    }

    private FeedClient client(Shard shard, int pageRows) throws InterruptedException {
        return new FeedClient(
                session, retries, name, shard, DefaultConsistencyLevel.QUORUM, pageRows);
    }

    ShardReader reader(Trigger trigger, int shard, Checkpoint start) throws InterruptedException {
        FeedClient feed = feed(new Shard(shard, trigger.shards()), PAGE_ROWS);
        RecordFormat format =
                hasItems
                        ? new StreamRecords(streams, trigger, region)
                        : new EnvelopeRecords(ShellVersion.get(), feed.clusterName(), name);
        return new ShardReader(feed, format, start);
    }

    /// @param micros all changes before this time are done
    /// @throws CommandFailure if the trigger follows a stream that has ended before
    void requireContinues(Trigger trigger, long micros) throws InterruptedException {
        if (hasItems && micros > streams.of(trigger).stream().endMicros()) {
            throw new CommandFailure(
                    "the stream of %s was disabled, and all its records are done. %s"
                            .formatted(name, TriggerAdmin.RESET_ADVICE));
        }
    }
}
