package io.helenus.tools.lib.values;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Converts local times to instants, and refuses those that denote none or two. Stateless.
final class Zones {
    private static final DateTimeFormatter SHORT = DateTimeFormatter.ofPattern("z", Locale.ENGLISH);
    private static final DateTimeFormatter NAME =
            DateTimeFormatter.ofPattern("[zzzz][z]", Locale.ENGLISH);
    private static final Pattern ABBREVIATION =
            Pattern.compile("(?<![A-Za-z/_])[A-Z]{2,4}T(?![A-Za-z0-9/_+-])");

    /// The JDK maps an abbreviation to a region, so `PST` in July would become daylight saving time.
    /// These are the North American ones of RFC 5322 and the European ones.
    private static final Map<String, Integer> HOURS =
            Map.ofEntries(
                    Map.entry("GMT", 0),
                    Map.entry("EST", -5),
                    Map.entry("EDT", -4),
                    Map.entry("CST", -6),
                    Map.entry("CDT", -5),
                    Map.entry("MST", -7),
                    Map.entry("MDT", -6),
                    Map.entry("PST", -8),
                    Map.entry("PDT", -7),
                    Map.entry("WET", 0),
                    Map.entry("WEST", 1),
                    Map.entry("CET", 1),
                    Map.entry("CEST", 2),
                    Map.entry("EET", 2),
                    Map.entry("EEST", 3));

    private static final List<String> AMBIGUOUS = List.of("AMT", "AST", "BST", "GST", "IST", "SST");

    private Zones() {}

    /// @throws DateTimeException if a change of the zone's offset skips or repeats the time
    static Instant instant(LocalDateTime time, ZoneId zone) {
        if (zone instanceof ZoneOffset offset) {
            return time.toInstant(offset);
        }
        List<ZoneOffset> offsets = zone.getRules().getValidOffsets(time);
        if (offsets.size() != 1) {
            throw new DateTimeException(
                    "this time %s in %s because the clocks change; write it with its offset"
                            .formatted(
                                    offsets.isEmpty() ? "does not exist" : "occurs twice", zone));
        }
        return time.toInstant(offsets.getFirst());
    }

    /// @param name an offset, a region or an abbreviation
    /// @param home the user's zone, which resolves its own abbreviations
    static Instant inNamedZone(LocalDateTime time, String name, ZoneId home) {
        if (name.startsWith("+") || name.startsWith("-")) {
            return time.toInstant(ZoneOffset.of(name));
        }
        boolean isId = name.contains("/") || name.startsWith("UTC") || name.startsWith("GMT");
        return isId
                ? instant(time, ZoneId.of(name))
                : inParsedZone(time, NAME.parse(name, ZoneId::from), name, home);
    }

    /// @param zone the region that a formatter found in the text
    static Instant inParsedZone(LocalDateTime time, ZoneId zone, String text, ZoneId home) {
        String name = "";
        for (Matcher words = ABBREVIATION.matcher(text); words.find(); ) {
            name = words.group();
        }
        if (name.isEmpty()) {
            return instant(time, zone);
        }
        Integer hours = HOURS.get(name);
        boolean isOpen = hours == null && !AMBIGUOUS.contains(name);
        for (ZoneId candidate : isOpen ? List.of(home, zone) : List.of(home)) {
            for (ZoneOffset offset : candidate.getRules().getValidOffsets(time)) {
                ZonedDateTime zoned = ZonedDateTime.ofStrict(time, offset, candidate);
                if (SHORT.format(zoned).equals(name)) {
                    return zoned.toInstant();
                }
            }
        }
        if (hours == null) {
            throw new DateTimeException(
                    "the offset of %s is ambiguous; write it as in +01:00".formatted(name));
        }
        return time.toInstant(ZoneOffset.ofHours(hours));
    }
}
