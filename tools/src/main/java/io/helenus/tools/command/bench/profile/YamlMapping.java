package io.helenus.tools.command.bench.profile;

import io.helenus.tools.lib.cli.CommandFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/// A mapping of a profile, whose accessors name the file and the key in their errors.
final class YamlMapping {
    private static final Pattern RANGE =
            Pattern.compile("(-?\\d{1,18})(?:\\s*\\.\\.\\s*(-?\\d{1,18}))?");

    private final Path file;
    private final String path;
    private final Map<String, @Nullable Object> entries = new LinkedHashMap<>();

    private YamlMapping(Path file, String path, @Nullable Object value) {
        this.file = file;
        this.path = path;
        if (value instanceof Map<?, ?> map) {
            map.forEach((key, each) -> entries.put(String.valueOf(key), each));
        } else if (value != null) {
            throw new CommandFailure(
                    "%s: %s must be a mapping"
                            .formatted(file, path.isEmpty() ? "a profile" : path));
        }
    }

    static YamlMapping read(Path file) {
        try {
            Load load = new Load(LoadSettings.builder().setLabel(file.toString()).build());
            return new YamlMapping(file, "", load.loadFromString(Files.readString(file)));
        } catch (IOException e) {
            throw CommandFailure.ofFile("read", file, e);
        } catch (YamlEngineException e) {
            String problem = String.valueOf(e.getMessage()).strip().replaceAll("[\\s^]+", " ");
            throw new CommandFailure("%s is not valid YAML: %s".formatted(file, problem), e);
        }
    }

    Set<String> keys() {
        return entries.keySet();
    }

    YamlMapping allowOnly(String... known) {
        for (String key : keys()) {
            if (!List.of(known).contains(key)) {
                throw invalid(key, "is unknown; the keys here are " + String.join(", ", known));
            }
        }
        return this;
    }

    /// Empty if the key is missing.
    YamlMapping mapping(String key) {
        return new YamlMapping(file, pathOf(key), entries.get(key));
    }

    Optional<String> text(String key) {
        return Optional.ofNullable(entries.get(key)).map(value -> scalar(key, value));
    }

    /// A sequence of scalars, or a single one.
    List<String> texts(String key) {
        return entries.get(key) instanceof List<?> list
                ? list.stream().map(value -> scalar(key, value)).toList()
                : text(key).stream().toList();
    }

    boolean flag(String key, boolean fallback) {
        return switch (text(key).orElse(Boolean.toString(fallback))) {
            case "true" -> true;
            case "false" -> false;
            default -> throw invalid(key, "must be true or false");
        };
    }

    long number(String key, long fallback, long minimum, long maximum) {
        Profile.Range range = range(key, minimum, maximum);
        if (range != null && range.count() > 1) {
            throw invalid(key, "must be one number, not a range");
        }
        return range == null ? fallback : range.first();
    }

    /// `N` or `N..M`; null if the key is missing.
    Profile.@Nullable Range range(String key, long minimum, long maximum) {
        String text = text(key).orElse(null);
        if (text == null) {
            return null;
        }
        Matcher matcher = RANGE.matcher(text);
        if (matcher.matches()) {
            long first = Long.parseLong(matcher.group(1));
            long last = matcher.group(2) == null ? first : Long.parseLong(matcher.group(2));
            if (minimum <= first && first <= last && last <= maximum) {
                return new Profile.Range(first, last);
            }
        }
        throw invalid(key, "is '%s', must be from %s to %s".formatted(text, minimum, maximum));
    }

    CommandFailure invalid(String key, String problem) {
        return new CommandFailure("%s: %s %s".formatted(file, pathOf(key), problem));
    }

    private String scalar(String key, @Nullable Object value) {
        if (value == null || value instanceof Map || value instanceof List) {
            throw invalid(key, "has an empty or nested value; quote text that contains ': '");
        }
        return value.toString();
    }

    private String pathOf(String key) {
        return path.isEmpty() ? key : path + "." + key;
    }
}
