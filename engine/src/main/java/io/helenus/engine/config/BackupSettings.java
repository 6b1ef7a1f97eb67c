package io.helenus.engine.config;

import io.helenus.engine.archive.ArchiveOptions;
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

    private final Setting<Duration> archiveRetention =
            new Setting<>(
                    "archive_retention",
                    ValueKind.durations(Duration.ZERO, Duration.ofDays(3650)),
                    _ -> Duration.ofDays(7));
    private final Setting<Duration> archiveBaseInterval =
            new Setting<>(
                    "archive_base_interval",
                    ValueKind.durations(Duration.ofSeconds(1), Duration.ofDays(365)),
                    _ -> Duration.ofDays(1));
    private final Setting<Duration> archiveUploadInterval =
            new Setting<>(
                    "archive_upload_interval",
                    ValueKind.durations(Duration.ofMillis(100), Duration.ofHours(1)),
                    _ -> Duration.ofSeconds(15));
    private final Setting<Long> archiveBacklog =
            new Setting<>(
                    "archive_max_backlog",
                    ValueKind.sizes(MIB, 16_777_216 * MIB, 1),
                    _ -> 8_192 * MIB);

    ArchiveOptions archive(SettingValues values) {
        return new ArchiveOptions(
                values.get(archiveRetention),
                values.get(archiveBaseInterval),
                values.get(archiveUploadInterval),
                values.get(archiveBacklog));
    }

    List<Setting<?>> all() {
        return List.of(
                location,
                interval,
                retention,
                throughput,
                coldCacheSize,
                archiveRetention,
                archiveBaseInterval,
                archiveUploadInterval,
                archiveBacklog);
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
