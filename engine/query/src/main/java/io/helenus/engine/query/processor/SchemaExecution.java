package io.helenus.engine.query.processor;

import io.helenus.cql.ast.Describe;
import io.helenus.cql.ast.SchemaStatement;
import io.helenus.engine.cluster.auth.Authorizer;
import io.helenus.engine.cluster.clock.WriteClock;
import io.helenus.engine.error.Callbacks;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.query.Request;
import io.helenus.engine.query.RequestHandler.Completion;
import io.helenus.engine.query.RequestHandler.Outcome;
import io.helenus.engine.query.SchemaAuthority;
import io.helenus.engine.query.access.RoleStatements;
import io.helenus.engine.query.access.SchemaPermissions;
import io.helenus.engine.query.access.UnenforcedRules;
import io.helenus.engine.query.guardrails.GuardedFeature;
import io.helenus.engine.query.restore.RestoreStatement;
import io.helenus.engine.query.restore.TableRestorer;
import io.helenus.engine.query.result.ResultKind;
import io.helenus.engine.query.result.ResultMetadata;
import io.helenus.engine.query.statement.Statement;
import io.helenus.engine.replication.ChangeEvents;
import io.helenus.engine.replication.CoordinatorComponents;
import io.helenus.engine.schema.Schema;
import io.helenus.engine.schema.SchemaChange;
import io.helenus.engine.schema.describe.DescribeResult;
import io.helenus.engine.util.clock.WallClock;
import io.helenus.engine.util.metrics.LogText;
import io.helenus.engine.util.metrics.UserText;
import io.helenus.engine.util.statements.StatementText;
import io.helenus.sstable.model.ByteWriter;
import java.lang.ref.SoftReference;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Executes DDL, `TRUNCATE`, `RESTORE TABLE`, `USE` and `DESCRIBE`. Any thread.
final class SchemaExecution {
    /// Logging levels are set, and logs are searched, by the name of the query processor.
    private static final Logger LOG = LoggerFactory.getLogger(QueryProcessor.class);

    private static final int LOGGED_CHARS_MAX = 300;
    private static final long MICROS_PER_MILLI = 1_000;

    private final SchemaAuthority schemas;
    private final Authorizer authorizer;
    private final TableRestorer restorer;
    private final CoordinatorComponents replication;
    private final Preparation preparation;
    private final DescribeResult.Cluster cluster;
    private final WriteClock clock;
    private final WallClock wallMicros;

    private record Description(UUID schemaVersion, Describe statement, @Nullable String keyspace) {}

    private record Described(Description description, DescribeResult result) {}

    /// The latest DESCRIBE result with several pages, so that the schema is not formatted again for each.
    private volatile SoftReference<@Nullable Described> lastPaged = new SoftReference<>(null);

    SchemaExecution(
            SchemaAuthority schemas,
            Authorizer authorizer,
            TableRestorer restorer,
            CoordinatorComponents replication,
            Preparation preparation,
            DescribeResult.Cluster cluster) {
        this.schemas = schemas;
        this.authorizer = authorizer;
        this.restorer = restorer;
        this.replication = replication;
        this.preparation = preparation;
        this.cluster = cluster;
        clock = replication.writeClock;
        wallMicros = replication.coordinator.environment().wallMicros();
    }

    static Outcome use(String keyspace, Schema schema, ByteWriter body) {
        if (schema.keyspace(keyspace) == null) {
            throw CqlException.invalid("Keyspace '%s' does not exist".formatted(keyspace));
        }
        body.writeInt(ResultKind.SET_KEYSPACE);
        ResultMetadata.writeString(body, keyspace);
        return Outcome.DONE;
    }

    Outcome describe(Describe describe, Schema schema, Request request, ByteWriter body) {
        Description asked =
                new Description(schema.version(), describe, request.effectiveKeyspace());
        Described last = lastPaged.get();
        DescribeResult answer;
        if (request.pagingState != null && last != null && last.description().equals(asked)) {
            answer = last.result();
        } else {
            answer = DescribeResult.of(describe, schema, asked.keyspace(), cluster);
            if (request.pageSize > 0 && answer.rows().size() > request.pageSize) {
                lastPaged = new SoftReference<>(new Described(asked, answer));
            }
        }
        DescribedPage.write(answer, schema, request, body);
        return Outcome.DONE;
    }

    Outcome define(
            Statement.Definition definition, String text, Request request, Completion later) {
        new UnenforcedRules(authorizer.options(), request)
                .check(definition.statement())
                .forEach(request::warn);
        respond(
                schemas.apply(
                        timed(definition.statement()),
                        definition.keyspace(),
                        request.guardrails,
                        SchemaPermissions.author(
                                definition.statement(),
                                definition.keyspace(),
                                request.client,
                                authorizer)),
                text,
                request,
                later);
        return Outcome.LATER;
    }

    Outcome restore(RestoreStatement statement, String text, Request request, Completion later) {
        TableRestorer.Client client =
                TableRestorer.Client.of(request.client, authorizer, request.guardrails);
        respond(restorer.start(statement, client), text, request, later);
        return Outcome.LATER;
    }

    /// Sends the result of a schema change.
    private void respond(
            CompletionStage<SchemaAuthority.Applied> change,
            String text,
            Request request,
            Completion later) {
        String client = request.client.remoteAddress();
        int version = request.protocolVersion;
        List<String> warnings = new ArrayList<>(request.warnings());
        Callbacks.whenComplete(
                change,
                (applied, failure) -> {
                    if (failure != null) {
                        later.failed(RoleStatements.clientError(failure));
                        return;
                    }
                    warnings.addAll(applied.warnings());
                    preparation.forgetDropped(applied.change());
                    logChange(applied.change(), client, text);
                    ByteWriter result = new ByteWriter();
                    writeChange(applied.change(), version, result);
                    later.done(result.toArray(), warnings);
                });
    }

    /// What was written before a column is dropped is older than the drop, whatever the clock says.
    private SchemaStatement timed(SchemaStatement statement) {
        return statement
                                instanceof
                                SchemaStatement.AlterTable(
                                        var table,
                                        boolean ifExists,
                                        SchemaStatement.DropColumns(
                                                boolean ifThere,
                                                var columns,
                                                var micros))
                        && micros == null
                ? new SchemaStatement.AlterTable(
                        table,
                        ifExists,
                        new SchemaStatement.DropColumns(ifThere, columns, clock.next()))
                : statement;
    }

    /// Lets operators find out who dropped a table.
    private static void logChange(@Nullable SchemaChange change, String client, String text) {
        if (change != null) {
            LOG.info(
                    "{} {} {}{} by {}: {}",
                    change.kind(),
                    change.target(),
                    change.keyspace(),
                    change.target() == SchemaChange.Target.KEYSPACE ? "" : "." + change.name(),
                    client,
                    UserText.statement(
                            LogText.line(StatementText.forOthers(text), LOGGED_CHARS_MAX)));
        }
    }

    Outcome truncate(Statement.Truncate truncate, Request request, Completion later) {
        if (request.guardrails != null) {
            request.guardrails.require(GuardedFeature.DROP_TRUNCATE_TABLE);
        }
        truncate.table().replicas().requireServed();
        String client = request.client.remoteAddress();
        long begun = wallMicros.getAsLong();
        var event = new ChangeEvents(replication).truncation(truncate.table().id());
        Duration timeout = replication.calls.timeouts().truncate();
        CompletionStage<?> change = schemas.truncate(truncate.schema(), timeout, event);
        if (change == null) {
            change =
                    replication
                            .coordinator
                            .truncate(truncate.table())
                            .thenCompose(_ -> event.get());
        }
        Callbacks.whenComplete(
                change,
                (_, failure) -> {
                    if (failure == null) {
                        LOG.info(
                                "TRUNCATED TABLE {} by {} in {} ms",
                                truncate.schema(),
                                client,
                                (wallMicros.getAsLong() - begun) / MICROS_PER_MILLI);
                        later.done(
                                new ByteWriter(Integer.BYTES).writeInt(ResultKind.VOID).toArray(),
                                List.of());
                    } else {
                        later.failed(truncate.error(Callbacks.cause(failure)));
                    }
                });
        return Outcome.LATER;
    }

    private static void writeChange(
            @Nullable SchemaChange change, int protocolVersion, ByteWriter body) {
        if (change == null) {
            body.writeInt(ResultKind.VOID);
            return;
        }
        body.writeInt(ResultKind.SCHEMA_CHANGE);
        boolean isCallable =
                change.target() == SchemaChange.Target.FUNCTION
                        || change.target() == SchemaChange.Target.AGGREGATE;
        if (isCallable && protocolVersion < 4) { // v3 knows no functions: their keyspace changed
            ResultMetadata.writeString(body, SchemaChange.Kind.UPDATED.name());
            ResultMetadata.writeString(body, SchemaChange.Target.KEYSPACE.name());
            ResultMetadata.writeString(body, change.keyspace());
            return;
        }
        ResultMetadata.writeString(body, change.kind().name());
        ResultMetadata.writeString(body, change.target().name());
        ResultMetadata.writeString(body, change.keyspace());
        if (change.target() == SchemaChange.Target.KEYSPACE) {
            return;
        }
        ResultMetadata.writeString(body, change.name());
        if (isCallable) {
            body.writeShort(change.argumentTypes().size());
            change.argumentTypes().forEach(type -> ResultMetadata.writeString(body, type));
        }
    }
}
