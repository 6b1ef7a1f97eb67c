package io.helenus.engine.replication.changefeed.audit;

import io.helenus.engine.cluster.placement.ReplicaNode;
import io.helenus.engine.replication.changefeed.capture.Audience;
import io.helenus.engine.replication.request.BlockingWaiter;
import io.helenus.engine.replication.request.CoordinatorEnvironment;
import io.helenus.engine.replication.request.ReplicaClient;
import io.helenus.engine.storage.TableStore;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// One round of a replica's audit: compares its digests with those of the other replicas, and then the changes of the spans in
/// which that does not suffice. One thread, which blocks.
final class AuditRound {
    private static final int SLICES_PER_REQUEST = 8_192;

    /// The dependencies that all rounds of a node share.
    record Shared(
            CoordinatorEnvironment environment,
            ReplicaClient calls,
            RecentChanges recent,
            LocalLog local,
            AuditMessages messages,
            LateDelivery delivery) {}

    private final Shared shared;
    private final CoordinatorEnvironment environment;
    private final @Nullable ReplicaNode self;

    /// The nodes that have failed a request, and get no other in this round. Never iterated.
    private final Set<ReplicaNode> silent = new HashSet<>();

    private long comparedChanges;

    AuditRound(Shared shared) {
        this.shared = shared;
        environment = shared.environment();
        self = environment.replicas().node(environment.hostId());
    }

    /// Adds the slices that a consumer may have missed to the spans whose changes have to be compared.
    void compareDigests(List<RecentChanges.Due> due, Spans unproven) {
        for (int from = 0; from < due.size(); from += SLICES_PER_REQUEST) {
            compareChunk(
                    due.subList(from, Math.min(due.size(), from + SLICES_PER_REQUEST)), unproven);
        }
    }

    private record Comparison(
            List<Audience> audiences,
            List<ReplicaNode> replicas,
            long digest,
            Set<ReplicaNode> equal) {
        boolean isProof() {
            return audiences.stream()
                    .noneMatch(each ->
                            each.canMiss(
                                    replicas, node -> !node.isSelf() && !equal.contains(node)));
        }
    }

    private void compareChunk(List<RecentChanges.Due> due, Spans unproven) {
        Map<RecentChanges.Slice, Comparison> comparisons = new HashMap<>(); // never iterated
        Map<ReplicaNode, List<RecentChanges.Slice>> byNode = new LinkedHashMap<>();
        for (RecentChanges.Due each : due) {
            RecentChanges.Slice slice = each.slice();
            AuditedFeed feed =
                    each.isComplete() ? AuditedFeed.find(environment.tables(), slice.log()) : null;
            if (feed != null) {
                List<ReplicaNode> replicas = feed.replicasOf(slice.stream(), self);
                comparisons.put(
                        slice,
                        new Comparison(
                                feed.audiences(),
                                replicas,
                                shared.recent().digest(slice),
                                new HashSet<>()));
                replicas.stream()
                        .filter(node -> !node.isSelf())
                        .forEach(node ->
                                byNode.computeIfAbsent(node, _ -> new ArrayList<>()).add(slice));
            }
        }
        ask(
                        byNode.keySet(),
                        node ->
                                shared.messages()
                                        .digests(node, Objects.requireNonNull(byNode.get(node))))
                .forEach((node, digests) -> {
                    Iterator<Long> digest = digests.iterator();
                    for (RecentChanges.Slice slice : Objects.requireNonNull(byNode.get(node))) {
                        Comparison comparison = Objects.requireNonNull(comparisons.get(slice));
                        if (digest.next() == comparison.digest) {
                            comparison.equal.add(node);
                        }
                    }
                });
        for (RecentChanges.Due each : due) {
            RecentChanges.Slice slice = each.slice();
            Comparison comparison = comparisons.get(slice);
            if (comparison == null || !comparison.isProof()) {
                unproven.add(slice.span());
            }
        }
    }

    /// Audits the changes of a span one by one.
    ///
    /// @param unfinished gets the times that have to be audited again
    void compareChanges(Spans.Span whole, Spans unfinished) {
        AuditedFeed feed = AuditedFeed.find(environment.tables(), whole.log());
        if (feed == null) {
            return;
        }
        long retained = feed.base().changeFeed().oldestRetainedMicros(environment.clock().micros());
        Spans.Span span =
                new Spans.Span(
                        whole.log(), Math.max(whole.from(), Math.max(0, retained)), whole.until());
        TableStore log = feed.log().store();
        for (var page = shared.local().next(log, span, null);
                page != null;
                page = shared.local().next(log, span, page)) {
            comparedChanges += page.changes().size();
            Spans.Span left =
                    new PageAudit(this, shared, feed, page, feed.replicasOf(page.stream(), self))
                            .run();
            if (left != null) {
                unfinished.add(left);
            }
        }
    }

    long comparedChanges() {
        return comparedChanges;
    }

    /// Sends a request to the live ones of some nodes at once, and waits for all.
    ///
    /// @return the responses of those that have succeeded
    <T> Map<ReplicaNode, T> ask(
            Collection<ReplicaNode> nodes, Function<ReplicaNode, CompletionStage<T>> request) {
        Map<ReplicaNode, CompletableFuture<T>> requests = new LinkedHashMap<>();
        for (ReplicaNode node : nodes) {
            if ((node.isSelf() || node.isUp()) && !silent.contains(node)) {
                requests.put(node, request.apply(node).toCompletableFuture());
            }
        }
        Map<ReplicaNode, T> responses = new LinkedHashMap<>();
        requests.forEach((node, response) -> {
            if (BlockingWaiter.failureOf(response) == null) {
                responses.put(node, response.resultNow());
            } else {
                silent.add(node);
            }
        });
        return responses;
    }
}
