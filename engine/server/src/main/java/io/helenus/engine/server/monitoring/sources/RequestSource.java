package io.helenus.engine.server.monitoring.sources;

import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.error.ErrorCode;
import io.helenus.engine.storage.StorageEngine;
import io.helenus.engine.storage.TableName;
import io.helenus.engine.storage.TableStore;
import io.helenus.engine.util.budget.RequestBudget;
import io.helenus.engine.util.metrics.RequestCounts;
import io.helenus.engine.util.metrics.registry.Histogram;
import io.helenus.engine.util.metrics.registry.MetricFamily;
import io.helenus.engine.util.metrics.registry.MetricSnapshot;
import io.helenus.engine.util.metrics.registry.MetricSource;
import io.helenus.sstable.model.RestartException.Reason;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;

/// Client requests by table, operation and consistency level. One thread at a time.
///
/// Each snapshot adds a table's new requests to the series that the table has at that moment. No counter therefore
/// falls or jumps when a table is dropped, or gains or loses its own series.
public final class RequestSource implements MetricSource {
    private record Drained(TableName name, List<RequestCounts.Increase> increases) {}

    private record Known(TableName name, RequestCounts counts) {}

    private final StorageEngine storage;
    private final TableSeries series;
    private final RequestBudget budget;

    /// The node-wide series, and those of [TableSeries#OTHER].
    private final MetricSnapshot shared = new MetricSnapshot();

    private final Map<UUID, MetricSnapshot> own = new HashMap<>();

    /// The tables of the last snapshot. One that has been dropped since is drained once more.
    private final Map<UUID, Known> known = new HashMap<>();

    public RequestSource(StorageEngine storage, TableSeries series, RequestBudget budget) {
        this.budget = budget;
        this.storage = storage;
        this.series = series;
        // Declared now, so that an idle node describes these metrics too.
        var _ = nodeLatencies(shared);
        var _ = tableLatencies(shared);
        var _ = requests(shared);
        var _ = errors(shared);
    }

    @Override
    public void collect(MetricSnapshot out) {
        List<Drained> drained = new ArrayList<>();
        List<TableSeries.Usage> usages = new ArrayList<>();
        for (TableStore table : storage.tables()) {
            TableName name = table.name();
            Known before = known.put(name.id(), new Known(name, table.metrics().requests()));
            if (before != null && !before.name.equals(name)) {
                own.remove(name.id()); // another table may take over the old labels
            }
        }
        for (Known table : List.copyOf(known.values())) {
            UUID id = table.name.id();
            List<RequestCounts.Increase> increases = table.counts.drain();
            drained.add(new Drained(table.name, increases));
            TableStore store = storage.table(id);
            if (store == null) {
                known.remove(id);
            } else {
                long requests =
                        increases.stream().mapToLong(each -> each.latencies().count()).sum();
                usages.add(new TableSeries.Usage(id, requests, TableSource.diskBytes(store)));
            }
        }
        series.update(usages, storage.nanoTime());
        own.keySet().removeIf(id -> !series.isChosen(id));
        drained.forEach(table -> table.increases.forEach(each -> add(table.name, each)));
        out.addAll(shared);
        own.values().forEach(out::addAll);
        for (Reason reason : Reason.values()) {
            out.counter(
                            "helenus_request_restarts_total",
                            "Client requests that ran again on a thread that may block.",
                            "reason")
                    .add(budget.restarts(reason), Labels.of(reason));
        }
        out.gauge(
                        "helenus_request_admissions_waiting",
                        "Costly client requests that wait for the processors or the memory to run.")
                .add(budget.admissions().waiting());
        out.counter(
                        "helenus_request_admissions_rejected_total",
                        "Costly client requests that failed as overloaded before they ran.")
                .add(budget.admissions().rejected());
    }

    private void add(TableName name, RequestCounts.Increase increase) {
        String operation = Labels.of(increase.operation());
        String level = Objects.requireNonNull(ConsistencyLevel.of(increase.consistency())).name();
        Histogram latencies = increase.latencies();
        nodeLatencies(shared).add(latencies, operation, level);
        MetricSnapshot target =
                series.isChosen(name.id())
                        ? own.computeIfAbsent(name.id(), _ -> new MetricSnapshot())
                        : shared;
        String[] table = series.labels(name);
        tableLatencies(target).add(latencies, table[0], table[1], operation);
        requests(target).add(latencies.count(), table[0], table[1], operation, level);
        MetricFamily errors = errors(target);
        for (ErrorCode code : ErrorCode.values()) {
            if (increase.errors(code) > 0) {
                errors.add(
                        increase.errors(code),
                        table[0],
                        table[1],
                        operation,
                        level,
                        Labels.of(code));
            }
        }
    }

    private static MetricFamily nodeLatencies(MetricSnapshot out) {
        return out.histogram(
                "helenus_request_duration_seconds",
                "Latency of the client requests that this node has coordinated.",
                "operation",
                "consistency");
    }

    private static MetricFamily tableLatencies(MetricSnapshot out) {
        return out.histogram(
                "helenus_table_request_duration_seconds",
                "Latency of the client requests that this node has coordinated, by table.",
                "keyspace",
                "table",
                "operation");
    }

    private static MetricFamily requests(MetricSnapshot out) {
        return out.counter(
                "helenus_requests_total",
                "Client requests that this node has coordinated, failed ones included.",
                "keyspace",
                "table",
                "operation",
                "consistency");
    }

    private static MetricFamily errors(MetricSnapshot out) {
        return out.counter(
                "helenus_request_errors_total",
                "Client requests that failed, by error, such as read_timeout or unavailable.",
                "keyspace",
                "table",
                "operation",
                "consistency",
                "error");
    }
}
