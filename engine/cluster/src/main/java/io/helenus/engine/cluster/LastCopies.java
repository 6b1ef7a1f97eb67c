package io.helenus.engine.cluster;

import io.helenus.engine.schema.ReplicationGroup;
import io.helenus.engine.schema.ReplicationParams;
import io.helenus.engine.schema.TableSchema;
import io.helenus.gossip.ring.Member;
import io.helenus.gossip.ring.Placement;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/// The tables of which some nodes have the last replica of a token range. Every operation that gives up a node without streaming from it
/// checks this. Immutable.
///
/// @param nodes the nodes that would be given up
/// @param groups the groups that would lose rows
public record LastCopies(List<ClusterNode> nodes, List<ReplicationGroup> groups) {
    /// How the operator of a command accepts the loss.
    public static final String BY_OPTION = "repeat the command with --accept-data-loss";

    private static final int NAMES_MAX = 50;

    /// A replica that is only down counts as a copy, because streaming waits for it.
    public static LastCopies on(ClusterState state, Set<UUID> hostIds) {
        return on(state, hostIds, _ -> true);
    }

    /// @param counts whether another replica counts as a copy; one that is lost, or being replaced or removed, never does
    public static LastCopies on(
            ClusterState state, Set<UUID> hostIds, Predicate<ClusterNode> counts) {
        Predicate<Member> isGivenUp = replica -> hostIds.contains(replica.hostId());
        Predicate<Member> remains =
                isGivenUp.negate().and(replica -> isKept(state, replica.hostId(), counts));
        Map<ReplicationParams, Boolean> loses = new HashMap<>(); // never iterated
        return new LastCopies(
                state.nodes().values().stream()
                        .filter(node -> hostIds.contains(node.hostId()))
                        .toList(),
                state.placedGroups().stream()
                        .filter(group ->
                                loses.computeIfAbsent(
                                        state.readBy(group),
                                        reads ->
                                                losesRange(
                                                        state.readPlacement(reads),
                                                        isGivenUp,
                                                        remains)))
                        .toList());
    }

    private static boolean isKept(ClusterState state, UUID hostId, Predicate<ClusterNode> counts) {
        return !state.operations().isWrittenOff(hostId)
                && !(state.operations().of(hostId) instanceof NodeOperation.Removal)
                && counts.test(state.require(hostId));
    }

    private static boolean losesRange(
            Placement placement, Predicate<Member> isGivenUp, Predicate<Member> remains) {
        return IntStream.range(0, placement.rangeCount())
                .mapToObj(i -> placement.naturalOfRange(i).members())
                .anyMatch(replicas ->
                        replicas.stream().anyMatch(isGivenUp)
                                && replicas.stream().noneMatch(remains));
    }

    public boolean isEmpty() {
        return groups.isEmpty();
    }

    /// The same without some groups, whose rows the operation keeps in another way.
    public LastCopies except(Predicate<ReplicationGroup> isKept) {
        return new LastCopies(nodes, groups.stream().filter(isKept.negate()).toList());
    }

    /// Names the tables, and says how to keep, give up and restore their rows.
    ///
    /// @param acceptance what the operator does to accept the loss
    public String refusal(String acceptance) {
        boolean isOne = nodes.size() == 1;
        return ("%s the last available replica of some rows of %s. To keep these rows, start %s again; a data directory also works on another host."
                        + " To accept that writes are lost and recently deleted rows can return, %s. 'helenus backup restore --merge' then brings back the rows that a backup has")
                .formatted(
                        isOne
                                ? "Node %s has".formatted(nodes.getFirst())
                                : "Nodes %s have".formatted(nodes),
                        describe(groups),
                        isOne ? "the node" : "the nodes",
                        acceptance);
    }

    /// @throws InvalidTransformationException with the [#refusal], if any rows would be lost
    public void requireNone(String acceptance) {
        if (!isEmpty()) {
            throw new InvalidTransformationException(refusal(acceptance));
        }
    }

    public List<String> tableNames() {
        return tableNames(groups);
    }

    /// The names of the groups' tables, in order and without views.
    public static List<String> tableNames(List<ReplicationGroup> groups) {
        return groups.stream()
                .flatMap(group -> group.tables().stream())
                .filter(table -> !table.isView())
                .map(TableSchema::toString)
                .sorted()
                .toList();
    }

    /// As in `tables shop.items, shop.orders`.
    static String describe(List<ReplicationGroup> groups) {
        List<String> all = tableNames(groups);
        String shown = String.join(", ", all.subList(0, Math.min(all.size(), NAMES_MAX)));
        return (all.size() == 1 ? "table " : "tables ")
                + shown
                + (all.size() > NAMES_MAX ? " and %s more".formatted(all.size() - NAMES_MAX) : "");
    }
}
