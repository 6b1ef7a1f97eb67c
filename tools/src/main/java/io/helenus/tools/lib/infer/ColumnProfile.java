package io.helenus.tools.lib.infer;

import io.helenus.engine.types.NativeType;
import io.helenus.tools.lib.records.RawRow;
import io.helenus.tools.lib.values.BadRowException;
import io.helenus.tools.lib.values.NumberForm;
import io.helenus.tools.lib.values.ValueReader;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// What all values of one input column have in common. One thread.

final class ColumnProfile {
    private static final int KEY_CHARS_MAX = 256;
    private static final int EXAMPLE_CHARS_MAX = 40;
    private static final int GROUP_DIGITS = 3;
    private static final Pattern LOCAL_DATE =
            Pattern.compile("\\d\\d?[./-]\\d\\d?[./-]\\d\\d(\\d\\d)?( .*)?");
    private static final Pattern GROUPED = Pattern.compile("-?\\d{1,3}([., ']\\d{3})+([.,]\\d+)?");

    enum Shape {
        UNKNOWN,
        SCALAR,
        LIST,
        MAP,
        MIXED
    }

    private final String field;
    private final int index;
    private final @Nullable NumberForm givenNumbers;
    private @Nullable String declaredType;
    private Shape shape = Shape.UNKNOWN;
    private int types = ScalarTypes.ALL;
    private long keyValues;
    private boolean hasTrailingZeros;
    private boolean hasClearMark;
    private boolean hasMicros;

    /// The value that made the column a text, and the types that it had until then.
    private String misfit = "";

    private String misfitPlace = "";
    private int typesBefore;

    /// @param givenNumbers the notation that an option sets, or null
    ColumnProfile(String field, int index, @Nullable NumberForm givenNumbers) {
        this.field = field;
        this.index = index;
        this.givenNumbers = givenNumbers;
    }

    String field() {
        return field;
    }

    int index() {
        return index;
    }

    @Nullable String declaredType() {
        return declaredType;
    }

    /// Sets the type that an option or the file's schema states.
    void declare(String type) {
        declaredType = type;
    }

    /// Counts a value that a primary key could hold.
    void addKeyValue(int length) {
        keyValues += length > 0 && length <= KEY_CHARS_MAX ? 1 : 0;
    }

    boolean isAlwaysSet(long records) {
        return keyValues >= records;
    }

    void addShape(Shape found) {
        shape = shape == Shape.UNKNOWN || shape == found ? found : Shape.MIXED;
    }

    /// Adds a CSV field other than the unquoted null marker.
    void addField(String text, RawRow record, ScalarTypes scalars) {
        if (types != 0) {
            String value = text.strip();
            int found = value.isEmpty() ? 0 : scalars.of(value, types);
            if (givenNumbers != null && (types & ScalarTypes.NUMBERS) != 0) {
                found = (found & ~ScalarTypes.NUMBERS) | inGivenNotation(value, givenNumbers);
            }
            boolean isNullUnlessText =
                    found == 0
                            && (value.isEmpty()
                                    ? record.nullMarker().isEmpty()
                                    : text.equals(record.nullMarker())
                                            || ValueReader.isMissing(NativeType.DOUBLE, text));
            if (isNullUnlessText) {
                return;
            }
            narrow(found, value, record);
        }
        addKeyValue(text.length());
    }

    private static int inGivenNotation(String value, NumberForm notation) {
        try {
            return ScalarTypes.number(notation.real(value)) & ~ScalarTypes.COMMA_DECIMAL;
        } catch (BadRowException _) {
            return 0;
        }
    }

    /// Adds a JSON string, which stays a text even if it looks like a number.
    void addString(String text, RawRow record, ScalarTypes scalars) {
        int open = types & (ScalarTypes.TEMPORAL | ScalarTypes.UUID);
        narrow(open == 0 || text.isEmpty() ? 0 : scalars.of(text, open), text, record);
    }

    /// Keeps those types that also hold a value.
    void narrow(int found, String value, RawRow record) {
        int rest = types & found;
        if (rest == 0 && types != 0) {
            misfit = value.substring(0, Math.min(value.length(), EXAMPLE_CHARS_MAX));
            misfitPlace = record.place();
            typesBefore = types;
        }
        types = rest;
        if (rest == ScalarTypes.TIMESTAMP && !hasMicros) {
            int point = value.lastIndexOf('.');
            int end = point > value.indexOf(':') ? ScalarTypes.skipDigits(value, point + 1) : 0;
            for (int i = point + 1 + GROUP_DIGITS; i < end; i++) {
                hasMicros |= value.charAt(i) != '0';
            }
        } else if ((rest & ScalarTypes.NUMBERS) != 0 && (rest & ScalarTypes.VARINT) == 0) {
            int mark = value.indexOf(rest == ScalarTypes.COMMA_DECIMAL ? ',' : '.');
            int fraction = mark < 0 ? 0 : ScalarTypes.skipDigits(value, mark + 1) - mark - 1;
            int start = value.startsWith("-") ? 1 : 0;
            hasTrailingZeros |= fraction > 1 && value.charAt(mark + fraction) == '0';
            hasClearMark |=
                    mark >= 0
                            && (fraction != GROUP_DIGITS
                                    || mark - start > GROUP_DIGITS
                                    || value.charAt(start) == '0');
        }
    }

    boolean hasDecimalComma() {
        return types == ScalarTypes.COMMA_DECIMAL && hasClearMark;
    }

    /// Leaves the column a text if its mark may group digits, or separate the items of a list.
    ///
    /// @param usesCommas whether the file's numbers have decimal commas
    void resolveMark(boolean usesCommas) {
        boolean hasPoints =
                (types & (ScalarTypes.DECIMAL | ScalarTypes.VARINT)) == ScalarTypes.DECIMAL;
        if (givenNumbers == null
                && (usesCommas ? hasPoints && !hasClearMark : types == ScalarTypes.COMMA_DECIMAL)) {
            misfit = hasPoints ? "1.234" : "1,234";
            types = 0;
        }
    }

    /// The notation of an inferred number column; null to leave it to the import.
    @Nullable NumberForm numbers() {
        return givenNumbers != null || declaredType != null || (types & ScalarTypes.NUMBERS) == 0
                ? null
                : new NumberForm(
                        types == ScalarTypes.COMMA_DECIMAL ? ',' : '.', NumberForm.Evidence.CHOSEN);
    }

    String type() {
        if (declaredType != null) {
            return declaredType;
        }
        // A double would print 19.90 as 19.9.
        boolean needsScale = hasTrailingZeros && (types & ScalarTypes.DECIMAL) != 0;
        String scalar =
                needsScale ? "decimal" : ScalarTypes.name(types == ScalarTypes.ALL ? 0 : types);
        return switch (shape) {
            case UNKNOWN, SCALAR -> scalar;
            case LIST -> "list<%s>".formatted(scalar);
            case MAP -> "map<text, %s>".formatted(scalar);
            case MIXED -> "text";
        };
    }

    /// Explains a type that may surprise, and names the option that changes it.
    Optional<String> note(String name) {
        if (declaredType != null) {
            return Optional.empty();
        }
        if (shape == Shape.MIXED) {
            return Optional.of(
                    name
                            + " holds JSON as text, because its values are nested or of several kinds");
        }
        if (types == ScalarTypes.TIMESTAMP && hasMicros) {
            return Optional.of(
                    "%s keeps milliseconds, but the input has more digits; --type %s=text keeps them all"
                            .formatted(name, name));
        }
        if (types != 0) {
            return Optional.empty();
        }
        if (LOCAL_DATE.matcher(misfit).matches()) {
            return Optional.of(
                    "%s is text, because '%s' needs %s"
                            .formatted(
                                    name,
                                    misfit,
                                    misfit.contains(":") ? "--timestamp-format" : "--date-format"));
        }
        if (GROUPED.matcher(misfit).matches()) {
            return Optional.of(
                    "%s is text, because numbers like '%s' need --decimal".formatted(name, misfit));
        }
        if (typesBefore == ScalarTypes.ALL) {
            return Optional.empty();
        }
        return Optional.of(
                "%s is text instead of %s because of '%s' at %s; see --null and --type"
                        .formatted(name, ScalarTypes.name(typesBefore), misfit, misfitPlace));
    }
}
