package io.helenus.test.bench.shapes;

import static io.helenus.test.bench.shapes.Values.batch;
import static io.helenus.test.bench.shapes.Values.bytes;

import com.datastax.oss.driver.api.core.cql.Statement;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/// Passes jobs through one partition. Each step appends a batch, reads a batch from the head without a lower bound,
/// checks it, and deletes it.
final class QueueWorkload {
    /// How the consumer deletes a batch.
    enum Deletion {
        /// Everything up to its last job.
        RANGE,
        /// From its first job to its last, so that the range tombstones do not overlap.
        SLICE,
        /// Each job by its key.
        ROWS
    }

    private static final Table TABLE = Table.empty("queue", PartitionShapes.WIDE);
    private static final String INSERT = "INSERT INTO shapes.queue (k,c,v) VALUES (0,?,?)";
    private static final String SELECT = "SELECT c, v FROM shapes.queue WHERE k=0 LIMIT ?";
    private static final String DELETE = "DELETE FROM shapes.queue WHERE k=0 AND ";
    private static final int BACKLOG_BATCHES = 10;
    private static final int PARTS = 10;

    private final Server server;
    private final Deletion deletion;
    private final int batchJobs;
    private int head;
    private int tail;

    QueueWorkload(Server server, Deletion deletion, int batchJobs) {
        this.server = server;
        this.deletion = deletion;
        this.batchJobs = batchJobs;
    }

    /// Warms up with a fifth of the jobs, starts again, and prints the CPU time per job of each tenth.
    ///
    /// @return the cost of the last tenth divided by that of the first
    double run(int jobs) throws IOException {
        int steps = Math.ceilDiv(jobs, PARTS * batchJobs);
        server.load(TABLE, 0);
        reset();
        System.out.printf("queue %-10s warm-up  %s%n", server.name, measure(2 * steps));
        reset();
        List<Measurement> parts = new ArrayList<>();
        while (parts.size() < PARTS) {
            parts.add(measure(steps));
            System.out.printf(
                    "queue %-10s tenth %2s %s%n", server.name, parts.size(), parts.getLast());
        }
        server.truncate(TABLE);
        return parts.getLast().micros() / parts.getFirst().micros();
    }

    private void reset() {
        server.truncate(TABLE);
        head = tail;
        for (int i = 0; i < BACKLOG_BATCHES; i++) {
            produce();
        }
    }

    private Measurement measure(int steps) throws IOException {
        CpuTimes before = server.cpu();
        long start = System.nanoTime();
        for (int i = 0; i < steps; i++) {
            produce();
            consume();
        }
        return new Measurement(
                (long) steps * batchJobs,
                (System.nanoTime() - start) / 1e9,
                server.cpu().since(before));
    }

    private void produce() {
        server.session.execute(batch(batchJobs, i -> server.bind(INSERT, tail + i, bytes(100))));
        tail += batchJobs;
    }

    private void consume() {
        int last = head + batchJobs - 1;
        List<Integer> jobs =
                server.session
                        .execute(server.bind(SELECT, batchJobs))
                        .map(row -> row.getInt(0))
                        .all();
        if (!jobs.equals(IntStream.rangeClosed(head, last).boxed().toList())) {
            throw new IllegalStateException(
                    "Expected jobs %s to %s, but read %s".formatted(head, last, jobs));
        }
        Statement<?> delete =
                switch (deletion) {
                    case RANGE -> server.bind(DELETE + "c<=?", last);
                    case SLICE -> server.bind(DELETE + "c>=? AND c<=?", head, last);
                    case ROWS -> batch(batchJobs, i -> server.bind(DELETE + "c=?", head + i));
                };
        server.session.execute(delete);
        head = last + 1;
    }
}
