package io.helenus.shell.input;

import io.helenus.shell.client.ClientHolder;
import io.helenus.shell.execution.Dialog;
import io.helenus.shell.execution.Output;

/// A session with somebody who answers to prompts: a person at a terminal, or a program that plays one.
public interface Conversation extends Dialog {
    /// Reads and runs statements until the input ends, or somebody leaves.
    void run(Interpreter interpreter, ClientHolder holder, Output output);
}
