package io.helenus.shell.input;

import io.helenus.shell.client.ClientHolder;
import io.helenus.shell.execution.Dialog;
import io.helenus.shell.execution.Output;

/// An interactive session with prompts, for a person at a terminal or a program that emulates one.
public interface Conversation extends Dialog {
    /// Reads and runs statements until the input ends, or somebody leaves.
    void run(Interpreter interpreter, ClientHolder holder, Output output);
}
