package io.helenus.tools.lib.cli;

import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/// A command cannot start or continue. The message is complete for the user.
public final class CommandFailure extends RuntimeException {
    public CommandFailure(String message) {
        super(message);
    }

    public CommandFailure(String message, Throwable cause) {
        super(message, cause);
    }

    /// @param action as in `read` or `write`
    public static CommandFailure ofFile(String action, Path file, IOException cause) {
        String reason =
                switch (cause) {
                    case NoSuchFileException _ -> "no such file or directory";
                    case AccessDeniedException _ -> "permission denied";
                    case CharacterCodingException _ -> "it is not UTF-8 text";
                    default -> String.valueOf(cause.getMessage());
                };
        return new CommandFailure("cannot %s %s: %s".formatted(action, file, reason), cause);
    }
}
