package io.helenus.engine.encryption;

import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The master keys that a process has loaded. Immutable.
public final class Keyring {
    private final Map<String, MasterKey> keys;
    private final @Nullable MasterKey current;
    private final String advice;

    private Keyring(Map<String, MasterKey> keys, @Nullable MasterKey current, String advice) {
        this.keys = keys;
        this.current = current;
        this.advice = advice;
    }

    /// Reads the key files and runs the key command.
    ///
    /// @param advice tells the user how to supply a key that is missing
    public static Keyring load(EncryptionOptions options, String advice) throws IOException {
        Map<String, MasterKey> keys = new LinkedHashMap<>();
        for (KeySource source : options.sources()) {
            source.load().forEach(key -> keys.putIfAbsent(key.id(), key));
        }
        MasterKey current = options.enabled() ? keys.values().iterator().next() : null;
        return new Keyring(keys, current, advice);
    }

    /// These keys and more, which only decrypt.
    ///
    /// @param source where they came from, for messages
    public Keyring withKeys(List<byte[]> raw, String source) {
        Map<String, MasterKey> all = new LinkedHashMap<>(keys);
        for (byte[] bytes : raw) {
            MasterKey key = new MasterKey(bytes, source);
            all.putIfAbsent(key.id(), key);
        }
        return new Keyring(all, current, advice);
    }

    /// The key of new files; null if they are not encrypted.
    public @Nullable MasterKey current() {
        return current;
    }

    public List<MasterKey> all() {
        return List.copyOf(keys.values());
    }

    /// Whether a file with this key is stored as a new file would be.
    ///
    /// @param id null for a file that is not encrypted
    boolean isCurrent(@Nullable String id) {
        return Objects.equals(id, current == null ? null : current.id());
    }

    boolean has(String id) {
        return keys.containsKey(id);
    }

    MasterKey require(String id, Path file) throws MissingKeyException {
        MasterKey key = keys.get(id);
        if (key == null) {
            throw missing(id, file);
        }
        return key;
    }

    /// @param key its id, and what else is known of it
    MissingKeyException missing(String key, Path file) {
        String loaded =
                keys.isEmpty()
                        ? "no key is configured"
                        : keys.values().stream()
                                .map(MasterKey::toString)
                                .collect(
                                        Collectors.joining(
                                                ", ",
                                                keys.size() == 1
                                                        ? "the configured key is "
                                                        : "the configured keys are ",
                                                ""));
        return new MissingKeyException(
                "%s is encrypted with key %s, but %s. %s".formatted(file, key, loaded, advice));
    }
}
