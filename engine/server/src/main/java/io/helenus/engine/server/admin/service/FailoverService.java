package io.helenus.engine.server.admin.service;

import static io.helenus.engine.server.admin.routes.TopologyRoutes.ACCEPT_DATA_LOSS;

import io.helenus.engine.cluster.ClusterState;
import io.helenus.engine.cluster.InvalidTransformationException;
import io.helenus.engine.cluster.metadata.MetadataService;
import io.helenus.engine.error.Callbacks;
import io.helenus.engine.maintenance.failover.CopyMerge;
import io.helenus.engine.maintenance.failover.FailbackDriver;
import io.helenus.engine.maintenance.failover.FailoverDirectory;
import io.helenus.engine.maintenance.failover.FailoverDriver;
import io.helenus.engine.maintenance.failover.FailoverFence;
import io.helenus.engine.maintenance.failover.MergeRequests;
import io.helenus.engine.maintenance.failover.SiteLoss;
import io.helenus.engine.maintenance.standby.StandbyNodes;
import io.helenus.engine.maintenance.topology.Membership;
import io.helenus.engine.server.NodeComponents;
import io.helenus.engine.server.NodeService;
import io.helenus.engine.server.admin.AdminException;
import io.helenus.engine.server.admin.AdminRequest;
import io.helenus.engine.server.admin.AdminRoute;
import io.helenus.engine.server.admin.NodeControl;
import io.helenus.engine.util.json.Json;
import io.helenus.engine.util.threads.ExecutorFactory;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.function.Consumer;

/// Serves `nodetool failover` and `failback`, and warns of what the loss of a data centre would stop.
public final class FailoverService implements NodeService {
    private static final long END_SECONDS = 10;
    private static final String FAILOVER = "/v1/failover";
    private static final String FAILBACK = "/v1/failback";
    private static final String DATACENTER = "datacenter";

    /// A command that runs on this node.
    private static final class Command {
        final List<Boolean> flags;
        final CompletableFuture<Json> end = new CompletableFuture<>();
        volatile String step = "starting";

        Command(List<Boolean> flags) {
            this.flags = flags;
        }
    }

    private record Warnings(long epoch, List<String> lines) {}

    private final NodeComponents node;
    private final MetadataService cluster;
    private final Membership membership;
    private final StandbyNodes standby;
    private final FailoverDirectory directory;
    private final ExecutorService commandThreads;
    private final ExecutorService mergeThreads;
    private final CopyMerge copies;
    private final MergeRequests merges;
    private final FailoverFence fence;
    private final Map<String, Command> commands = new ConcurrentSkipListMap<>(); // by data centre
    private volatile Warnings warnings = new Warnings(0, List.of());

    public FailoverService(
            NodeComponents node,
            MetadataService cluster,
            Membership membership,
            StandbyNodes standby,
            FailoverDirectory directory,
            FailoverFence fence,
            CopyMerge.Environment merge) {
        this.node = node;
        this.cluster = cluster;
        this.membership = membership;
        this.standby = standby;
        this.directory = directory;
        this.fence = fence;
        commandThreads = node.executors().threadPerTask("helenus-failover");
        mergeThreads = node.executors().threadPerTask("helenus-failback");
        copies = new CopyMerge(merge, directory, mergeThreads);
        merges = new MergeRequests(cluster, node.messenger(), mergeThreads, copies);
    }

    public FailoverFence fence() {
        return fence;
    }

    @Override
    public void start() throws IOException {
        directory.joined();
    }

    @Override
    public List<AdminRoute> routes(NodeControl control) {
        return List.of(
                new AdminRoute(
                        "GET",
                        FAILOVER,
                        "What a failover from a lost data centre may lose, and its steps.",
                        Set.of(DATACENTER, ACCEPT_DATA_LOSS),
                        request -> submit(() -> failover(request, _ -> {}).plan())),
                AdminRoute.post(
                        FAILOVER,
                        "Declare a data centre lost, and go on without it.",
                        request -> run("failover", request, step -> failover(request, step).run()),
                        DATACENTER,
                        ACCEPT_DATA_LOSS),
                new AdminRoute(
                        "GET",
                        FAILBACK,
                        "The steps of a failback, and the tables whose rows it would keep.",
                        Set.of(DATACENTER, "discard", "partial", "abandon"),
                        request -> submit(() -> planFailback(request))),
                AdminRoute.post(
                        FAILBACK,
                        "Bring a data centre back after its failover; `discard` merges only the tables that no other data centre stores, `partial` goes on without the nodes that are not back, and `abandon` only forgets the failover.",
                        request -> run("failback", request, step -> runFailback(request, step)),
                        DATACENTER,
                        "discard",
                        "partial",
                        "abandon"));
    }

    private FailoverDriver failover(AdminRequest request, Consumer<String> step) {
        return new FailoverDriver(
                cluster,
                membership,
                node.timer(),
                request.requiredText(DATACENTER),
                request.flag(ACCEPT_DATA_LOSS),
                step);
    }

    private FailbackDriver failback(AdminRequest request, Consumer<String> step) {
        if (request.flag("abandon") && request.flag("discard")) {
            throw AdminException.invalid("abandon and discard exclude each other");
        }
        return new FailbackDriver(
                cluster,
                standby,
                merges,
                node.timer(),
                request.requiredText(DATACENTER),
                new FailbackDriver.Options(request.flag("discard"), request.flag("partial")),
                step);
    }

    private Json planFailback(AdminRequest request) throws IOException {
        FailbackDriver driver = failback(request, _ -> {});
        return request.flag("abandon") ? driver.planAbandonment() : driver.plan();
    }

    private Json runFailback(AdminRequest request, Consumer<String> step) throws IOException {
        FailbackDriver driver = failback(request, step);
        if (!request.flag("abandon")) {
            return driver.run();
        }
        Json plan = driver.planAbandonment();
        driver.abandon();
        return plan;
    }

    @FunctionalInterface
    private interface Work {
        Json run(Consumer<String> step) throws IOException;
    }

    /// Starts a command, or joins the same one if it is running.
    private CompletionStage<Json> run(String name, AdminRequest request, Work work) {
        String datacenter = request.requiredText(DATACENTER);
        String key = "%s of data centre %s".formatted(name, datacenter);
        Command command =
                new Command(
                        List.of(
                                request.flag("discard"),
                                request.flag("partial"),
                                request.flag("abandon")));
        Command running = commands.putIfAbsent(key, command);
        if (running != null && !running.flags.equals(command.flags)) {
            throw AdminException.conflict(
                    "The %s is already running with other options".formatted(key));
        }
        if (running != null) {
            return running.end;
        }
        Callbacks.whenComplete(
                submit(() -> work.run(step -> command.step = step)),
                (result, failure) -> {
                    commands.remove(key);
                    boolean _ =
                            failure == null
                                    ? command.end.complete(result)
                                    : command.end.completeExceptionally(failure);
                });
        return command.end;
    }

    private CompletionStage<Json> submit(Callable<Json> work) {
        CompletableFuture<Json> result = new CompletableFuture<>();
        commandThreads.execute(() -> {
            try {
                result.complete(work.call());
            } catch (Exception e) {
                result.completeExceptionally(explained(e));
            }
        });
        return result;
    }

    private static Throwable explained(Exception failure) {
        Throwable cause =
                failure instanceof IOException && failure.getCause() != null
                        ? failure.getCause()
                        : failure;
        if (cause instanceof InvalidTransformationException) {
            return AdminException.conflict(String.valueOf(cause.getMessage()));
        }
        return failure instanceof IOException
                ? new AdminException(
                        AdminException.Reason.FAILED,
                        cause.getMessage()
                                + ". The command can be repeated, on any node that is up")
                : failure;
    }

    @Override
    public List<String> notices() {
        ClusterState state = cluster.state();
        List<String> lines = new ArrayList<>();
        commands.forEach((name, command) ->
                lines.add("This node runs the %s: %s".formatted(name, command.step)));
        state.operations()
                .failovers()
                .forEach((datacenter, failover) -> {
                    String text;
                    if (failover.isReturning()) {
                        text =
                                "The failback of data centre %1$s has not finished; 'nodetool failback %1$s' resumes it";
                    } else if (new SiteLoss(state, datacenter).isFailedOver()) {
                        text =
                                "Data centre %1$s is failed over; 'nodetool failback %1$s' brings it back";
                    } else {
                        text =
                                "The failover of data centre %1$s has not finished; 'nodetool failover %1$s' resumes it";
                    }
                    lines.add(text.formatted(datacenter));
                });
        lines.addAll(SiteLoss.outages(state, cluster::isUp));
        standby.returning(state)
                .forEach(each ->
                        lines.add(
                                "Node %s waits for the failback of data centre %s"
                                        .formatted(each.endpoint(), each.location().dataCenter())));
        Optional.ofNullable(fence.conflict()).ifPresent(lines::add);
        Warnings known = warnings;
        if (known.epoch != state.epoch()) {
            known = new Warnings(state.epoch(), SiteLoss.warnings(state));
            warnings = known;
        }
        lines.addAll(known.lines);
        return lines;
    }

    @Override
    public void close() {
        copies.stop();
        var _ = commandThreads.shutdownNow();
        mergeThreads.shutdown();
        ExecutorFactory.awaitEnd(mergeThreads, END_SECONDS);
    }
}
