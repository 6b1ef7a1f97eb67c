package io.helenus.tools.command.trigger;

import com.datastax.oss.driver.api.core.CqlSession;
import io.helenus.tools.lib.cli.CommandFailure;
import io.helenus.tools.lib.cli.TableOption;
import io.helenus.tools.lib.client.Retries;
import java.io.PrintWriter;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Wires the actions of `helenus trigger` to a session. The command line and the simulation call it.
public final class TriggerRunner {
    /// Of an action that someone waits for. An instance retries for as long as it runs.
    private static final int ADMIN_RETRIES = 3;

    private final CqlSession session;
    private final TriggerOptions options;
    private final TriggerEnvironment environment;
    private final String region;
    private final Consumer<String> log;
    private final StateTables state;

    /// @param region for the records of a stream
    public TriggerRunner(
            CqlSession session,
            TriggerOptions options,
            TriggerEnvironment environment,
            String region,
            Consumer<String> log) {
        this.session = session;
        this.options = options;
        this.environment = environment;
        this.region = region;
        this.log = log;
        state = new StateTables(session, TableOption.stored(options.stateKeyspace));
    }

    /// Runs an instance until it is interrupted, fails, or has caught up.
    ///
    /// @param process begins the instance's name
    /// @param address of the metrics; null for none
    public void deliver(Endpoint endpoint, String process, @Nullable InetSocketAddress address)
            throws InterruptedException {
        Retries retries = new Retries(Integer.MAX_VALUE, log);
        TableSource source = source(retries);
        Trigger trigger = source.open(state, options);
        long untilMicros = options.untilCaughtUp ? source.nowMicros() : Long.MAX_VALUE;
        String name = process + "/" + environment.newId().toString().substring(0, 8);
        try (var metrics =
                new TriggerMetrics(
                        trigger, retries.run(_ -> state.shards(trigger)), environment, address)) {
            log.accept(
                    "instance %s of trigger %s delivers %s to %s"
                            .formatted(name, trigger.name(), options.table, endpoint));
            Semaphore requests = new Semaphore(options.concurrency, true);
            TriggerContext context =
                    new TriggerContext(
                            trigger,
                            options,
                            state,
                            source,
                            endpoint,
                            requests,
                            metrics,
                            retries,
                            environment);
            new Instance(context, name).run(untilMicros);
        }
    }

    /// `--redrive`.
    public void redrive(Endpoint endpoint, PrintWriter out) throws InterruptedException {
        Retries retries = new Retries(ADMIN_RETRIES, log);
        NamedTable table = namedTable(retries);
        Optional<Trigger> stored = find(retries);
        if (stored.isEmpty() && !retries.run(_ -> state.hasDeadLetters(options.name))) {
            throw unknownTrigger();
        }
        Redrive.ReplayFactory replays =
                () -> {
                    TableSource source = source(retries);
                    Trigger trigger =
                            stored.isPresent() && stored.get().tableId().equals(table.id())
                                    ? stored.get()
                                    : source.definition(options, new Checkpoint(null, 0));
                    source.checkFilters(trigger, options);
                    return new ItemReplay(source, state, retries, trigger, options);
                };
        new Redrive(state, retries, options, table, endpoint).run(replays, out);
    }

    /// `--reset` or `--status`.
    void administer(@Nullable InetSocketAddress metrics, PrintWriter out)
            throws InterruptedException {
        Retries retries = new Retries(metrics == null ? ADMIN_RETRIES : Integer.MAX_VALUE, log);
        NamedTable table = namedTable(retries);
        Trigger trigger = find(retries).orElseThrow(this::unknownTrigger);
        if (!table.matches(trigger.table(), trigger.tableId())) {
            throw new CommandFailure(
                    "trigger %s belongs to table %s, not to %s"
                            .formatted(trigger.name(), trigger.table(), table.name()));
        }
        TriggerAdmin admin = new TriggerAdmin(state, retries, trigger, environment, out);
        if (options.reset) {
            admin.reset();
        } else {
            admin.status();
            if (metrics != null) {
                admin.observe(metrics);
            }
        }
    }

    private TableSource source(Retries retries) throws InterruptedException {
        return new TableSource(session, retries, environment, options.table, region);
    }

    private NamedTable namedTable(Retries retries) throws InterruptedException {
        TableOption given = options.table;
        return retries.run(_ ->
                new NamedTable(given.toString(), state.tableId(given.keyspace(), given.name())));
    }

    private Optional<Trigger> find(Retries retries) throws InterruptedException {
        return retries.run(_ -> Optional.ofNullable(state.find(options.name)));
    }

    private CommandFailure unknownTrigger() {
        return new CommandFailure(
                "keyspace %s has no trigger %s".formatted(options.stateKeyspace, options.name));
    }
}
