package io.helenus.engine.config;

import io.helenus.engine.objectstore.StoreLocation;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// `backup_location`, and the settings of what is stored there.
final class BackupSettings {
    private static final long KIB = 1 << 10;
    private static final long MIB = 1 << 20;
    private static final Duration DURATION_MAX = Duration.ofDays(36_500);

    final Setting<Optional<StoreLocation>> location =
            new Setting<>("backup_location", locations(), _ -> Optional.empty());

    final Setting<Duration> interval =
            new Setting<>(
                    "backup_interval",
                    ValueKind.durations(Duration.ZERO, DURATION_MAX),
                    _ -> Duration.ZERO);
    final Setting<Duration> retention =
            new Setting<>(
                    "backup_retention",
                    ValueKind.durations(Duration.ZERO, DURATION_MAX),
                    _ -> Duration.ofDays(7));
    final Setting<Long> throughput =
            new Setting<>(
                    "backup_throughput", ValueKind.rates(0, 1_000_000 * MIB, KIB), _ -> 64 * MIB);
    final Setting<Long> coldCacheSize =
            new Setting<>(
                    "cold_storage_cache_size",
                    ValueKind.sizes(4 * MIB, 262_144 * MIB, 1),
                    _ -> 1_024 * MIB);

    List<Setting<?>> all() {
        return List.of(location, interval, retention, throughput, coldCacheSize);
    }

    /// Adds the problems of settings that depend on each other.
    void check(SettingValues values, List<String> problems) {
        Duration every = values.get(interval);
        if (every.toNanosPart() != 0) {
            problems.add(
                    "backup_interval is %s, must be whole seconds"
                            .formatted(values.text(interval)));
        } else if (every.isPositive() && values.get(location).isEmpty()) {
            problems.add("backup_interval is set, but backup_location is not");
        }
    }

    private static ValueKind<Optional<StoreLocation>> locations() {
        return new ValueKind<>(
                (text, _) -> {
                    try {
                        return text.isEmpty()
                                ? Optional.empty()
                                : Optional.of(StoreLocation.parse(text));
                    } catch (IllegalArgumentException e) {
                        throw new InvalidValueException(String.valueOf(e.getMessage()));
                    }
                },
                location -> location.map(Object::toString).orElse(""),
                false);
    }
}
