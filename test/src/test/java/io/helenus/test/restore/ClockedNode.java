package io.helenus.test.restore;

import io.helenus.engine.Helenus;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.List;

/// A program that runs one node on a [SharedClock] until its standard input ends.
final class ClockedNode {
    private ClockedNode() {}

    /// @param arguments the clock's file, the data directory, the IP address, and settings as `name=value`
    static void main(String[] arguments) throws IOException {
        Helenus.Builder builder =
                Helenus.embedded()
                        .clock(new SharedClock(Path.of(arguments[0])).withZone(ZoneOffset.UTC))
                        .dataDirectory(Path.of(arguments[1]))
                        .nativeAddress(new InetSocketAddress(arguments[2], 0))
                        .set("listen_address", arguments[2]);
        for (String setting : List.of(arguments).subList(3, arguments.length)) {
            String[] parts = setting.split("=", 2);
            builder.set(parts[0], parts[1]);
        }
        try (Helenus node = builder.start()) {
            System.out.printf(
                    "ready %d %d%n",
                    node.nativeAddress().orElseThrow().getPort(),
                    node.adminAddress().orElseThrow().getPort());
            byte[] _ = System.in.readAllBytes();
        }
    }
}
