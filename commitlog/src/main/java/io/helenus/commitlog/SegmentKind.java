package io.helenus.commitlog;

/// How the bytes of a segment reach its file: through a log buffer and direct I/O if [CommitLogOptions#isBuffered], and
/// otherwise through a mapping.
public enum SegmentKind {
    /// The buffers or mappings are those of Chronicle Bytes. Needs the JVM flags of `conf/jvm.options`. Without that
    /// optional library, and for mappings on systems other than Linux, [#MEMORY_SEGMENT] is used in its place.
    MAPPED,
    /// They are those of `java.lang.foreign`. Needs no JVM flags, so embedded nodes use it.
    MEMORY_SEGMENT,
    /// Neither direct I/O nor a mapping, but plain writes through [io.helenus.commitlog.files.LogFile], so that a simulated
    /// or failing disk sees each of them.
    CHANNEL;

    /// This kind, or [#MEMORY_SEGMENT] if it needs Chronicle Bytes and the class path lacks it. Both write the same bytes.
    public SegmentKind orFallback() {
        return this == MAPPED && !hasChronicle() ? MEMORY_SEGMENT : this;
    }

    /// Loads one small interface, because the library's classes are slow to load.
    private static boolean hasChronicle() {
        try {
            Class.forName(
                    "net.openhft.chronicle.bytes.NewChunkListener",
                    false,
                    SegmentKind.class.getClassLoader());
            return true;
        } catch (ClassNotFoundException _) {
            return false;
        }
    }
}
