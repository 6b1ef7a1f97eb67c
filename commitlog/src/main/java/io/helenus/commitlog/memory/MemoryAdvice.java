package io.helenus.commitlog.memory;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import org.jspecify.annotations.Nullable;

/// Calls Linux's `madvise`, which the JDK offers only for its own mappings. Does nothing without
/// `--enable-native-access`. Thread-safe.
final class MemoryAdvice {
    static final MemoryAdvice INSTANCE = new MemoryAdvice();

    private static final int MADV_DONTNEED = 4;

    private final @Nullable MethodHandle madvise = link();

    private MemoryAdvice() {}

    @SuppressWarnings("restricted") // only where native access is enabled
    private static @Nullable MethodHandle link() {
        if (!MemoryAdvice.class.getModule().isNativeAccessEnabled()) {
            return null;
        }
        Linker linker = Linker.nativeLinker();
        FunctionDescriptor signature =
                FunctionDescriptor.of(
                        ValueLayout.JAVA_INT,
                        ValueLayout.JAVA_LONG,
                        ValueLayout.JAVA_LONG,
                        ValueLayout.JAVA_INT);
        return linker.defaultLookup()
                .find("madvise")
                .map(address -> linker.downcallHandle(address, signature))
                .orElse(null);
    }

    /// Unloads pages of a shared file mapping. If the call fails, they stay resident.
    void dontNeed(long address, long bytes) {
        if (madvise == null) {
            return;
        }
        try {
            int _ = (int) madvise.invokeExact(address, bytes, MADV_DONTNEED);
        } catch (Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException("Cannot call madvise", e);
        }
    }
}
