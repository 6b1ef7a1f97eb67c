package io.helenus.engine.config;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Records that one of Cassandra's settings was not applied as it was written.
///
/// @param detail the Helenus setting and value of a translated setting; the reason for an ignored one
public record SettingNote(Outcome outcome, String name, String detail) {
    public enum Outcome {
        TRANSLATED,
        IGNORED
    }

    public static SettingNote ignored(String name, String reason) {
        return new SettingNote(Outcome.IGNORED, name, reason);
    }

    /// The startup notice, which lists all ignored settings; empty if there are none.
    public static Optional<String> notice(List<SettingNote> notes) {
        String names =
                notes.stream()
                        .filter(note -> note.outcome() == Outcome.IGNORED)
                        .map(SettingNote::name)
                        .distinct()
                        .collect(Collectors.joining(", "));
        boolean replacesSync = notes.stream().anyMatch(SettingNote::isIgnoredSync);
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "Ignoring Cassandra settings that have no effect in Helenus ('helenus config check FILE'"
                                + " gives the reasons): "
                                + names
                                + (replacesSync
                                        ? ". Writes wait for the disk, as with commitlog_sync: batch"
                                        : ""));
    }

    /// Whether Cassandra's stock `commitlog_sync` was left out.
    private boolean isIgnoredSync() {
        return outcome == Outcome.IGNORED && name.equals(Setting.COMMITLOG_SYNC.name());
    }
}
