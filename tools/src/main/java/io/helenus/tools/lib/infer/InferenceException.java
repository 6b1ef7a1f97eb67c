package io.helenus.tools.lib.infer;

import io.helenus.shell.format.ControlCharacters;
import java.io.IOException;

/// No table can be made from the input and the options. The message is for the user.

public final class InferenceException extends IOException {
    InferenceException(String message) {
        super(ControlCharacters.escape(message));
    }
}
