package io.helenus.shell.text;

import java.io.IOException;

/// Bytes that are not text in the encoding that they were read in. The message begins with line and
/// column.
public final class UndecodableTextException extends IOException {
    private static final long serialVersionUID = 1;

    UndecodableTextException(String message) {
        super(message);
    }
}
