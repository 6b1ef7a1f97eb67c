package io.helenus.sstable.os;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/// Links functions of the C library on 64-bit Linux. Stateless.
public final class LibC {
    public static final int NO_FILE = -1;
    public static final int READ_ONLY = 0;
    public static final int WRITE_ONLY = 1;

    private static final int CLOSE_ON_EXEC = 0x80000;

    private static final @Nullable MethodHandle OPEN =
            function(
                    "open",
                    FunctionDescriptor.of(
                            ValueLayout.JAVA_INT, ValueLayout.ADDRESS, ValueLayout.JAVA_INT),
                    Linker.Option.firstVariadicArg(2));
    private static final @Nullable MethodHandle CLOSE =
            function("close", FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.JAVA_INT));

    private LibC() {}

    /// @return null if the system, the library or the JVM's flags do not allow the call
    @SuppressWarnings("restricted") // only where native access is enabled
    public static @Nullable MethodHandle function(
            String name, FunctionDescriptor descriptor, Linker.Option... options) {
        boolean usable =
                LibC.class.getModule().isNativeAccessEnabled()
                        && System.getProperty("os.name", "").equals("Linux")
                        && ValueLayout.ADDRESS.byteSize() == Long.BYTES;
        if (!usable) {
            return null;
        }
        Linker linker = Linker.nativeLinker();
        return linker.defaultLookup()
                .find(name)
                .map(address -> linker.downcallHandle(address, descriptor, options))
                .orElse(null);
    }

    /// @return the file's descriptor, or [#NO_FILE]
    public static int open(Path path, int flags) {
        if (OPEN == null || !path.getFileSystem().equals(FileSystems.getDefault())) {
            return NO_FILE;
        }
        try (Arena arena = Arena.ofConfined()) {
            int descriptor =
                    (int)
                            OPEN.invokeExact(
                                    arena.allocateFrom(path.toString()), flags | CLOSE_ON_EXEC);
            return Math.max(NO_FILE, descriptor);
        } catch (Throwable e) {
            throw unexpected(e);
        }
    }

    public static void close(int descriptor) {
        if (descriptor != NO_FILE && CLOSE != null) {
            try {
                int _ = (int) CLOSE.invokeExact(descriptor);
            } catch (Throwable e) {
                throw unexpected(e);
            }
        }
    }

    /// For the `catch` that a method handle requires, although a C function throws nothing.
    public static IllegalStateException unexpected(Throwable thrown) {
        if (thrown instanceof Error error) {
            throw error;
        }
        return new IllegalStateException(thrown);
    }
}
