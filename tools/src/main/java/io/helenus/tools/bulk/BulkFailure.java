package io.helenus.tools.bulk;

import io.helenus.shell.format.ControlCharacters;

/// The work failed, for a reason that the message tells people.
final class BulkFailure extends Exception {
    private static final long serialVersionUID = 1;

    /// The message is one line: it may quote the input, whose line breaks are escaped.
    BulkFailure(String message) {
        super(ControlCharacters.escape(message));
    }

    /// The message may have several lines.
    BulkFailure(String message, Throwable cause) {
        super(message, cause);
    }
}
