package io.helenus.test.simulation.cluster.directed.trigger;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.CqlSessionBuilder;
import com.datastax.oss.driver.api.core.config.DefaultDriverOption;
import com.datastax.oss.driver.api.core.config.DriverConfigLoader;
import com.datastax.oss.driver.api.core.config.ProgrammaticDriverConfigLoaderBuilder;
import com.datastax.oss.driver.api.core.context.DriverContext;
import com.datastax.oss.driver.api.core.session.ProgrammaticArguments;
import com.datastax.oss.driver.internal.core.context.DefaultDriverContext;
import com.datastax.oss.driver.internal.core.context.NettyOptions;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.machine.network.SimulatedChannel;
import io.helenus.test.simulation.machine.network.SimulatedPoller;
import io.helenus.tools.lib.feed.FeedClient;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.util.Timeout;
import io.netty.util.Timer;
import io.netty.util.TimerTask;
import io.netty.util.concurrent.EventExecutorGroup;
import io.netty.util.concurrent.Future;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;

/// Opens a session of the Java driver whose sockets, threads and timers are simulated. It ends with its process.
final class SimulatedDriver extends CqlSessionBuilder {
    private static final int PORT = 9042;

    private final ThreadFactory threads;

    private SimulatedDriver(ThreadFactory threads) {
        this.threads = threads;
    }

    /// With the trigger's timeouts, but with policies that read no clock, because the driver's clocks are real. It would shuffle several
    /// contact points with an unseeded generator.
    static CqlSession connect(SimulatedNode contact, ThreadFactory threads) {
        ProgrammaticDriverConfigLoaderBuilder config =
                DriverConfigLoader.programmaticBuilder()
                        .withDuration(DefaultDriverOption.REQUEST_TIMEOUT, Duration.ofSeconds(15))
                        .withDuration(
                                DefaultDriverOption.RECONNECTION_BASE_DELAY, Duration.ofMillis(200))
                        .withDuration(
                                DefaultDriverOption.RECONNECTION_MAX_DELAY, Duration.ofSeconds(2))
                        .withDuration(DefaultDriverOption.CONFIG_RELOAD_INTERVAL, Duration.ZERO)
                        .withString(DefaultDriverOption.REQUEST_CONSISTENCY, "LOCAL_QUORUM")
                        .withString(DefaultDriverOption.PROTOCOL_VERSION, "V4")
                        .withString(
                                DefaultDriverOption.LOAD_BALANCING_POLICY_CLASS,
                                "BasicLoadBalancingPolicy")
                        .withString(
                                DefaultDriverOption.TIMESTAMP_GENERATOR_CLASS,
                                "ServerSideTimestampGenerator")
                        .withBoolean(DefaultDriverOption.METADATA_SCHEMA_ENABLED, false)
                        .withInt(DefaultDriverOption.SESSION_LEAK_THRESHOLD, 0);
        FeedClient.speculate(config);
        return new SimulatedDriver(threads)
                .addContactPoint(new InetSocketAddress(contact.host.address, PORT))
                .withConfigLoader(config.build())
                .build();
    }

    @Override
    protected DriverContext buildContext(
            DriverConfigLoader loader, ProgrammaticArguments arguments) {
        return new DefaultDriverContext(loader, arguments) {
            @Override
            protected NettyOptions buildNettyOptions() {
                return new Options(
                        new MultiThreadIoEventLoopGroup(1, threads, SimulatedPoller::new));
            }
        };
    }

    /// One event loop does the I/O, the driver's administration and the timeouts.
    private record Options(EventLoopGroup ioEventLoopGroup) implements NettyOptions, Timer {
        @Override
        public Class<? extends Channel> channelClass() {
            return SimulatedChannel.class;
        }

        @Override
        public EventExecutorGroup adminEventExecutorGroup() {
            return ioEventLoopGroup;
        }

        @Override
        public ByteBufAllocator allocator() {
            return new UnpooledByteBufAllocator(false);
        }

        @Override
        public void afterBootstrapInitialized(Bootstrap bootstrap) {}

        @Override
        public void afterChannelInitialized(Channel channel) {}

        @Override
        public Future<Void> onClose() {
            return ioEventLoopGroup.next().newSucceededFuture(null);
        }

        @Override
        public Timer getTimer() {
            return this;
        }

        @Override
        public Timeout newTimeout(TimerTask task, long delay, TimeUnit unit) {
            return new LoopTimeout(this, task, unit.toNanos(delay));
        }

        @Override
        public Set<Timeout> stop() {
            return Set.of();
        }
    }

    private static final class LoopTimeout implements Timeout {
        private final Timer timer;
        private final TimerTask task;
        private final Future<?> scheduled;

        LoopTimeout(Options options, TimerTask task, long nanos) {
            timer = options;
            this.task = task;
            scheduled =
                    options.ioEventLoopGroup.schedule(
                            () -> {
                                task.run(this);
                                return true;
                            },
                            nanos,
                            TimeUnit.NANOSECONDS);
        }

        @Override
        public Timer timer() {
            return timer;
        }

        @Override
        public TimerTask task() {
            return task;
        }

        @Override
        public boolean isExpired() {
            return scheduled.isSuccess();
        }

        @Override
        public boolean isCancelled() {
            return scheduled.isCancelled();
        }

        @Override
        public boolean cancel() {
            return scheduled.cancel(false);
        }
    }
}
