package io.helenus.tools.command.server;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/// Notifies systemd that the node is ready, so that `systemctl start` returns only then. systemd passes the socket's
/// name in an environment variable; without it, nothing is sent.
///
/// It calls libc because the JDK has no channel for Unix domain datagram sockets.
final class ServiceManager {
    private static final String SOCKET_VARIABLE = "NOTIFY_SOCKET";
    private static final byte[] READY = "READY=1".getBytes(StandardCharsets.UTF_8);

    // Linux
    private static final short AF_UNIX = 1;
    private static final int SOCK_DGRAM = 2;
    private static final int SOCK_CLOEXEC = 0x80000;
    private static final int PATH_OFFSET = Short.BYTES;
    private static final int PATH_MAX = 107; // and a zero

    private ServiceManager() {}

    static void tellReady(Map<String, String> variables) throws IOException {
        String socket = variables.getOrDefault(SOCKET_VARIABLE, "");
        if (!socket.isEmpty()) {
            send(socket, READY);
        }
    }

    private static void send(String socket, byte[] message) throws IOException {
        byte[] path = socket.getBytes(StandardCharsets.UTF_8);
        if (path.length > PATH_MAX) {
            throw new IOException(
                    "%s is longer than %s bytes: %s".formatted(SOCKET_VARIABLE, PATH_MAX, socket));
        }
        if (path[0] == '@') {
            path[0] = 0; // a name that is in no file system
        }
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment address = arena.allocate(PATH_OFFSET + PATH_MAX + 1L, Short.BYTES);
            address.set(JAVA_SHORT, 0, AF_UNIX);
            MemorySegment.copy(path, 0, address, JAVA_BYTE, PATH_OFFSET, path.length);
            int descriptor =
                    (int)
                            function("socket", JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT)
                                    .invokeExact((int) AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0);
            long sent =
                    (long)
                            function(
                                            "sendto", JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG,
                                            JAVA_INT, ADDRESS, JAVA_INT)
                                    .invokeExact(
                                            descriptor,
                                            arena.allocateFrom(JAVA_BYTE, message),
                                            (long) message.length,
                                            0,
                                            address,
                                            PATH_OFFSET + path.length);
            int _ = (int) function("close", JAVA_INT, JAVA_INT).invokeExact(descriptor);
            if (sent != message.length) {
                throw new IOException(
                        "%s=%s did not accept the notification".formatted(SOCKET_VARIABLE, socket));
            }
        } catch (IOException | RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) { // what invokeExact declares
            throw new IOException(e);
        }
    }

    @SuppressWarnings("restricted") // three calls whose arguments are checked above
    private static MethodHandle function(
            String name, MemoryLayout result, MemoryLayout... arguments) {
        Linker linker = Linker.nativeLinker();
        return linker.downcallHandle(
                linker.defaultLookup().findOrThrow(name), FunctionDescriptor.of(result, arguments));
    }
}
