package io.helenus.test.bench;

import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.EOFException;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.concurrent.FutureTask;

/// What this machine charges for memory accesses and system calls alone, without a database. Prints the medians of
/// five rounds as a table.
public final class HardwareFloor {
    private static final int ROUNDS = 5;
    private static final int INTS_PER_CACHE_LINE = 16;
    private static final int LOADS = 2_000_000;
    private static final int EXCHANGES = 10_000;
    private static final int REQUEST_BYTES = 64;
    private static final int FILE_BYTES = 128 << 20;
    private static final int BLOCK_BYTES = 4 << 10;
    private static final int FILE_READS = 100_000;

    private interface Measurement {
        double micros() throws Exception;
    }

    private HardwareFloor() {}

    public static void main(String[] arguments) throws Exception {
        System.out.println("| work | CPU, µs |\n|---|---:|");
        for (int mebibytes : new int[] {4, 256}) {
            int[] cycle = randomCycle(mebibytes);
            print("a dependent load within %d MiB".formatted(mebibytes), () -> chase(cycle));
        }
        print("a request alone, response of 130 bytes", () -> serve(1, 130));
        print("one of 16 pipelined requests, 130 bytes", () -> serve(16, 130));
        print("one of 16 pipelined requests, 3,500 bytes", () -> serve(16, 3500));
        printFileRead();
    }

    private static void print(String work, Measurement measurement) throws Exception {
        double[] rounds = new double[ROUNDS];
        for (int i = 0; i < ROUNDS; i++) {
            rounds[i] = measurement.micros();
        }
        Arrays.sort(rounds);
        System.out.printf("| %s | %.3f |%n", work, rounds[ROUNDS / 2]);
    }

    private static void printFileRead() throws Exception {
        Path path = Files.createTempFile("helenus-floor", null);
        try (FileChannel file = FileChannel.open(path, READ, WRITE, DELETE_ON_CLOSE)) {
            ByteBuffer block = ByteBuffer.allocateDirect(BLOCK_BYTES);
            while (file.position() < FILE_BYTES) {
                file.write(block.clear());
            }
            print("a random read of 4 KiB from the page cache", () -> readBlocks(file, block));
        }
    }

    private static double readBlocks(FileChannel file, ByteBuffer block) throws IOException {
        SplittableRandom random = new SplittableRandom(1);
        double start = cpuMicros();
        for (int i = 0; i < FILE_READS; i++) {
            file.read(block.clear(), random.nextInt(FILE_BYTES - BLOCK_BYTES));
        }
        return (cpuMicros() - start) / FILE_READS;
    }

    /// Each cache line holds the index of the next one. Sattolo's shuffle makes them one cycle.
    private static int[] randomCycle(int mebibytes) {
        int[] next = new int[(mebibytes << 20) / Integer.BYTES];
        Arrays.setAll(next, i -> i);
        SplittableRandom random = new SplittableRandom(1);
        for (int line = next.length / INTS_PER_CACHE_LINE - 1; line > 0; line--) {
            int at = line * INTS_PER_CACHE_LINE;
            int other = random.nextInt(line) * INTS_PER_CACHE_LINE;
            int swapped = next[at];
            next[at] = next[other];
            next[other] = swapped;
        }
        return next;
    }

    private static double chase(int[] next) {
        double start = cpuMicros();
        int at = 0;
        for (int i = 0; i < LOADS; i++) {
            at = next[at];
        }
        if (at % INTS_PER_CACHE_LINE != 0) { // also keeps the loop from being optimized away
            throw new IllegalStateException("Index " + at + " is not the start of a cache line");
        }
        return (cpuMicros() - start) / LOADS;
    }

    /// The CPU of a thread that waits for requests on a loopback socket, reads them and writes the responses.
    private static double serve(int pipelined, int responseBytes) throws Exception {
        try (ServerSocketChannel listener =
                        ServerSocketChannel.open()
                                .bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
                SocketChannel client = SocketChannel.open(listener.getLocalAddress());
                SocketChannel server = listener.accept();
                Selector selector = Selector.open()) {
            server.socket().setTcpNoDelay(true);
            client.socket().setTcpNoDelay(true);
            server.configureBlocking(false).register(selector, SelectionKey.OP_READ);
            FutureTask<Void> requests =
                    new FutureTask<>(() -> request(client, pipelined, responseBytes));
            Thread.ofPlatform().daemon().start(requests);
            ByteBuffer in = ByteBuffer.allocateDirect(pipelined * REQUEST_BYTES);
            ByteBuffer out = ByteBuffer.allocateDirect(pipelined * responseBytes);
            double start = cpuMicros();
            for (int i = 0; i < EXCHANGES; i++) {
                for (in.clear(); in.hasRemaining(); read(server, in)) {
                    selector.select(_ -> {});
                }
                write(server, out);
            }
            double micros = cpuMicros() - start;
            requests.get();
            return micros / EXCHANGES / pipelined;
        }
    }

    private static Void request(SocketChannel client, int pipelined, int responseBytes)
            throws IOException {
        ByteBuffer out = ByteBuffer.allocateDirect(pipelined * REQUEST_BYTES);
        ByteBuffer in = ByteBuffer.allocateDirect(pipelined * responseBytes);
        for (int i = 0; i < EXCHANGES; i++) {
            write(client, out);
            in.clear();
            while (in.hasRemaining()) {
                read(client, in);
            }
        }
        return null;
    }

    private static void read(SocketChannel channel, ByteBuffer buffer) throws IOException {
        if (channel.read(buffer) < 0) {
            throw new EOFException("The other end closed the connection");
        }
    }

    private static void write(SocketChannel channel, ByteBuffer buffer) throws IOException {
        buffer.clear();
        while (buffer.hasRemaining()) {
            channel.write(buffer);
        }
    }

    private static double cpuMicros() {
        return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() / 1000.0;
    }
}
