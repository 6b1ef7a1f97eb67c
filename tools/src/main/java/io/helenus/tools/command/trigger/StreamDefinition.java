package io.helenus.tools.command.trigger;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import io.helenus.cql.CqlParser;
import io.helenus.cql.StatementSplitter;
import io.helenus.cql.ast.SchemaStatement;
import io.helenus.engine.dynamodb.table.ItemStream;
import io.helenus.engine.schema.TableOptions;
import io.helenus.engine.schema.options.ChangeFeedOption;
import io.helenus.engine.schema.options.DynamoOption;
import io.helenus.engine.schema.options.DynamoOption.OptionKey;
import io.helenus.engine.schema.options.Properties;
import io.helenus.tools.lib.cli.CommandFailure;
import io.helenus.tools.lib.client.Retries;
import io.helenus.tools.lib.client.SchemaScript;
import io.helenus.tools.lib.feed.TableName;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A stream of a DynamoDB table, as `DESCRIBE` shows it. A stream is an interval of the table's change feed.
///
/// @param table the name in the DynamoDB API
/// @param keys the attribute names of the partition key and of any sort key
record StreamDefinition(String table, List<String> keys, ItemStream stream) {
    /// The streams that have records, newest first. Any thread.
    record Reader(
            CqlSession session, Retries retries, TriggerEnvironment environment, TableName name) {
        /// @return null for a CQL table
        @Nullable List<StreamDefinition> all() throws InterruptedException {
            String ddl =
                    row(SimpleStatement.newInstance("DESCRIBE TABLE " + name))
                            .getString("create_statement");
            if (!SchemaScript.withoutText(Objects.requireNonNull(ddl)).contains(" dynamodb = ")) {
                return null;
            }
            var create =
                    (SchemaStatement.CreateTable)
                            CqlParser.parse(
                                    StatementSplitter.split(ddl).statements().getFirst().text());
            DynamoOption option =
                    DynamoOption.of(
                            Objects.requireNonNull(
                                    Properties.of(create.properties()).map(DynamoOption.OPTION)));
            List<String> keys =
                    Stream.of(OptionKey.PARTITION_KEY, OptionKey.SORT_KEY)
                            .flatMap(key -> Stream.ofNullable(option.get(key)))
                            .toList();
            TableOptions options = TableOptions.DEFAULT.withChangeFeed(feed()).withDynamodb(option);
            return ItemStream.retained(options, environment.micros()).stream()
                    .filter(stream -> stream.shards() > 0)
                    .map(stream -> new StreamDefinition(option.apiName(name.name()), keys, stream))
                    .toList();
        }

        /// The present state of the stream that a trigger follows.
        StreamDefinition of(Trigger trigger) throws InterruptedException {
            return Objects.requireNonNullElse(all(), List.<StreamDefinition>of()).stream()
                    .filter(each -> each.stream.afterMicros() == trigger.streamAfterMicros())
                    .findFirst()
                    .orElseThrow(() ->
                            new CommandFailure(
                                    "the stream of %s that trigger %s follows was disabled, and its records are gone. %s"
                                            .formatted(
                                                    name,
                                                    trigger.name(),
                                                    TriggerAdmin.RESET_ADVICE)));
        }

        private ChangeFeedOption feed() throws InterruptedException {
            String cql =
                    "SELECT extensions FROM system_schema.tables WHERE keyspace_name = ? AND table_name = ?";
            Map<String, ByteBuffer> extensions =
                    Objects.requireNonNull(
                            row(SimpleStatement.newInstance(cql, name.keyspace(), name.name()))
                                    .getMap(0, String.class, ByteBuffer.class));
            int ttl = (int) number(extensions.get("cdc.ttl"));
            long enabledMicros = number(extensions.get(ChangeFeedOption.ENABLED_AT_EXTENSION));
            return ttl == 0
                    ? ChangeFeedOption.OFF
                    : new ChangeFeedOption(
                            ttl,
                            true,
                            false,
                            new ChangeFeedOption.History(new UUID(0, 0), enabledMicros, 0, 0));
        }

        private static long number(@Nullable ByteBuffer text) {
            return text == null
                    ? 0
                    : Long.parseLong(StandardCharsets.UTF_8.decode(text).toString());
        }

        private Row row(SimpleStatement query) throws InterruptedException {
            Row row =
                    retries.run(_ -> Retries.executeOnce(session, query.setIdempotent(true))).one();
            if (row == null) {
                throw new CommandFailure("table %s does not exist".formatted(name));
            }
            return row;
        }
    }
}
