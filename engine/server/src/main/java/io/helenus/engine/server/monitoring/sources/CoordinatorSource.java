package io.helenus.engine.server.monitoring.sources;

import io.helenus.engine.replication.CoordinatorComponents;
import io.helenus.engine.replication.changefeed.horizon.ChangeOrder;
import io.helenus.engine.replication.paxos.PaxosStatistics;
import io.helenus.engine.replication.transaction.TransactionStatistics;
import io.helenus.engine.util.metrics.registry.MetricFamily;
import io.helenus.engine.util.metrics.registry.MetricSnapshot;
import io.helenus.engine.util.metrics.registry.MetricSource;

/// Metrics of Paxos, transactions and change feeds.
public record CoordinatorSource(CoordinatorComponents replication) implements MetricSource {
    @Override
    public void collect(MetricSnapshot out) {
        paxos(out, replication.coordinator.paxosStatistics());
        transactions(out, replication.transactions.statistics());
        changeFeeds(out, replication.changeOrder);
        out.counter(
                        "helenus_change_feed_late_changes_total",
                        "Writes that reached this replica after consumers had read past their time, and that it has added to the end of their feed.")
                .add(replication.changeAudit.lateChanges());
    }

    private static void paxos(MetricSnapshot out, PaxosStatistics paxos) {
        MetricFamily events =
                out.counter(
                        "helenus_paxos_events_total",
                        "Paxos on this coordinator: prepare and propose rounds, contention, unfinished_commit; LWTs applied or with condition_not_met. A sole replica needs no Paxos.",
                        "event");
        for (PaxosStatistics.Event event : PaxosStatistics.Event.values()) {
            events.add(paxos.count(event), Labels.of(event));
        }
    }

    private static void transactions(MetricSnapshot out, TransactionStatistics transactions) {
        MetricFamily events =
                out.counter(
                        "helenus_transaction_events_total",
                        "Steps and outcomes of the transactions that this node has coordinated or recovered.",
                        "event");
        for (TransactionStatistics.Event event : TransactionStatistics.Event.values()) {
            events.add(transactions.count(event), Labels.of(event));
        }
    }

    private static void changeFeeds(MetricSnapshot out, ChangeOrder order) {
        out.gauge(
                        "helenus_change_feed_horizon_lag_seconds",
                        "How far the slowest change feed's queries of the last minute ended behind the present. Excludes a consumer's own backlog.")
                .add(order.lagMicros() / 1e6);
        out.gauge(
                        "helenus_change_feed_holds",
                        "Unfinished LWTs and transactions for which this replica holds a change feed back.")
                .add(order.holds());
        out.counter(
                        "helenus_change_feed_resolved_holds_total",
                        "LWTs and transactions that this replica had to finish or abort because they held a change feed back.")
                .add(order.statistics().resolvedHolds());
        out.counter(
                        "helenus_change_feed_fenced_writes_total",
                        "Writes that this replica did not acknowledge because change feed consumers had already read past their time.")
                .add(order.statistics().fencedWrites());
    }
}
