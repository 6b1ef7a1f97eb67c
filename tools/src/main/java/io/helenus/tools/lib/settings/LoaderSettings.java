package io.helenus.tools.lib.settings;

import io.helenus.engine.config.Machine;
import io.helenus.engine.config.Setting;
import io.helenus.engine.config.Settings;
import io.helenus.engine.config.SettingsException;
import io.helenus.tls.KeyStoreSource;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/// What `sstableloader --conf-path` takes from a node's settings file. The rest of the file is not validated, because it may
/// belong to a Cassandra node or to another machine.
///
/// @param trust null for the JVM's trust store
/// @param identity null unless the nodes ask for a client certificate
/// @param bytesPerSecond `stream_throughput_outbound`; 0 for no limit
public record LoaderSettings(
        boolean requiresTls,
        @Nullable KeyStoreSource trust,
        @Nullable KeyStoreSource identity,
        long bytesPerSecond) {
    private static final String SECTION = "client_encryption_options.";

    /// @throws SettingsException if the file cannot be read, or the limit is invalid
    public static LoaderSettings read(Path path) {
        Settings.Builder file = Settings.builder(Machine.ofProcess()).file(path);
        Settings.Builder limit = Settings.builder(Machine.ofProcess());
        String throughput = Setting.STREAM_THROUGHPUT_OUTBOUND.name();
        file.given(throughput).ifPresent(text -> limit.set(throughput, text, path.toString()));
        boolean requiresTls = isOn(file, "enabled");
        return new LoaderSettings(
                requiresTls,
                requiresTls ? store(file, "truststore") : null,
                requiresTls && isOn(file, "require_client_auth") ? store(file, "keystore") : null,
                limit.build().get(Setting.STREAM_THROUGHPUT_OUTBOUND));
    }

    private static boolean isOn(Settings.Builder file, String name) {
        return !file.given(SECTION + name).orElse("false").matches("(?i)false|no|off|not_required");
    }

    private static @Nullable KeyStoreSource store(Settings.Builder file, String name) {
        String password = file.given(SECTION + name + "_password").orElse(null);
        return file.given(SECTION + name)
                .map(text -> KeyStoreSource.of(Path.of(text), password))
                .orElse(null);
    }
}
