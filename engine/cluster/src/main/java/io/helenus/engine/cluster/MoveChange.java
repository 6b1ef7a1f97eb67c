package io.helenus.engine.cluster;

import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// The steps by which a node with one token moves to another. The node drives them itself.
///
/// | phase | reads go to | writes also go to | the next step waits for |
/// |---|---|---|---|
/// | streaming | the replicas of the old ring | those of the new ring | all live nodes, then streaming |
/// | streamed | the replicas of the new ring | those of the old ring | all live nodes |
public final class MoveChange implements StagedChange {
    private final UUID hostId;
    private final long token;
    private final long beginEpoch;
    private volatile @Nullable StreamedLayout streamed;
    private volatile boolean isSettled;

    /// @param beginEpoch an abort after it ends this change
    public MoveChange(UUID hostId, long token, long beginEpoch) {
        this.beginEpoch = beginEpoch;
        this.hostId = hostId;
        this.token = token;
    }

    /// The token to which a node is moving; null if it is not.
    public static @Nullable Long targetOf(ClusterState state, UUID hostId) {
        if (state.operations().of(hostId) instanceof NodeOperation.Move move) {
            return move.hasStreamed()
                    ? state.require(hostId).tokens().getFirst()
                    : Long.valueOf(move.otherToken());
        }
        return null;
    }

    @Override
    public Step next(ClusterState state) {
        ClusterNode node = state.require(hostId);
        if (state.operations().isAbortedSince(hostId, beginEpoch)) {
            throw new InvalidTransformationException(
                    "The move of %s was aborted; it keeps token %s"
                            .formatted(node, node.tokens().getFirst()));
        }
        if (!(state.operations().of(hostId) instanceof NodeOperation.Move move)) {
            if (node.tokens().equals(List.of(token))) {
                return new Done();
            }
            MembershipChange.requirePlaced(state, state.hasUserTables());
            return new Change(new ClusterTransformation.StartMove(hostId, token));
        }
        if (!Long.valueOf(token).equals(targetOf(state, hostId))) {
            OperationChecks.requireIdle(state, node);
        }
        Step advance = new Change(new ClusterTransformation.AdvanceMove(hostId));
        if (move.hasStreamed()) {
            return isSettled ? advance : new Settle(state);
        }
        ClusterNode first = state.nextToMove();
        if (first != null && !first.equals(node)) {
            return MembershipChange.waitFor(state, first);
        }
        StreamedLayout layout = streamed;
        return layout != null && layout.isStillOf(state) ? advance : new MoveRows(state);
    }

    @Override
    public void moved(ClusterState state) {
        streamed = StreamedLayout.of(state);
    }

    @Override
    public void settled(ClusterState state) {
        isSettled = true;
    }
}
