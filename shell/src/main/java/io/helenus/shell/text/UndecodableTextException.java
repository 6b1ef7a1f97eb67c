package io.helenus.shell.text;

import java.io.IOException;

/// The input has bytes that are invalid in its encoding. The message begins with the line and column.
public final class UndecodableTextException extends IOException {
    UndecodableTextException(String message) {
        super(message);
    }
}
