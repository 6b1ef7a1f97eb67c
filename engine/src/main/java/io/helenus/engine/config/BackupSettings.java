package io.helenus.engine.config;

import io.helenus.engine.objectstore.StoreLocation;
import java.util.List;
import java.util.Optional;

/// `backup_location`, and the settings of what is stored there.
final class BackupSettings {
    final Setting<Optional<StoreLocation>> location =
            new Setting<>("backup_location", locations(), _ -> Optional.empty());

    List<Setting<?>> all() {
        return List.of(location);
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
