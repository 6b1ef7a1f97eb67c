package io.helenus.shell.client;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.config.DefaultDriverOption;
import com.datastax.oss.driver.api.core.config.DriverConfigLoader;
import com.datastax.oss.driver.api.core.context.DriverContext;
import com.datastax.oss.driver.api.core.session.ProgrammaticArguments;
import com.datastax.oss.driver.api.core.session.SessionBuilder;
import com.datastax.oss.driver.internal.core.context.DefaultDriverContext;
import com.datastax.oss.driver.internal.core.context.DefaultNettyOptions;
import com.datastax.oss.driver.internal.core.context.NettyOptions;
import io.helenus.tls.TlsProbe;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.time.Duration;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.Nullable;

/// Builds sessions of the Java driver that can use TLS wherever it is offered. Each connection decides for itself, because
/// the nodes of a cluster differ while TLS is rolled out. The Kafka connector compiles this file for Java 17.
public class TlsSessionBuilder<B extends SessionBuilder<B, CqlSession>>
        extends SessionBuilder<B, CqlSession> {
    /// Creates the client engine for a node. It may block.
    public interface Engines {
        SSLEngine create(InetSocketAddress node) throws IOException;
    }

    private @Nullable Engines preferred;

    /// Uses TLS for the nodes that [TlsProbe#choosesTls] selects.
    public void preferTls(Engines engines) {
        preferred = engines;
    }

    @Override
    protected DriverContext buildContext(
            DriverConfigLoader configLoader, ProgrammaticArguments arguments) {
        return new Context(configLoader, arguments);
    }

    @Override
    protected CqlSession wrap(CqlSession session) {
        return session;
    }

    /// Adds the probe to each new channel.
    protected class Context extends DefaultDriverContext {
        protected Context(DriverConfigLoader configLoader, ProgrammaticArguments arguments) {
            super(configLoader, arguments);
        }

        @Override
        protected NettyOptions buildNettyOptions() {
            Engines engines = preferred;
            if (engines == null) {
                return super.buildNettyOptions();
            }
            Duration timeout =
                    getConfig()
                            .getDefaultProfile()
                            .getDuration(DefaultDriverOption.CONNECTION_CONNECT_TIMEOUT);
            return new DefaultNettyOptions(this) {
                @Override
                public void afterChannelInitialized(Channel channel) {
                    channel.pipeline().addFirst(new Negotiation(engines, (int) timeout.toMillis()));
                }
            };
        }
    }

    /// Delays the connection until the probe, which blocks and so has a thread of its own, has decided.
    private static final class Negotiation extends ChannelOutboundHandlerAdapter {
        private final Engines engines;
        private final int timeoutMillis;

        Negotiation(Engines engines, int timeoutMillis) {
            this.engines = engines;
            this.timeoutMillis = timeoutMillis;
        }

        @Override
        @SuppressWarnings("FutureReturnValueIgnored") // it is the promise
        public void connect(
                ChannelHandlerContext context,
                SocketAddress remote,
                SocketAddress local,
                ChannelPromise promise) {
            Runnable negotiate =
                    () -> {
                        try {
                            InetSocketAddress node = (InetSocketAddress) remote;
                            if (TlsProbe.CQL.choosesTls(node, timeoutMillis)) {
                                context.pipeline().addFirst(new SslHandler(engines.create(node)));
                            }
                            context.connect(remote, local, promise);
                        } catch (IOException | RuntimeException e) {
                            promise.tryFailure(e);
                        }
                    };
            Thread thread = new Thread(negotiate, "helenus-tls-probe");
            thread.setDaemon(true);
            thread.start();
        }
    }
}
