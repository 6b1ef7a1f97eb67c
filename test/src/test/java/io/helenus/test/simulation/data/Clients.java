package io.helenus.test.simulation.data;

import static io.helenus.test.simulation.Simulation.MILLI;

import io.helenus.test.simulation.Simulation;

/// Clients that each do one thing after the other, through any node, and note what they were told.
public abstract class Clients {
    private static final long PAUSE_NANOS_MIN = MILLI / 10;
    private static final long PAUSE_NANOS_MAX = 500 * MILLI;

    public final DataCluster cluster;
    public final Simulation simulation;
    private boolean stopped;
    private int busy;
    private int requests;

    public Clients(DataCluster cluster) {
        this.cluster = cluster;
        simulation = cluster.simulation;
    }

    /// Writes what there is before all else.
    void prepare(QuietReader quiet) {}

    public void begin(int count) {
        stopped = false;
        for (int i = 0; i < count; i++) {
            simulation.after(simulation.between(0, PAUSE_NANOS_MAX), this::next);
        }
    }

    private void next() {
        if (!stopped) {
            busy++;
            act();
        }
    }

    /// Asks for something, and then calls [#done].
    public abstract void act();

    public void done() {
        busy--;
        requests++;
        // Often right after what others do, and sometimes much later.
        simulation.after(simulation.spread(PAUSE_NANOS_MIN, PAUSE_NANOS_MAX), this::next);
    }

    /// They end what they have begun.
    public void stop() {
        stopped = true;
    }

    /// Whether a node writes to others only while a client of its own waits for that.
    public boolean leadThemselves() {
        return true;
    }

    public boolean areIdle() {
        return busy == 0;
    }

    int requests() {
        return requests;
    }

    /// Waits for what nodes have still to do with their writes, when all have their answers and see each other.
    void settle(QuietReader quiet) {}

    /// Does nothing for clients that promise nothing about single replicas.
    public void requireEqualReplicas(QuietReader reader, String when) {}

    /// Reads from all replicas what is there in the end, when all is quiet.
    public abstract void checkEnd(QuietReader reader);

    Simulation.Failure failure(Query query, String what) {
        return simulation.failure(query + ": " + what);
    }
}
