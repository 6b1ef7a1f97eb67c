package io.helenus.engine.replication.changefeed.read;

import io.helenus.engine.cluster.placement.ReplicatedTable;
import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.replication.changefeed.capture.Audience;
import io.helenus.engine.replication.changefeed.capture.FeedScope;
import io.helenus.engine.schema.options.DecisionScope;
import io.helenus.engine.storage.changefeed.ChangeMark;
import io.helenus.engine.storage.changefeed.ChangeRecord;
import io.helenus.engine.storage.changefeed.RegionTag;

/// Which changes of a log belong to a feed that differs between regions; see [io.helenus.engine.replication.relay].
///
/// @param region a [RegionTag]
/// @param isOriginalOnly whether to select only the changes that the region has made itself, as a relay does
/// @param hasRegionalHorizon whether only the nodes of the region were drained for the horizon
/// @param isSent whether the replicas apply it. Otherwise only the coordinator does
/// @param audience the tag of the reader's [Audience], which only the coordinator applies
public record RegionFilter(
        long region,
        boolean isOriginalOnly,
        boolean hasRegionalHorizon,
        boolean isSent,
        long audience) {
    /// Selects every change.
    public static final RegionFilter NONE =
            new RegionFilter(RegionTag.NONE, false, false, false, ChangeMark.EVERYONE);

    /// The feed that this node serves.
    static RegionFilter ofFeed(ReplicatedTable base, ConsistencyLevel level) {
        boolean isRegional = FeedScope.isRegional(base, level);
        return new RegionFilter(
                FeedScope.ofReads(base),
                false,
                isRegional,
                isRegional || base.scope() != DecisionScope.CLUSTER,
                Audience.ofRead(base, level).tag());
    }

    /// The changes that were made in one region.
    public static RegionFilter originalsOf(long region, ReplicatedTable base) {
        return new RegionFilter(
                region,
                true,
                FeedScope.isRegional(base, base.quorumLevel()),
                true,
                ChangeMark.EVERYONE);
    }

    boolean selects(ChangeRecord change) {
        if (audience != ChangeMark.EVERYONE && !change.isFor(audience)) {
            return false;
        }
        return isOriginalOnly
                ? change.region() == region && !change.isRelayed()
                : region == RegionTag.NONE
                        || change.region() == RegionTag.NONE
                        || change.region() == region;
    }
}
