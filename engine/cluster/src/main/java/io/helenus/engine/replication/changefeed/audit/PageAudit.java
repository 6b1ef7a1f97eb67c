package io.helenus.engine.replication.changefeed.audit;

import io.helenus.engine.cluster.messaging.ResponseHandler;
import io.helenus.engine.cluster.placement.ReplicaNode;
import io.helenus.engine.replication.changefeed.capture.Audience;
import io.helenus.engine.replication.changefeed.capture.LateChange;
import io.helenus.engine.replication.replica.WriteOrigin;
import io.helenus.engine.replication.replica.protocol.WritePayload;
import io.helenus.engine.replication.request.CoordinatorEnvironment;
import io.helenus.engine.replication.request.ReplicaClient;
import io.helenus.engine.schema.options.DecisionScope;
import io.helenus.engine.storage.changefeed.ChangeKind;
import io.helenus.engine.storage.changefeed.ChangeRecord;
import io.helenus.engine.storage.mutation.MutationReader;
import io.helenus.engine.storage.write.Durability;
import io.helenus.engine.util.binary.Binary;
import io.helenus.sstable.model.ByteWriter;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Audits consecutive changes of one stream against its replicas; the package describes the steps. One thread, which blocks.
final class PageAudit {
    private final AuditRound round;
    private final AuditRound.Shared shared;
    private final AuditedFeed feed;
    private final LocalLog.Page page;
    private final List<ReplicaNode> replicas;
    private final List<Audience> audiences;
    private Map<ReplicaNode, List<ChangeStatus>> responses = Map.of();

    PageAudit(
            AuditRound round,
            AuditRound.Shared shared,
            AuditedFeed feed,
            LocalLog.Page page,
            List<ReplicaNode> replicas) {
        this.round = round;
        this.shared = shared;
        this.feed = feed;
        this.page = page;
        this.replicas = replicas;
        audiences = feed.audiences();
    }

    /// @return the times that have to be audited again; null if there are none
    Spans.@Nullable Span run() {
        askReplicas();
        if (copyAbsentChanges()) {
            askReplicas();
        }
        List<LateDelivery.Owed> owed = new ArrayList<>();
        Set<ReplicaNode> responsible = new LinkedHashSet<>();
        LongSummaryStatistics unfinished = new LongSummaryStatistics();
        for (int i = 0; i < page.changes().size(); i++) {
            LocalLog.Change change = page.changes().get(i);
            for (Audience audience : inDoubt(i)) {
                ReplicaNode deliverer = deliverer(i, audience);
                if (deliverer != null && deliverer.isSelf()) {
                    owed.add(new LateDelivery.Owed(page.stream(), change, audience));
                    continue;
                }
                unfinished.accept(change.id().time());
                if (deliverer != null) {
                    responsible.add(deliverer);
                }
            }
        }
        shared.delivery()
                .deliver(feed, owed)
                .forEach(failed -> unfinished.accept(failed.change().id().time()));
        if (unfinished.getCount() == 0) {
            return null;
        }
        Spans.Span span = new Spans.Span(feed.log().id(), unfinished.getMin(), unfinished.getMax());
        // Such a node may have finished its own audit before the others noted the change as late.
        var _ = round.ask(responsible, node -> shared.messages().wake(node, span));
        return span;
    }

    private void askReplicas() {
        responses =
                round.ask(
                        replicas,
                        node -> shared.messages().status(node, feed.log().id(), page, audiences));
    }

    private ChangeStatus status(ReplicaNode node, int change) {
        List<ChangeStatus> response = responses.get(node);
        return response == null ? ChangeStatus.UNKNOWN : response.get(change);
    }

    /// The audiences that may have missed a change, as far as the responses show.
    private List<Audience> inDoubt(int change) {
        ChangeRecord record = page.changes().get(change).record();
        if (record.delta(new MutationReader()).schemaEpoch() < feed.base().incarnation()
                || feed.base().scope() != DecisionScope.CLUSTER) {
            return List.of(); // the table has been truncated, or has become global
        }
        return IntStream.range(0, audiences.size())
                .filter(audience ->
                        replicas.stream()
                                .noneMatch(node -> status(node, change).isDelivered(audience)))
                .mapToObj(audiences::get)
                .filter(audience -> audience.isOwed(record))
                .filter(audience ->
                        audience.canMiss(
                                replicas, node -> !status(node, change).is(ChangeStatus.TIMELY)))
                .toList();
    }

    /// The first replica that has the change late; null unless enough of them have to make a quorum of the audience.
    private @Nullable ReplicaNode deliverer(int change, Audience audience) {
        Predicate<ReplicaNode> isLate = node -> status(node, change).is(ChangeStatus.LATE);
        return audience.canMiss(replicas, isLate)
                ? replicas.stream().filter(audience::reads).filter(isLate).findFirst().orElse(null)
                : null;
    }

    /// Each replica that gets a copy decides whether it is late. A write that can still be acknowledged is left to its coordinator.
    ///
    /// @return whether there were any
    private boolean copyAbsentChanges() {
        CoordinatorEnvironment environment = shared.environment();
        long now = environment.clock().micros();
        long expired =
                now
                        - TimeUnit.NANOSECONDS.toMicros(
                                environment.timeouts().longest().write().toNanos());
        Map<ReplicaNode, ByteWriter> payloads = new LinkedHashMap<>();
        for (int i = 0; i < page.changes().size(); i++) {
            LocalLog.Change change = page.changes().get(i);
            for (ReplicaNode node : replicas) {
                if (!node.isSelf()
                        && status(node, i).is(ChangeStatus.ABSENT)
                        && change.id().time() < expired
                        && !inDoubt(i).isEmpty()) {
                    add(
                            change,
                            node,
                            now,
                            payloads.computeIfAbsent(
                                    node, _ -> WritePayload.begin(Durability.CONFIGURED)));
                }
            }
        }
        var _ =
                round.ask(
                        payloads.keySet(),
                        node -> write(node, Objects.requireNonNull(payloads.get(node))));
        return !payloads.isEmpty();
    }

    /// The write goes with its change, so that a consumer that reads the table for a change finds it there.
    private void add(LocalLog.Change change, ReplicaNode node, long nowMicros, ByteWriter payload) {
        ByteWriter row = feed.mutation(page.stream(), change.id(), change.entry());
        WritePayload.add(payload, feed.log().id(), row.array(), 0, row.length());
        ChangeRecord record = change.record();
        if (record.kind() == ChangeKind.WRITE
                && feed.canRepeat(change.id(), nowMicros)
                && feed.replicasOf(record.token(), node).contains(node)) {
            ByteWriter write = LateChange.copy(record.delta(new MutationReader()));
            WritePayload.add(payload, feed.base().id(), write.array(), 0, write.length());
        }
    }

    private CompletionStage<ByteBuffer> write(ReplicaNode node, ByteWriter payload) {
        CompletableFuture<ByteBuffer> written = new CompletableFuture<>();
        ReplicaClient calls = shared.calls();
        calls.write(
                node,
                Binary.wrap(payload),
                WriteOrigin.REPAIR,
                calls.timeouts().write().toNanos(),
                ResponseHandler.completing(
                        written, failure -> new IllegalStateException(failure.text())));
        return written;
    }
}
