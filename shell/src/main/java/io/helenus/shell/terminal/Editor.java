package io.helenus.shell.terminal;

import io.helenus.shell.options.ShellEnvironment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/// Edits a statement in `$VISUAL`, `$EDITOR` or `vi`, in a temporary file that only the user can read.
public record Editor(ShellEnvironment environment) {
    /// @throws IOException also if the editor exits with an error, which is how a user cancels
    public String edit(String text) throws IOException {
        if (TypedPasswords.mayBeIn(text)) {
            throw new IOException(
                    "it may contain a password, which the editor would write to a file");
        }
        String command =
                Stream.of("VISUAL", "EDITOR")
                        .map(name -> environment.variables().getOrDefault(name, ""))
                        .filter(value -> !value.isBlank())
                        .findFirst()
                        .orElse("vi");
        Path file = Files.createTempFile("helenus-", ".cql");
        try {
            Files.writeString(file, text + "\n");
            Process editor = UserProgram.builder(environment, command, file.toString()).start();
            int code = UserProgram.await(editor);
            if (code != 0) {
                throw new IOException("'" + command + "' ($EDITOR) exited with code " + code);
            }
            return Files.readString(file).strip();
        } finally {
            Files.deleteIfExists(file);
        }
    }
}
