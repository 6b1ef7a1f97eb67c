package io.helenus.tools.lib.records;

import java.io.IOException;

/// The rest of an input cannot be read. The message gives the cause; [LocatedRows] adds the position.
public final class UnreadableException extends IOException {
    UnreadableException(String problem, IOException cause) {
        super(problem, cause);
    }
}
