package io.helenus.engine.cluster.auth.service;

import io.helenus.engine.cluster.ClusterNode;
import io.helenus.engine.cluster.ClusterPlanner;
import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.ClusterTransformation;
import io.helenus.engine.cluster.auth.PagingKey;
import io.helenus.engine.cluster.auth.Resource;
import io.helenus.engine.cluster.auth.RoleCatalog;
import io.helenus.engine.cluster.auth.RoleChange;
import io.helenus.engine.cluster.auth.Roles;
import io.helenus.engine.cluster.messaging.Timer;
import io.helenus.engine.cluster.metadata.ClusterMetadata;
import io.helenus.engine.cluster.proposal.StatementProposer;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.error.ErrorCode;
import io.helenus.engine.util.clock.MonotonicClock;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Serves the role catalog of the cluster state, and proposes changes of it to the metadata log. Any thread.
public final class RoleService implements Roles {
    private static final Duration MAJORITY_WAIT = Duration.ofMillis(1_500);
    private static final long POLL_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    /// Longer than the failure detector needs to mark a silent node down, which is about 20 s by default.
    private static final long CONFIRMATION_NANOS = TimeUnit.SECONDS.toNanos(60);

    /// The catalog travels in every snapshot of the cluster state.
    private static final int CATALOG_BYTES_MAX = 16 << 20;

    private final ClusterMetadata metadata;
    private final StatementProposer proposer;
    private final Timer timer;
    private final MonotonicClock nanoTime;
    private final SecureRandom random;
    private final CatalogSize size = new CatalogSize();

    public RoleService(
            ClusterMetadata metadata, Timer timer, MonotonicClock nanoTime, SecureRandom random) {
        this.random = random;
        this.metadata = metadata;
        proposer =
                new StatementProposer(
                        metadata,
                        MAJORITY_WAIT,
                        "The roles were not changed",
                        "It is not known whether the roles were changed, and they may be changed later: %s. Repeat the statement");
        this.timer = timer;
        this.nanoTime = nanoTime;
    }

    @Override
    public RoleCatalog catalog() {
        return metadata.roles();
    }

    /// The data centres that have nodes.
    public Set<String> datacenters() {
        return metadata.state().nodes().values().stream()
                .map(node -> node.location().dataCenter())
                .collect(Collectors.toSet());
    }

    @Override
    public CompletionStage<List<String>> change(Function<RoleCatalog, List<RoleChange>> planner) {
        Proposal proposal = new Proposal(planner);
        // A statement that changes nothing may be the retry of a revocation that some node has not
        // applied yet.
        return proposer.propose(proposal)
                .thenCompose(result ->
                        result.changed() && proposal.revokesNothing
                                ? proposer.awaitAcknowledgements(result.epoch(), "the change")
                                : confirm(result.epoch()));
    }

    /// Plans the changes again for each state that they are tried on.
    private final class Proposal implements ClusterPlanner {
        private final Function<RoleCatalog, List<RoleChange>> planner;
        private volatile boolean revokesNothing;

        Proposal(Function<RoleCatalog, List<RoleChange>> planner) {
            this.planner = planner;
        }

        @Override
        public @Nullable ClusterTransformation plan(ClusterState state) {
            RoleCatalog catalog = state.roles();
            List<RoleChange> changes = planner.apply(catalog);
            if (changes.isEmpty()) {
                return null;
            }
            for (RoleChange change : changes) {
                // Otherwise a grant that races a DROP would pass to the next object of that name.
                Resource granted =
                        switch (change) {
                            case RoleChange.Grant grant -> grant.resource();
                            case RoleChange.GrantKeys(_, var grant) -> grant.table();
                            default -> null;
                        };
                if (granted != null && !granted.existsIn(state.schema())) {
                    throw CqlException.invalid("Resource %s doesn't exist".formatted(granted));
                }
            }
            requireWithinLimit(catalog, changes);
            revokesNothing = changes.stream().allMatch(change -> revokesNothing(change, catalog));
            if (catalog.isEmpty() && PagingKeyUpgrade.lacksKey(state)) {
                // Nodes get the key together with the first role, so it can be active at once.
                changes = new ArrayList<>(changes);
                changes.add(new RoleChange.PutPagingKey(PagingKey.generate(random, 0)));
            }
            return new ClusterTransformation.ChangeRoles(changes);
        }

        private void requireWithinLimit(RoleCatalog catalog, List<RoleChange> changes) {
            int bytes = size.of(catalog.apply(changes));
            if (bytes > CATALOG_BYTES_MAX && bytes > size.of(catalog)) {
                throw CqlException.invalid(
                        "Roles and permissions would take %s bytes, the limit is %s"
                                .formatted(bytes, CATALOG_BYTES_MAX));
            }
        }

        private static boolean revokesNothing(RoleChange change, RoleCatalog before) {
            return switch (change) {
                case RoleChange.PutRole(var role) -> before.role(role.name()) == null;
                case RoleChange.Grant _,
                        RoleChange.GrantKeys _,
                        RoleChange.GrantRole _,
                        RoleChange.PutIdentity _ ->
                        true;
                case RoleChange.PutAccessKey(var key) -> !before.accessKeys().containsKey(key.id());
                case RoleChange.UseAccessKey _,
                        RoleChange.PutServiceLevel _,
                        RoleChange.DropServiceLevel _,
                        RoleChange.AttachServiceLevel _,
                        RoleChange.DetachServiceLevel _ ->
                        true;
                default -> false;
            };
        }
    }

    private CompletionStage<List<String>> confirm(long epoch) {
        CompletableFuture<List<String>> result = new CompletableFuture<>();
        poll(epoch, nanoTime.getAsLong() + CONFIRMATION_NANOS, result);
        return result;
    }

    /// Each poll leaves out the nodes that are marked down by then.
    private void poll(long epoch, long deadline, CompletableFuture<List<String>> result) {
        var _ =
                metadata.agreed(epoch, StatementProposer.ACKNOWLEDGEMENT_NANOS)
                        .thenAccept(silent -> {
                            if (silent.isEmpty()) {
                                result.complete(unreached());
                            } else if (nanoTime.getAsLong() - deadline < 0) {
                                timer.after(POLL_PAUSE_NANOS, () -> poll(epoch, deadline, result));
                            } else {
                                result.completeExceptionally(unconfirmed(silent));
                            }
                        });
    }

    private List<String> unreached() {
        List<String> silent =
                metadata.nodesUnreached().stream().map(node -> node.endpoint().toString()).toList();
        return silent.isEmpty()
                ? List.of()
                : List.of(
                        "The change has not reached nodes %s. If they are running but cut off, they allow the old access until they reconnect"
                                .formatted(silent));
    }

    private static CqlException unconfirmed(List<ClusterNode> silent) {
        return new CqlException(
                ErrorCode.SERVER_ERROR,
                ("The change is committed, but these live nodes have not applied it and may still"
                                + " allow the old access: %s")
                        .formatted(silent));
    }
}
