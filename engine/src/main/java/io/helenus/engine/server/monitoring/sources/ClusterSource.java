package io.helenus.engine.server.monitoring.sources;

import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.messaging.PeerStatistics;
import io.helenus.engine.cluster.messaging.VerbStatistics;
import io.helenus.engine.maintenance.repair.RepairProgress;
import io.helenus.engine.maintenance.streaming.TransferProgress;
import io.helenus.engine.maintenance.streaming.Transfers;
import io.helenus.engine.replication.changefeed.horizon.ChangeOrder;
import io.helenus.engine.replication.hints.HintStatistics;
import io.helenus.engine.replication.hints.PendingHints;
import io.helenus.engine.replication.paxos.PaxosStatistics;
import io.helenus.engine.replication.transaction.TransactionStatistics;
import io.helenus.engine.server.admin.ClusterView;
import io.helenus.engine.util.metrics.registry.MetricFamily;
import io.helenus.engine.util.metrics.registry.MetricSnapshot;
import io.helenus.engine.util.metrics.registry.MetricSource;
import java.util.List;

/// Metrics of gossip, internode messaging, hinted handoff, streaming, repair jobs, Paxos, transactions and change feeds.
record ClusterSource(NodeSources.Components components) implements MetricSource {
    private static final String SENT = "sent";
    private static final String RECEIVED = "received";

    @Override
    public void collect(MetricSnapshot out) {
        ClusterState state = components.metadata().current();
        if (state != null) { // null until a new node has reached a seed
            out.gauge(
                            "helenus_metadata_epoch",
                            "The last change of schema, topology or roles that this node has applied; equal on all nodes at rest.")
                    .add(state.epoch());
            gossip(out, components.node().cluster());
            pendingHints(out, state);
        }
        messages(out);
        hints(out, components.hints().statistics());
        Transfers transfers = components.transfers();
        if (transfers != null) {
            streaming(out, transfers);
        }
        repair(out);
        paxos(out, components.paxos());
        transactions(out, components.transactions());
        changeFeeds(out, components.changeOrder());
    }

    private void gossip(MetricSnapshot out, ClusterView view) {
        MetricFamily up =
                out.gauge(
                        "helenus_peer_up",
                        "1 if this node's failure detector considers the peer up, otherwise 0.",
                        "peer",
                        "peer_datacenter");
        MetricFamily nodes =
                out.gauge(
                        "helenus_cluster_nodes",
                        "Members of the cluster by state, such as normal, joining or leaving.",
                        "state");
        for (ClusterView.Seen seen : view.nodes()) {
            ClusterNode node = seen.node();
            nodes.add(1, Labels.of(node.state().shown()));
            if (!node.hostId().equals(components.metadata().hostId())) {
                up.max(seen.up() ? 1 : 0, Labels.of(node.endpoint()), node.location().dataCenter());
            }
        }
    }

    private void messages(MetricSnapshot out) {
        MetricFamily messages =
                out.counter(
                        "helenus_internode_messages_total",
                        "Internode requests and responses, gossip included.",
                        "verb",
                        "direction");
        MetricFamily dropped =
                out.counter(
                        "helenus_internode_dropped_messages_total",
                        "Messages that could not be sent, or had expired before they were handled.",
                        "verb");
        for (VerbStatistics verb : components.node().verbs()) {
            String name = Labels.of(verb.verb());
            messages.add(verb.sent(), name, SENT).add(verb.received(), name, RECEIVED);
            dropped.add(verb.dropped(), name);
        }
        MetricFamily bytes =
                out.counter(
                        "helenus_internode_bytes_total", "Internode traffic.", "peer", "direction");
        MetricFamily queued =
                out.gauge(
                        "helenus_internode_queued_bytes",
                        "Bytes that wait to be sent to a peer.",
                        "peer");
        for (PeerStatistics peer : components.node().messages()) {
            String name = Labels.of(peer.peer());
            for (PeerStatistics.LaneStatistics lane : peer.lanes()) {
                bytes.add(lane.sentBytes(), name, SENT).add(lane.receivedBytes(), name, RECEIVED);
                queued.add(lane.queuedBytes(), name);
            }
        }
    }

    private void pendingHints(MetricSnapshot out, ClusterState state) {
        MetricFamily bytes =
                out.gauge("helenus_hints_pending_bytes", "Size of the stored hints.", "peer");
        for (ClusterNode node : state.nodes().values()) {
            if (!node.hostId().equals(components.metadata().hostId())) {
                bytes.add(0, Labels.of(node.endpoint()));
            }
        }
        for (PendingHints pending : components.hints().pending()) {
            ClusterNode node = state.node(pending.host());
            if (node != null) {
                bytes.add(pending.bytes(), Labels.of(node.endpoint()));
            }
        }
    }

    private static void hints(MetricSnapshot out, HintStatistics hints) {
        out.counter(
                        "helenus_hints_total",
                        "Hints that were stored, delivered, rejected or expired.",
                        "event")
                .add(hints.kept(), "stored")
                .add(hints.delivered(), "delivered")
                .add(hints.refused(), "rejected")
                .add(hints.expired(), "expired");
        MetricFamily dropped =
                out.counter(
                        "helenus_hints_dropped_total",
                        "Writes that a replica missed and for which no hint was stored.",
                        "reason");
        hints.lost().forEach((reason, count) -> dropped.add(count, Labels.of(reason)));
    }

    private static void streaming(MetricSnapshot out, Transfers transfers) {
        out.counter("helenus_streaming_bytes_total", "Bytes streamed between nodes.", "direction")
                .add(transfers.bytesSent(), SENT)
                .add(transfers.bytesReceived(), RECEIVED);
        List<TransferProgress> incoming = transfers.progress();
        out.gauge("helenus_streams", "Streams in progress.", "direction")
                .add(transfers.outgoing().size(), SENT)
                .add(incoming.size(), RECEIVED);
        out.gauge(
                        "helenus_streaming_remaining_bytes",
                        "Estimated bytes that this node has yet to receive.")
                .add(
                        incoming.stream()
                                .mapToLong(
                                        each -> Math.max(0, each.bytesTotal() - each.bytesDone()))
                                .sum());
    }

    private void repair(MetricSnapshot out) {
        out.gauge("helenus_repairs_running", "Repair jobs that this node coordinates now.")
                .add(
                        components.repair().jobs().stream()
                                .filter(job -> job.state() == RepairProgress.State.RUNNING)
                                .count());
        out.gauge("helenus_auto_repair_enabled", "1 if automatic repair is enabled on this node.")
                .add(components.repair().isAutomatic() ? 1 : 0);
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
}
