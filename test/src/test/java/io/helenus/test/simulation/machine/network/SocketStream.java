package io.helenus.test.simulation.machine.network;

import static io.helenus.test.simulation.machine.World.MILLI;
import static io.helenus.test.simulation.machine.World.SECOND;

import io.helenus.engine.server.bulkload.BlockingSocket;
import io.helenus.test.simulation.machine.World;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/// A blocking connection of the calling process. One thread at a time.
public final class SocketStream extends BlockingSocket {
    private final World world = World.current();
    private final SimulatedSocket socket;
    private final Semaphore changes = new Semaphore(0);
    private long timeoutNanos = SECOND;

    public SocketStream(InetSocketAddress address) throws IOException {
        socket = world.network.open(world.process(), address);
        socket.setListener(changes::release);
        world.network.connect(socket);
        await(socket::isConnected);
        if (!socket.isConnected()) {
            close();
            throw new ConnectException("Connection refused");
        }
    }

    /// Of each read. The connection is closed after a timeout.
    public void setTimeout(long nanos) {
        timeoutNanos = nanos;
    }

    @Override
    public void setTimeoutMillis(int millis) {
        setTimeout(millis * MILLI);
    }

    @Override
    public void write(byte[] bytes, int length) {
        write(Arrays.copyOf(bytes, length));
    }

    public boolean isOpen() {
        return !socket.isClosed() && !socket.isAtEnd();
    }

    public void write(byte[] bytes) {
        socket.send(bytes);
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        if (length == 0) {
            return 0;
        }
        await(() -> !socket.received.isEmpty());
        ByteBuffer first = socket.received.peek();
        if (first == null) {
            return -1;
        }
        int count = Math.min(length, first.remaining());
        first.get(target, offset, count);
        if (!first.hasRemaining()) {
            socket.received.remove();
        }
        return count;
    }

    private void await(BooleanSupplier condition) throws IOException {
        try {
            while (!condition.getAsBoolean() && !socket.isAtEnd()) {
                if (!changes.tryAcquire(timeoutNanos, TimeUnit.NANOSECONDS)) {
                    close();
                    throw socket.isConnected()
                            ? new SocketTimeoutException("No response from " + socket.remote)
                            : new ConnectException("Connection timed out");
                }
            }
        } catch (InterruptedException e) {
            throw new IOException(e);
        }
    }

    @Override
    public void close() {
        socket.close();
    }
}
