package io.helenus.engine.maintenance.streaming;

import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.health.Capability;
import io.helenus.engine.cluster.messaging.Distance;
import io.helenus.engine.maintenance.streaming.RangeFetch.Part;
import io.helenus.gossip.ring.TokenRange;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/// Chooses, for the ranges that have the same sources, the one that sends SSTables: preferably one in this data centre, then
/// one that can send files, then one in this rack, then the one with the least to send so far. The same input
/// gives the same choice. For a corrupt receiver, every source sends SSTables.
final class FileSources {
    /// The ranges of one group whose SSTables come from one source.
    record Assignment(UUID source, List<Part> parts) {}

    private record Key(String group, UUID source) {}

    private FileSources() {}

    static List<Assignment> assign(Transfers transfers, List<Part> parts) {
        if (!parts.isEmpty() && parts.getFirst().cause().method() == FetchCause.Method.FILES) {
            return assignAll(parts);
        }
        ClusterState state = transfers.environment().cluster().state();
        UUID self = transfers.environment().cluster().hostId();
        Set<UUID> impaired =
                transfers.environment().health().lacking(state, Capability.SEND_SSTABLES).keySet();
        Map<Key, Double> shares = new HashMap<>(); // never iterated
        Map<Key, List<Part>> assigned = new LinkedHashMap<>();
        for (Part part : parts) {
            String group = part.group().id();
            Comparator<UUID> preference =
                    Comparator.comparing((UUID id) ->
                                    distance(state, self, id).compareTo(Distance.OTHER_RACK) > 0)
                            .thenComparing(impaired::contains)
                            .thenComparing(id -> distance(state, self, id))
                            .thenComparing(id -> shares.getOrDefault(new Key(group, id), 0.0))
                            .thenComparing(Comparator.naturalOrder());
            Key key = new Key(group, Collections.min(part.from(), preference));
            shares.merge(
                    key, part.ranges().stream().mapToDouble(TokenRange::share).sum(), Double::sum);
            assigned.computeIfAbsent(key, _ -> new ArrayList<>()).add(part);
        }
        return assigned.entrySet().stream()
                .map(each -> new Assignment(each.getKey().source(), each.getValue()))
                .toList();
    }

    /// A source sends its remains separately, and last.
    private static List<Assignment> assignAll(List<Part> parts) {
        List<Assignment> assignments = new ArrayList<>();
        for (boolean areRemains : List.of(false, true)) {
            Map<UUID, List<Part>> bySource = new LinkedHashMap<>();
            for (Part part : parts) {
                for (UUID source :
                        part.isOfRemains() == areRemains ? part.from() : Set.<UUID>of()) {
                    bySource.computeIfAbsent(source, _ -> new ArrayList<>()).add(part.only(source));
                }
            }
            bySource.forEach((source, its) -> assignments.add(new Assignment(source, its)));
        }
        return assignments;
    }

    private static Distance distance(ClusterState state, UUID self, UUID source) {
        ClusterNode local = state.node(self);
        ClusterNode remote = state.node(source);
        return local == null || remote == null
                ? Distance.UNKNOWN
                : Distance.between(local.location(), remote.location());
    }
}
