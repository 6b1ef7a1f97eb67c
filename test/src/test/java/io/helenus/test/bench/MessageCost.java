package io.helenus.test.bench;

import com.sun.management.OperatingSystemMXBean;
import io.helenus.engine.cluster.messaging.Message;
import io.helenus.engine.cluster.messaging.Messenger;
import io.helenus.engine.cluster.messaging.RequestFailure;
import io.helenus.engine.cluster.messaging.ResponseHandler;
import io.helenus.engine.cluster.messaging.Timing;
import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.engine.cluster.messaging.connection.Hello;
import io.helenus.engine.cluster.messaging.connection.HostDirectory;
import io.helenus.engine.cluster.messaging.connection.InternodeServer;
import io.helenus.engine.cluster.messaging.connection.InternodeTls;
import io.helenus.engine.cluster.messaging.connection.MessagingOptions;
import io.helenus.engine.cluster.messaging.connection.NettyTransport;
import io.helenus.engine.cluster.messaging.connection.Sockets;
import io.helenus.engine.server.transport.IoTransport;
import io.helenus.gossip.Endpoint;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.util.concurrent.EventExecutor;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;

/// CPU of a request and its answer between two nodes in this process, both ends together: what a
/// coordinator pays for each replica beside the replica's own work. Requests begin on the event loops of
/// clients and have to end there, where the client's answer would be written.
///
/// Arguments: requests in flight, bytes of a request, event loops of clients, and `shared` if these are the
/// loops of nodes, too.
public final class MessageCost {
    private static final long WARM_UP_SECONDS = 6;
    private static final int WARM_UP_IN_FLIGHT = 64;
    private static final long SECONDS = 6;
    private static final int MESSAGE_MEMORY = 64 << 20;
    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(2);
    private static final ByteBuffer ANSWER = ByteBuffer.allocate(8);

    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final LongAdder answered = new LongAdder();
    private volatile boolean warm;

    private MessageCost() {}

    private static MultiThreadIoEventLoopGroup loops(int count) {
        return new MultiThreadIoEventLoopGroup(
                count, Executors.defaultThreadFactory(), IoTransport.AUTO.usable().handlers());
    }

    private Messenger node(Endpoint self, MultiThreadIoEventLoopGroup loops) throws IOException {
        IoTransport kind = IoTransport.AUTO.usable();
        Sockets sockets =
                new Sockets(
                        loops,
                        kind.serverChannel(),
                        kind.clientChannel(),
                        InternodeTls.off(loops.ticker()::nanoTime));
        MessagingOptions options = MessagingOptions.of(MESSAGE_MEMORY);
        NettyTransport transport =
                new NettyTransport(
                        "cost",
                        self,
                        HostDirectory.NONE,
                        options,
                        sockets,
                        System::nanoTime,
                        this::later,
                        new SplittableRandom(1),
                        () -> {});
        InternodeServer server = new InternodeServer(sockets, this::later, System::nanoTime);
        server.register(Hello.MESSAGES, options.inboundGreetingsMax(), transport::accept);
        server.listen(self.socketAddress());
        Messenger messenger =
                new Messenger(
                        transport.self(),
                        new Timing(System::nanoTime, () -> 0, this::later, new SplittableRandom(2)),
                        () -> 1,
                        _ -> true);
        messenger.register(Verb.WRITE, (from, message) -> messenger.respond(from, message, ANSWER));
        messenger.start(transport);
        return messenger;
    }

    private void later(long delayNanos, Runnable action) {
        var _ = timer.schedule(action, delayNanos, TimeUnit.NANOSECONDS);
    }

    /// One request after the other, each begun on the same loop.
    private final class Client implements ResponseHandler, Runnable {
        private final Messenger messenger;
        private final Endpoint to;
        private final EventExecutor loop;
        private final ByteBuffer request;
        private final boolean warmsUp;

        Client(Messenger messenger, Endpoint to, EventExecutor loop, int bytes, boolean warmsUp) {
            this.warmsUp = warmsUp;
            this.messenger = messenger;
            this.to = to;
            this.loop = loop;
            request = ByteBuffer.allocate(bytes);
        }

        @Override
        public void run() {
            if (warmsUp && warm) {
                return;
            }
            messenger.request(to, Verb.WRITE, request, TIMEOUT_NANOS, this);
        }

        @Override
        public void onResponse(Endpoint from, Message response) {
            answered.increment();
            if (loop.inEventLoop()) {
                run();
            } else {
                loop.execute(this);
            }
        }

        @Override
        public void onFailure(Endpoint from, RequestFailure failure) {
            System.err.println(failure);
            loop.execute(this);
        }
    }

    private void measure(int inFlight, int bytes, int clientLoops, boolean shared)
            throws IOException, InterruptedException {
        Endpoint here = Endpoint.of("127.0.0.64", 17_064);
        Endpoint there = Endpoint.of("127.0.0.65", 17_064);
        MultiThreadIoEventLoopGroup clients = loops(clientLoops);
        Messenger coordinator = node(here, shared ? clients : loops(clientLoops));
        Messenger replica = node(there, loops(clientLoops));
        List<EventExecutor> executors = new ArrayList<>();
        clients.forEach(executors::add);
        for (int i = 0; i < WARM_UP_IN_FLIGHT + inFlight; i++) {
            EventExecutor loop = executors.get(i % executors.size());
            boolean warmsUp = i < WARM_UP_IN_FLIGHT;
            loop.execute(new Client(coordinator, there, loop, bytes, warmsUp));
        }
        OperatingSystemMXBean system =
                ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
        TimeUnit.SECONDS.sleep(WARM_UP_SECONDS);
        warm = true;
        TimeUnit.SECONDS.sleep(1);
        long count = answered.sum();
        long cpu = system.getProcessCpuTime();
        TimeUnit.SECONDS.sleep(SECONDS);
        count = answered.sum() - count;
        cpu = system.getProcessCpuTime() - cpu;
        System.out.printf(
                "%d in flight, %d bytes, %d loops%s: %.2f us of CPU, %,d requests a second%n",
                inFlight,
                bytes,
                clientLoops,
                shared ? ", shared" : "",
                cpu / 1_000.0 / count,
                count / SECONDS);
        replica.close();
    }

    public static void main(String[] arguments) throws IOException, InterruptedException {
        new MessageCost()
                .measure(
                        Integer.parseInt(arguments[0]),
                        Integer.parseInt(arguments[1]),
                        Integer.parseInt(arguments[2]),
                        arguments.length > 3 && arguments[3].equals("shared"));
        System.exit(0);
    }
}
