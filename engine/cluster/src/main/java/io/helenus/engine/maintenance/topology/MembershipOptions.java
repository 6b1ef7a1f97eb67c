package io.helenus.engine.maintenance.topology;

import io.helenus.gossip.ring.TokenAllocator;
import java.time.Duration;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// The settings for how a node joins, and for the metadata members.
///
/// @param replaceAddress the dead node that a new node replaces: an address, a host name or a host id
/// @param acceptsDataLoss whether that node may have the last copy of some rows
/// @param allocationFactor the replication factor for which a new node chooses its tokens
/// @param replaceMemberAfter how long a metadata member may be down before another node takes its role
/// @param isReturning whether the node is new because its data centre was failed over
public record MembershipOptions(
        @Nullable String replaceAddress,
        boolean acceptsDataLoss,
        int allocationFactor,
        Duration replaceMemberAfter,
        boolean isReturning) {
    public static final MembershipOptions DEFAULT =
            new MembershipOptions(
                    null, TokenAllocator.DEFAULT_REPLICATION_FACTOR, Duration.ofMinutes(10));

    public MembershipOptions(
            @Nullable String replaceAddress, int allocationFactor, Duration replaceMemberAfter) {
        this(replaceAddress, false, allocationFactor, replaceMemberAfter, false);
    }

    /// What the operator does to replace a node that has the last copy of some rows.
    public static String acceptanceOfLoss(UUID dead) {
        return "start this node with replace_address=%s and replace_accept_data_loss=true"
                .formatted(dead);
    }
}
