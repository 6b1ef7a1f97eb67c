package io.helenus.test.simulation.cluster.serial;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The content of a [ListRow].
record Version(List<Integer> values, @Nullable Integer last) {
    static final Version EMPTY = new Version(List.of(), null);

    /// @param prefix of the column names
    static Version of(Map<String, @Nullable Object> row, String prefix) {
        return new Version(
                row.get(prefix + "l") instanceof List<?> list
                        ? list.stream().map(Integer.class::cast).toList()
                        : List.of(),
                (Integer) row.get(prefix + "last"));
    }

    Version with(int value) {
        return new Version(Stream.concat(values.stream(), Stream.of(value)).toList(), value);
    }
}
