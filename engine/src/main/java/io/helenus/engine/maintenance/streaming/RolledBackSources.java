package io.helenus.engine.maintenance.streaming;

import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.health.Impairment;
import io.helenus.engine.maintenance.streaming.RangeFetch.Part;
import io.helenus.gossip.ring.Member;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;

/// Adds the other replicas as sources wherever a source is catching up after a rollback, and so lacks writes that it has
/// acknowledged. Waiting for it instead would let its full disk block a bootstrap. One for each fetch, on its thread.
public final class RolledBackSources {
    private final TransferEnvironment environment;

    /// Never shrinks: what a node has sent stays incomplete after it has caught up.
    private final Set<UUID> rolledBack = new HashSet<>();

    public RolledBackSources(TransferEnvironment environment) {
        this.environment = environment;
    }

    /// @return whether gossip reports a rollback that was not known before
    public boolean refresh() {
        boolean isNew = false;
        for (ClusterNode node : environment.cluster().state().nodes().values()) {
            if (environment.health().has(node.member(), Impairment.ROLLED_BACK)) {
                isNew |= rolledBack.add(node.hostId());
            }
        }
        return isNew;
    }

    /// Those of the replicas that were not seen rolled back.
    public List<Member> unaffected(List<Member> replicas) {
        return replicas.stream().filter(each -> !rolledBack.contains(each.hostId())).toList();
    }

    List<Part> widen(List<Part> parts) {
        boolean _ = refresh();
        return parts.stream().map(this::widen).toList();
    }

    private Part widen(Part part) {
        if (Collections.disjoint(part.from(), rolledBack)) {
            return part;
        }
        Set<UUID> all = new LinkedHashSet<>(part.from());
        all.addAll(part.fallback());
        return new Part(part.keyspace(), part.ranges(), all, all, part.isPending());
    }
}
