package io.helenus.test.simulation.data;

import static io.helenus.test.simulation.Simulation.MILLI;
import static io.helenus.test.simulation.Simulation.SECOND;

import io.helenus.commitlog.SyncMode;
import io.helenus.test.simulation.SimulatedNetwork.Weather;
import io.helenus.test.simulation.Simulation;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What befalls the nodes of a scenario. Each scenario has kinds of its own, so that some faults meet requests which others
/// would have ended before.
public final class Faults {
    private static final Weather UNSTEADY = new Weather(0, 0, MILLI / 10, 25 * MILLI);
    private static final Weather BAD = new Weather(0.03, 0, MILLI / 10, 60 * MILLI);
    private static final int MESSAGES_MAX = 12;
    private static final int HEALING_SECONDS_MAX = 90;
    private static final Weather SLOW = new Weather(0, 0, MILLI, 400 * MILLI);

    /// When processes end.
    private enum Ends {
        NEVER,
        /// When they have nothing to do for clients.
        IDLE,
        ANY_TIME,
        /// And there are no other faults.
        OFTEN
    }

    private final DataCluster cluster;
    private final Simulation simulation;
    private final List<Runnable> kinds = new ArrayList<>();
    private final Ends ends;
    private final boolean mayLosePower;
    private final boolean forcesAll;
    private final boolean losesWrites;
    private boolean spareDisks = true;
    private @Nullable DataNode damaged; // one at most: others have what it had
    private int round; // of faults; those of earlier ones come no more

    /// @param forcesAll whether clients only do what is forced in any case
    /// @param losesWrites whether replicas often do not hear of a write
    public Faults(DataCluster cluster, boolean forcesAll, boolean losesWrites) {
        this.losesWrites = losesWrites;
        this.cluster = cluster;
        simulation = cluster.simulation;
        // What is acknowledged before it is forced may be lost with the power.
        mayLosePower = forcesAll || cluster.syncMode() != SyncMode.PERIODIC;
        this.forcesAll = forcesAll;
        ends = Ends.values()[simulation.random.nextInt(Ends.values().length)];
        switch (ends) {
            case NEVER -> {}
            case IDLE -> kinds.add(this::restart);
            case ANY_TIME, OFTEN -> kinds.add(this::kill);
        }
        if (ends == Ends.OFTEN && forcesAll) {
            kinds.add(cluster.ambush::set);
            kinds.add(cluster.ambush::set);
        }
        if (ends == Ends.OFTEN) {
            return;
        }
        if (ends != Ends.IDLE && simulation.happens(0.5)) { // else one is not idle when it seems so
            kinds.add(this::pause);
        }
        if (simulation.happens(0.5)) {
            kinds.add(this::cut);
        }
        if (simulation.happens(0.5)) {
            kinds.add(this::flush);
        }
        if (simulation.happens(0.3)) {
            kinds.add(() -> cluster.anyNode().setClock());
        }
        if (simulation.happens(0.25)) {
            spareDisks = false;
            kinds.add(this::fillDisk);
        }
        if (!forcesAll && !cluster.hasOneReplica() && simulation.happens(0.25)) {
            spareDisks = false;
            damaged = cluster.anyNode();
            kinds.add(this::damage);
        }
    }

    /// Whether all that a replica has not taken is kept for it, however processes ended.
    public boolean spareHints(Clients of) {
        return cluster.keepsHints()
                && spareDisks
                && (ends == Ends.NEVER || ends == Ends.IDLE && of.leadThemselves());
    }

    /// Whether a node may lose rows that others count on.
    public boolean damageFiles() {
        return damaged != null;
    }

    boolean areCrashes() {
        return ends == Ends.OFTEN;
    }

    public void begin() {
        if (ends == Ends.OFTEN && simulation.happens(0.7)) {
            cluster.network.setWeather(UNSTEADY);
        } else if (simulation.happens(0.3)) {
            cluster.network.setWeather(simulation.happens(0.5) ? BAD : SLOW);
        }
        if (simulation.happens(0.3)) {
            cluster.setBrokenConnections(0.02);
        }
        cluster.setLostWrites(losesWrites ? 0.3 : 0);
        if (!kinds.isEmpty()) {
            next(++round);
        }
    }

    private void next(int ofRound) {
        simulation.after(
                simulation.spread(100 * MILLI, (ends == Ends.OFTEN ? 2 : 8) * SECOND),
                () -> {
                    if (round == ofRound) {
                        kinds.get(simulation.random.nextInt(kinds.size())).run();
                        next(ofRound);
                    }
                });
    }

    /// Most often right after the node has said something: what was under way then is what matters.
    private void kill() {
        DataNode node = cluster.anyNode();
        int during = round;
        if (simulation.happens(0.3)) { // what it says in its last moments nobody hears
            cluster.nodes.forEach(other -> cluster.network.block(node.index, other.index));
            simulation.after(
                    simulation.between(MILLI, 500 * MILLI),
                    () -> {
                        if (round == during) {
                            kill(node);
                            cluster.network.healAll();
                        }
                    });
            return;
        }
        cluster.onceSent(
                node,
                1 + simulation.random.nextInt(MESSAGES_MAX),
                () ->
                        simulation.after(
                                simulation.between(0, 2 * MILLI),
                                () -> {
                                    if (round == during) {
                                        kill(node);
                                    }
                                }));
    }

    private void kill(DataNode node) {
        node.kill(mayLosePower && simulation.happens(forcesAll ? 0.9 : 0.5));
        long downMax = ends == Ends.OFTEN ? 200 * MILLI : 10 * SECOND;
        simulation.after(simulation.spread(MILLI, downMax), node::start);
    }

    private void restart() {
        if (cluster.hasAvoided()) {
            return;
        }
        DataNode node = cluster.anyNode();
        boolean isAlone = simulation.happens(0.5);
        int during = round;
        endWhenIdle(
                node,
                () -> {
                    if (isAlone) {
                        simulation.after(simulation.spread(MILLI, 10 * SECOND), node::start);
                    } else {
                        simulation.after(
                                simulation.spread(500 * MILLI, 4 * SECOND),
                                () -> {
                                    if (round == during) {
                                        restartKeeper(node);
                                    }
                                });
                    }
                });
    }

    /// Before a node is back, one that keeps writes for it ends, too.
    private void restartKeeper(DataNode down) {
        DataNode keeper = keeperOfHints();
        if (keeper == null || cluster.hasAvoided()) {
            down.start();
            return;
        }
        endWhenIdle(
                keeper,
                () ->
                        simulation.after(
                                simulation.spread(MILLI, 2 * SECOND),
                                () -> {
                                    keeper.start();
                                    simulation.after(
                                            simulation.spread(MILLI, 2 * SECOND), down::start);
                                }));
    }

    /// First its clients go elsewhere, and all that it has sent is answered or too late.
    private void endWhenIdle(DataNode node, Runnable then) {
        int during = round;
        cluster.setAvoided(node);
        simulation.after(
                3 * SECOND,
                () -> {
                    if (round == during) {
                        node.kill(false);
                        cluster.setAvoided(null);
                        then.run();
                    }
                });
    }

    private @Nullable DataNode keeperOfHints() {
        for (DataNode node : cluster.nodes) {
            NodeProcess process = node.process();
            if (process != null && !process.hasNoHints()) {
                return node;
            }
        }
        return null;
    }

    private void pause() {
        cluster.anyNode().pause(simulation.spread(20 * MILLI, 4 * SECOND));
    }

    /// Some links of a node, in one direction or both.
    private void cut() {
        int cut = cluster.anyNode().index;
        boolean in = simulation.random.nextBoolean();
        boolean out = !in || simulation.random.nextBoolean();
        for (DataNode other : cluster.nodes) {
            if (simulation.happens(0.7)) {
                if (in) {
                    cluster.network.block(other.index, cut);
                }
                if (out) {
                    cluster.network.block(cut, other.index);
                }
            }
        }
        simulation.say(() -> "links of node" + cut + " are cut");
        simulation.after(simulation.spread(100 * MILLI, 8 * SECOND), cluster.network::healAll);
    }

    private void flush() {
        flush(cluster.anyNode());
    }

    private void flush(DataNode node) {
        NodeProcess process = node.process();
        if (process != null) {
            simulation.say(() -> process.node + " flushes");
            var _ = process.storage().engine().flushAll();
        }
    }

    private void fillDisk() {
        DataNode node = cluster.anyNode();
        simulation.say(() -> "the disk of " + node + " is full");
        node.disk.setFull(true);
        simulation.after(
                simulation.spread(100 * MILLI, 8 * SECOND), () -> node.disk.setFull(false));
    }

    /// A file of a table that clients write to other than conditionally: votes would be lost with it.
    private void damage() {
        DataNode node = damaged;
        if (node == null) {
            return;
        }
        Path tables = NodeStorage.DATA.resolve(DataCluster.KEYSPACE);
        Path file =
                node.disk.damage(each ->
                        each.startsWith(tables)
                                && each.toString().endsWith(".sst")
                                && !each.toString().contains("registers"));
        if (file == null) {
            flush(node);
        } else {
            simulation.say(() -> node + " has a damaged file: " + file);
            if (!cluster.keepsHints()) {
                cluster.loseRows();
            }
        }
    }

    /// An operator gives up what is damaged: the node then streams its ranges from the other replicas.
    public void giveUpDamaged() {
        NodeProcess process = damaged == null ? null : damaged.process();
        if (process != null) {
            cluster.await(
                    "known damage is healed", HEALING_SECONDS_MAX, process.storage()::isHealed);
            simulation.runFor(SECOND); // until the new files are compacted
            process.storage().giveUpDamaged();
            cluster.await(
                    "discarded files are healed", HEALING_SECONDS_MAX, process.storage()::isHealed);
        }
    }

    /// All runs again, and reaches all.
    public void end() {
        round++;
        cluster.ambush.end();
        cluster.setAvoided(null);
        cluster.network.healAll();
        cluster.network.setWeather(Weather.FINE);
        cluster.setBrokenConnections(0);
        cluster.setLostWrites(0);
        cluster.nodes.forEach(node -> node.disk.setFull(false));
        cluster.nodes.forEach(DataNode::start);
    }
}
