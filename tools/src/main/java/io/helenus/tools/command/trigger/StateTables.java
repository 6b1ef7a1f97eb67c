package io.helenus.tools.command.trigger;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DefaultConsistencyLevel;
import com.datastax.oss.driver.api.core.cql.AsyncResultSet;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.servererrors.InvalidQueryException;
import io.helenus.cql.CqlWords;
import io.helenus.tools.lib.cli.CommandFailure;
import io.helenus.tools.lib.client.Retries;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The tables in which triggers keep their state. Every statement is idempotent, and none is retried here. Any thread.
final class StateTables {
    private static final Map<String, String> TABLES =
            Map.of(
                    "trigger_definitions",
                    "trigger_name text PRIMARY KEY, id uuid, table_name text, table_id uuid, stream_after_micros bigint,"
                            + " shards int, position text, micros bigint, created_micros bigint",
                    "trigger_shards",
                    "id uuid, shard int, owner text, position text, micros bigint, PRIMARY KEY ((id, shard))",
                    "trigger_instances",
                    "id uuid, instance text, PRIMARY KEY (id, instance)",
                    "trigger_dead_letters",
                    "trigger_name text, change_micros bigint, id text, table_name text, table_id uuid,"
                            + " record text, error text, failed_at timestamp,"
                            + " PRIMARY KEY (trigger_name, change_micros, id)");

    private static final int DEAD_LETTER_PAGE = 20;

    /// Well below the default limits of a frame and a mutation.
    private static final int DEAD_LETTER_BYTES_MAX = 2_000_000;

    /// @param owner null if no instance holds the lease
    record ShardRow(int number, @Nullable String owner, Checkpoint checkpoint) {}

    /// @param key distinguishes the records of one microsecond, in the order of their shard
    record DeadLetter(String key, String table, @Nullable UUID tableId, EventRecord record) {
        DeadLetter withoutJson() {
            return new DeadLetter(
                    key,
                    table,
                    tableId,
                    new EventRecord(record.id(), record.micros(), new byte[0]));
        }
    }

    private final CqlSession session;
    private final String keyspace;

    StateTables(CqlSession session, String keyspace) {
        this.session = session;
        this.keyspace = keyspace;
    }

    /// Creates only the tables that are missing, so that a role without `CREATE` can use existing ones.
    void create() throws InterruptedException {
        if (run(
                                "SELECT keyspace_name FROM system_schema.keyspaces WHERE keyspace_name = ?",
                                keyspace)
                        .one()
                == null) {
            throw new CommandFailure(
                    "keyspace %1$s, for checkpoints and dead letters, does not exist. Run CREATE KEYSPACE %1$s, or name another with --state-keyspace"
                            .formatted(CqlWords.identifier(keyspace)));
        }
        for (Map.Entry<String, String> table : TABLES.entrySet()) {
            if (!exists(table.getKey())) {
                var _ =
                        run(
                                "CREATE TABLE IF NOT EXISTS @.%s (%s)"
                                        .formatted(table.getKey(), table.getValue()));
            }
        }
    }

    private boolean exists(String table) throws InterruptedException {
        return tableId(keyspace, table) != null;
    }

    /// @return null if the table does not exist
    @Nullable UUID tableId(String inKeyspace, String table) throws InterruptedException {
        String cql =
                "SELECT id FROM system_schema.tables WHERE keyspace_name = ? AND table_name = ?";
        Row row = run(cql, inKeyspace, table).one();
        return row == null ? null : row.getUuid(0);
    }

    /// Stores the definition unless the name has one.
    ///
    /// @return the stored one; null if a reset has come in between
    @Nullable Trigger define(Trigger trigger) throws InterruptedException {
        var _ =
                run(
                        "INSERT INTO @.trigger_definitions (trigger_name, id, table_name, table_id, stream_after_micros, shards,"
                                + " position, micros, created_micros) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?) IF NOT EXISTS",
                        trigger.name(),
                        trigger.id(),
                        trigger.table(),
                        trigger.tableId(),
                        trigger.streamAfterMicros(),
                        trigger.shards(),
                        trigger.start().position(),
                        trigger.start().micros(),
                        trigger.createdMicros());
        return find(trigger.name());
    }

    @Nullable Trigger find(String name) throws InterruptedException {
        Row row =
                exists("trigger_definitions")
                        ? run("SELECT * FROM @.trigger_definitions WHERE trigger_name = ?", name)
                                .one()
                        : null;
        return row == null
                ? null
                : new Trigger(
                        name,
                        Objects.requireNonNull(row.getUuid("id")),
                        Objects.requireNonNull(row.getString("table_name")),
                        Objects.requireNonNull(row.getUuid("table_id")),
                        row.getLong("stream_after_micros"),
                        row.getInt("shards"),
                        checkpoint(row),
                        row.getLong("created_micros"));
    }

    /// Keeps the dead letters. The definition goes first, because shards without rows would start over under it.
    void delete(Trigger trigger) throws InterruptedException {
        var _ =
                run(
                        "DELETE FROM @.trigger_definitions WHERE trigger_name = ? IF id = ?",
                        trigger.name(),
                        trigger.id());
        for (int shard = 1; shard <= trigger.shards(); shard++) {
            var _ =
                    run(
                            "DELETE FROM @.trigger_shards WHERE id = ? AND shard = ? IF EXISTS",
                            trigger.id(),
                            shard);
        }
    }

    /// Announces an instance for some seconds.
    ///
    /// @return the live instances, sorted
    List<String> join(Trigger trigger, String instance, int seconds) throws InterruptedException {
        var _ =
                run(
                        "INSERT INTO @.trigger_instances (id, instance) VALUES (?, ?) USING TTL ?",
                        trigger.id(),
                        instance,
                        seconds);
        return all("SELECT instance FROM @.trigger_instances WHERE id = ?", trigger.id()).stream()
                .map(row -> Objects.requireNonNull(row.getString(0)))
                .toList();
    }

    void leave(Trigger trigger, String instance) throws InterruptedException {
        var _ =
                run(
                        "DELETE FROM @.trigger_instances WHERE id = ? AND instance = ?",
                        trigger.id(),
                        instance);
    }

    /// All shards, in their order.
    List<ShardRow> shards(Trigger trigger) throws InterruptedException {
        List<Integer> numbers = IntStream.rangeClosed(1, trigger.shards()).boxed().toList();
        List<ShardRow> shards = new ArrayList<>();
        numbers.forEach(number -> shards.add(new ShardRow(number, null, trigger.start())));
        for (Row row :
                all(
                        "SELECT * FROM @.trigger_shards WHERE id = ? AND shard IN ?",
                        trigger.id(),
                        numbers)) {
            int number = row.getInt("shard");
            Checkpoint checkpoint = row.isNull("micros") ? trigger.start() : checkpoint(row);
            shards.set(number - 1, new ShardRow(number, row.getString("owner"), checkpoint));
        }
        return Collections.unmodifiableList(shards);
    }

    private static Checkpoint checkpoint(Row row) {
        return new Checkpoint(row.getString("position"), row.getLong("micros"));
    }

    /// Stores the trigger's start for a shard that has no checkpoint, so that [#lease] can compare with it.
    void initialize(Trigger trigger, int shard) throws InterruptedException {
        var _ =
                run(
                        "UPDATE @.trigger_shards SET position = ?, micros = ? WHERE id = ? AND shard = ? IF micros = null",
                        trigger.start().position(),
                        trigger.start().micros(),
                        trigger.id(),
                        shard);
    }

    /// Sets a shard's owner for some seconds, if it is as expected. A request that arrives late cannot move the checkpoint back, which
    /// could repeat a truncation after later changes of other shards.
    ///
    /// @param owner null releases the shard
    /// @param checkpoint null keeps the stored one
    CompletionStage<AsyncResultSet> lease(
            Trigger trigger,
            int shard,
            @Nullable String expected,
            @Nullable String owner,
            int seconds,
            @Nullable Checkpoint checkpoint) {
        String own =
                "UPDATE @.trigger_shards USING TTL ? SET owner = ? WHERE id = ? AND shard = ? IF owner = ?";
        if (checkpoint == null) {
            return start(own, seconds, owner, trigger.id(), shard, expected);
        }
        return start(
                "BEGIN BATCH %s; UPDATE @.trigger_shards SET position = ?, micros = ? WHERE id = ? AND shard = ? IF micros <= ?; APPLY BATCH"
                        .formatted(own),
                seconds,
                owner,
                trigger.id(),
                shard,
                expected,
                checkpoint.position(),
                checkpoint.micros(),
                trigger.id(),
                shard,
                checkpoint.micros());
    }

    /// Stores only the key of a large record. A redrive takes the record from the feed.
    void addDeadLetter(Trigger trigger, int shard, EventRecord record, String error)
            throws InterruptedException {
        if (record.json().length <= DEAD_LETTER_BYTES_MAX) {
            try {
                addDeadLetter(
                        trigger,
                        shard,
                        record,
                        new String(record.json(), StandardCharsets.UTF_8),
                        error);
                return;
            } catch (InvalidQueryException _) {
                // The cluster has a lower limit. Any other cause fails the next statement, too.
            }
        }
        addDeadLetter(trigger, shard, record, RecordJson.summary(record.json()), error);
    }

    /// Sequence numbers of different shards can be equal, so the key also has the shard.
    private void addDeadLetter(
            Trigger trigger, int shard, EventRecord record, String json, String error)
            throws InterruptedException {
        var _ =
                run(
                        "INSERT INTO @.trigger_dead_letters (trigger_name, change_micros, id, table_name, table_id, record, error, failed_at)"
                                + " VALUES (?, ?, ?, ?, ?, ?, ?, toTimestamp(now()))",
                        trigger.name(),
                        record.micros(),
                        record.id() + "/" + shard,
                        trigger.table(),
                        trigger.tableId(),
                        json,
                        error);
    }

    boolean hasDeadLetters(String name) throws InterruptedException {
        return exists("trigger_dead_letters") && !deadLetters(name, null).isEmpty();
    }

    /// The next dead letters in the order of their changes; none at the end.
    List<DeadLetter> deadLetters(String name, @Nullable DeadLetter after)
            throws InterruptedException {
        String cql =
                "SELECT change_micros, id, record, table_name, table_id FROM @.trigger_dead_letters WHERE trigger_name = ?"
                        + " AND (change_micros, id) > (?, ?) LIMIT "
                        + DEAD_LETTER_PAGE;
        List<DeadLetter> letters = new ArrayList<>();
        for (Row row :
                all(
                        cql,
                        name,
                        after == null ? 0L : after.record().micros(),
                        after == null ? "" : after.key())) {
            String key = Objects.requireNonNull(row.getString(1));
            byte[] json =
                    Objects.requireNonNullElse(row.getString(2), "null")
                            .getBytes(StandardCharsets.UTF_8);
            letters.add(
                    new DeadLetter(
                            key,
                            Objects.requireNonNullElse(row.getString(3), ""),
                            row.getUuid(4),
                            new EventRecord(key.replaceFirst("/.*", ""), row.getLong(0), json)));
        }
        return letters;
    }

    void deleteDeadLetter(String name, DeadLetter letter) throws InterruptedException {
        String cql =
                "DELETE FROM @.trigger_dead_letters WHERE trigger_name = ? AND change_micros = ? AND id = ?";
        var _ = run(cql, name, letter.record().micros(), letter.key());
    }

    long countDeadLetters(String name) throws InterruptedException {
        return all("SELECT count(*) FROM @.trigger_dead_letters WHERE trigger_name = ?", name)
                .getFirst()
                .getLong(0);
    }

    private List<Row> all(String cql, Object... values) throws InterruptedException {
        List<Row> rows = new ArrayList<>();
        for (AsyncResultSet page = run(cql, values); ; page = Retries.await(page.fetchNextPage())) {
            page.currentPage().forEach(rows::add);
            if (!page.hasMorePages()) {
                return rows;
            }
        }
    }

    private AsyncResultSet run(String cql, @Nullable Object... values) throws InterruptedException {
        return Retries.await(start(cql, values));
    }

    /// @param cql with `@` for the keyspace
    private CompletionStage<AsyncResultSet> start(String cql, @Nullable Object... values) {
        return session.executeAsync(
                SimpleStatement.newInstance(cql.replace("@", CqlWords.identifier(keyspace)), values)
                        .setConsistencyLevel(DefaultConsistencyLevel.QUORUM)
                        .setIdempotent(true));
    }
}
