package io.helenus.shell.client;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.config.DriverConfigLoader;
import com.datastax.oss.driver.api.core.context.DriverContext;
import com.datastax.oss.driver.api.core.session.ProgrammaticArguments;
import com.datastax.oss.driver.internal.core.context.LifecycleListener;
import com.datastax.oss.protocol.internal.FrameCodec;
import com.datastax.oss.protocol.internal.request.Startup;
import io.netty.buffer.ByteBuf;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// Builds sessions that send a fixed set of startup options. The driver's own code for these options loads a JSON
/// library, which takes a seventh of the time to the first prompt.
final class LeanSessionBuilder extends TlsSessionBuilder<LeanSessionBuilder> {
    private static final String CQL_VERSION = "3.0.0";

    private final Map<String, String> startupOptions;
    private final AtomicReference<@Nullable String> failures;

    /// @param failures gets the server's texts of reads and writes that fail
    LeanSessionBuilder(AtomicReference<@Nullable String> failures) {
        this.failures = failures;
        startupOptions =
                Map.of(
                        Startup.CQL_VERSION_KEY,
                        CQL_VERSION,
                        "DRIVER_NAME",
                        "Apache Cassandra Java Driver",
                        "DRIVER_VERSION",
                        CqlSession.OSS_DRIVER_COORDINATES.getVersion().toString(),
                        "APPLICATION_NAME",
                        "Helenus shell",
                        "APPLICATION_VERSION",
                        ShellVersion.get());
    }

    @Override
    protected DriverContext buildContext(
            DriverConfigLoader configLoader, ProgrammaticArguments arguments) {
        return new Context(configLoader, arguments) {
            @Override
            public Map<String, String> getStartupOptions() {
                return startupOptions;
            }

            @Override
            protected FrameCodec<ByteBuf> buildFrameCodec() {
                return new ErrorTexts(getPrimitiveCodec(), getCompressor(), failures);
            }

            @Override
            protected List<LifecycleListener> buildLifecycleListeners() {
                return List.of(); // there is one that reports usage, in JSON
            }
        };
    }
}
