package io.helenus.tools.lib.security;

import io.helenus.engine.util.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.UserPrincipal;
import java.util.Map;
import java.util.regex.Pattern;

/// The next version of a settings file, beside it and readable only by its owner. It keeps the comments and all settings
/// but the changed ones. Closing deletes a draft that was not published.
public record SettingsDraft(Path file, Path path) implements AutoCloseable {
    /// @param changes values by setting name
    public static SettingsDraft of(Path file, Map<String, String> changes) throws IOException {
        String kept = Files.readString(file).stripTrailing() + "\n";
        StringBuilder added = new StringBuilder();
        for (Map.Entry<String, String> change : changes.entrySet()) {
            // A value continues on lines that are indented or are list items.
            kept =
                    kept.replaceAll(
                            "(?m)^" + Pattern.quote(change.getKey()) + " *:.*\\R([ -].*\\R)*", "");
            added.append(
                    "%s: %s\n".formatted(change.getKey(), new Json.Text(change.getValue()).text()));
        }
        SettingsDraft draft =
                new SettingsDraft(file, file.resolveSibling(file.getFileName() + ".new"));
        draft.close(); // the draft of an interrupted run
        SecurityFiles.create(draft.path, kept.stripTrailing() + "\n\n" + added, true);
        return draft;
    }

    public void setOwner(UserPrincipal owner) throws IOException {
        Path _ = Files.setOwner(path, owner);
    }

    public void publish() throws IOException {
        Path _ = Files.move(path, file, StandardCopyOption.ATOMIC_MOVE);
    }

    @Override
    public void close() throws IOException {
        boolean _ = Files.deleteIfExists(path);
    }
}
