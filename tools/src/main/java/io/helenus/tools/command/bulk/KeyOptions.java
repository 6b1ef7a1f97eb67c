package io.helenus.tools.command.bulk;

import io.helenus.engine.storage.files.StorageFiles;
import io.helenus.tools.lib.keys.KeyArguments;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/// The options that supply encryption keys for the files on this machine.
final class KeyOptions {
    @Option(
            names = KeyArguments.FILE_OPTION,
            paramLabel = "FILE",
            description =
                    "A key for encrypted files; may be repeated. The first key also encrypts the SSTables"
                            + " and spill files that this command writes.")
    private List<Path> keyFiles = new ArrayList<>();

    @Option(
            names = KeyArguments.COMMAND_OPTION,
            paramLabel = "COMMAND",
            description = "A shell command that prints such a key.")
    private Optional<String> keyCommand = Optional.empty();

    /// Loads the keys.
    StorageFiles files() throws IOException {
        return keys().files();
    }

    KeyArguments keys() {
        return new KeyArguments(keyFiles, keyCommand);
    }

    /// The options that give another command the same keys, after a space; a key command is not repeated.
    String arguments() {
        StringBuilder text = new StringBuilder();
        keyCommand.ifPresent(_ -> text.append(" " + KeyArguments.COMMAND_OPTION + " COMMAND"));
        keyFiles.forEach(file -> text.append(" " + KeyArguments.FILE_OPTION + " ").append(file));
        return text.toString();
    }
}
