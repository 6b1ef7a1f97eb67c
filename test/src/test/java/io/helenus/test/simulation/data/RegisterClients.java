package io.helenus.test.simulation.data;

import static io.helenus.engine.coordinator.ConsistencyLevel.ALL;
import static io.helenus.engine.coordinator.ConsistencyLevel.ANY;
import static io.helenus.engine.coordinator.ConsistencyLevel.ONE;
import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.engine.coordinator.ConsistencyLevel.SERIAL;

import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.error.CqlException;
import io.helenus.engine.error.ErrorCode;
import io.helenus.test.crash.Register;
import java.util.List;

/// Change rows by conditional writes alone, and read them at SERIAL: one order of all that must explain what each of
/// them was told.
final class RegisterClients extends Clients {
    static final String NAME = "registers";
    static final String TABLE = "CREATE TABLE registers (p int PRIMARY KEY, v int)";
    private static final String SELECT = "SELECT v FROM registers WHERE p = ?";

    /// At which what was decided is written: it is decided whatever they say.
    private static final List<ConsistencyLevel> LEVELS = List.of(ANY, ONE, QUORUM, ALL);

    private static final int REGISTERS = 2;
    private static final int FIRST = 0;

    private final Register[] registers = new Register[REGISTERS];
    private final int[] known = new int[REGISTERS]; // what one of them has seen last
    private int lastValue = FIRST;
    private long lastMoment;

    RegisterClients(DataCluster cluster) {
        super(cluster);
        for (int i = 0; i < REGISTERS; i++) {
            registers[i] = new Register(FIRST);
        }
    }

    @Override
    void prepare(QuietReader quiet) {
        for (int p = 0; p < REGISTERS; p++) {
            Answer _ =
                    quiet.read(
                            Query.of(
                                    ALL,
                                    "INSERT INTO registers (p, v) VALUES (?, ?) IF NOT EXISTS",
                                    p,
                                    FIRST));
        }
    }

    /// In the order in which things happen, no two at the same time.
    private long moment() {
        return ++lastMoment;
    }

    @Override
    public void act() {
        int p = simulation.happens(0.8) ? 0 : 1; // so that they often meet
        if (simulation.happens(0.7)) {
            change(p, known[p], ++lastValue);
        } else {
            read(p);
        }
    }

    private void change(int p, int from, int to) {
        long begun = moment();
        ConsistencyLevel level = LEVELS.get(simulation.random.nextInt(LEVELS.size()));
        Query query =
                Query.of(level, "UPDATE registers SET v = ? WHERE p = ? IF v = ?", to, p, from);
        cluster.ask(
                query,
                new Reply() {
                    @Override
                    public void answered(Answer answer) {
                        if (answer.isApplied()) {
                            known[p] = to;
                            String wrong = registers[p].changed(begun, moment(), from, to);
                            if (wrong != null) {
                                throw failure(query, wrong);
                            }
                        } else if (answer.rows().getFirst().length == 1) {
                            throw failure(query, "there is no row any more");
                        } else {
                            saw(p, begun, answer.rows().getFirst()[1]);
                        }
                        done();
                    }

                    /// Its kind tells what has become of the change.
                    @Override
                    public void failed(CqlException why) {
                        if (why.code() == ErrorCode.CAS_WRITE_UNKNOWN) {
                            lost();
                            return;
                        }
                        if (why instanceof CqlException.Request request
                                && request.writeType().equals("SIMPLE")) {
                            String wrong = registers[p].changed(begun, moment(), from, to);
                            if (wrong != null) {
                                throw failure(query, wrong);
                            }
                        } // else it is not applied
                        done();
                    }

                    /// Others may finish it at any time.
                    @Override
                    public void lost() {
                        registers[p].mayHaveChanged(begun, Long.MAX_VALUE, from, to);
                        done();
                    }
                });
    }

    private void saw(int p, long begun, long value) {
        known[p] = (int) value;
        registers[p].saw(begun, moment(), (int) value);
    }

    private void read(int p) {
        long begun = moment();
        cluster.ask(
                Query.of(SERIAL, SELECT, p),
                new Reply() {
                    @Override
                    public void answered(Answer answer) {
                        saw(p, begun, answer.rows().getFirst()[0]);
                        done();
                    }

                    @Override
                    public void failed(CqlException why) {
                        done();
                    }

                    @Override
                    public void lost() {
                        done();
                    }
                });
    }

    @Override
    public void requireEqualReplicas(QuietReader quiet, String when) {
        quiet.requireEqualReplicas(SELECT, REGISTERS, when);
    }

    @Override
    public void checkEnd(QuietReader quiet) {
        for (int p = 0; p < REGISTERS; p++) {
            Query query = Query.of(SERIAL, SELECT, p);
            int last = (int) quiet.read(query).rows().getFirst()[0];
            String wrong = registers[p].wrong(last);
            if (wrong != null) {
                throw failure(query, wrong);
            }
            Answer _ = quiet.read(Query.of(ALL, SELECT, p));
        }
    }
}
