package io.helenus.test.simulation.cluster.directed;

import static io.helenus.test.simulation.machine.World.MILLI;
import static io.helenus.test.simulation.machine.World.SECOND;

import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.engine.storage.StorageEngine;
import io.helenus.test.simulation.cluster.Scenario;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.model.Disturbance;
import io.helenus.test.simulation.machine.World;
import io.helenus.test.simulation.machine.network.MessageFilter;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// The network and disk faults of a [Script]. [SimulatedNode] has those of processes.
public final class ScriptedFaults {
    /// Lasts until it is closed.
    public interface Fault extends AutoCloseable {
        @Override
        void close();
    }

    private final Scenario scenario;
    private final World world;

    ScriptedFaults(Scenario scenario) {
        this.scenario = scenario;
        world = scenario.world;
    }

    public Fault filter(MessageFilter filter) {
        world.network.filters.add(filter);
        return () -> world.network.filters.remove(filter);
    }

    public Fault drop(Predicate<MessageFilter.Frame> isLost) {
        return filter(frame -> isLost.test(frame) ? MessageFilter.DROP : MessageFilter.DELIVER);
    }

    /// The observer sees each internode message when it is sent.
    public void observe(Consumer<MessageFilter.Frame> observer) {
        filter(frame -> {
            observer.accept(frame);
            return MessageFilter.DELIVER;
        });
    }

    /// Drops all requests of a verb.
    public Fault drop(Verb verb) {
        return drop(frame -> frame.verb() == verb && !frame.isResponse());
    }

    /// Fails requests at once.
    public Fault fail(Predicate<MessageFilter.Frame> fails) {
        return filter(frame ->
                !frame.isResponse() && fails.test(frame)
                        ? MessageFilter.FAIL
                        : MessageFilter.DELIVER);
    }

    /// Makes coordinators send each proposal and its commit as separate requests, of the verbs `PAXOS` and `WRITE`.
    public Fault failEarlyCommits() {
        return fail(frame -> frame.isRequest(Verb.EARLY_COMMIT));
    }

    /// Keeps a node from reading other replicas. It cannot catch up, and its reads at `ONE` show its own copy.
    public Fault failRemoteReads(SimulatedNode node) {
        List<Verb> reads = List.of(Verb.READ, Verb.READ_DIGEST, Verb.REPAIR);
        return fail(frame -> frame.from().equals(node.host) && reads.contains(frame.verb()));
    }

    /// Drops all messages between a node and its peers. Clients still reach it.
    public Fault isolate(SimulatedNode node) {
        return drop(frame -> frame.from().equals(node.host) || frame.to().equals(node.host));
    }

    /// Returns once the node has had the time to check its free disk space.
    public Fault fillDisk(SimulatedNode node) {
        Disturbance disturbance = scenario.health.begin(Disturbance.Kind.FULL_DISK, node);
        node.disk.setFull(true);
        world.sleep(11 * SECOND);
        return () -> {
            node.disk.setFull(false);
            disturbance.end();
        };
    }

    /// What a node does when its free disk space is low, but at once. It can still write its other files.
    public Fault rejectWrites(SimulatedNode node) {
        StorageEngine storage = node.node().storage();
        storage.refuseWrites("test", "the disk is full");
        return () -> storage.allowWrites("test");
    }

    /// Blocks each read, write and fsync.
    public Fault hangDisk(SimulatedNode node) {
        node.disk.setHung(true);
        return () -> node.disk.setHung(false);
    }

    /// Blocks each fsync and each change of a directory.
    public Fault stallDisk(SimulatedNode node) {
        AtomicBoolean hasEnded = new AtomicBoolean();
        node.disk.setObserver(_ -> {
            while (!hasEnded.get()) {
                world.sleep(10 * MILLI);
            }
        });
        return () -> hasEnded.set(true);
    }
}
