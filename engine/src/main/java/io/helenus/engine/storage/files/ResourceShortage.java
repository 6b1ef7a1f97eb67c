package io.helenus.engine.storage.files;

import java.util.regex.Pattern;

/// Recognizes a lack of disk space, file descriptors or memory. It is temporary, unlike other I/O errors.
public final class ResourceShortage {
    /// The JDK reports `errno` only as text.
    private static final Pattern SHORTAGE =
            Pattern.compile(
                    "No space left|[Qq]uota exceeded|Too many open files|No file descriptors available"
                            + "|Cannot allocate memory");

    private ResourceShortage() {}

    public static boolean isCauseOf(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (SHORTAGE.matcher(String.valueOf(cause.getMessage())).find()) {
                return true;
            }
        }
        return false;
    }
}
