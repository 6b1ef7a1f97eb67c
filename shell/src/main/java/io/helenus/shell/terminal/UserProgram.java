package io.helenus.shell.terminal;

import io.helenus.shell.options.ShellEnvironment;
import java.util.List;

/// Starts and awaits a command line from an environment variable, on the terminal of this process.
final class UserProgram {
    private UserProgram() {}

    /// Ctrl-C reaches every process on the terminal. The trap keeps `sh` waiting for a program that handles it.
    static ProcessBuilder builder(ShellEnvironment environment, String command, String... files) {
        String script = "trap : INT; " + command + (files.length == 0 ? "" : " \"$@\"");
        ProcessBuilder builder = new ProcessBuilder("/bin/sh", "-c", script, "sh").inheritIO();
        builder.command().addAll(List.of(files));
        builder.environment().putAll(environment.variables());
        return builder.directory(environment.workingDirectory().toFile());
    }

    /// Returns the exit code. There is no deadline, and Ctrl-C is left to the program, which the user is working in.
    static int await(Process process) {
        int code = process.onExit().join().exitValue();
        boolean _ = Thread.interrupted();
        return code;
    }
}
