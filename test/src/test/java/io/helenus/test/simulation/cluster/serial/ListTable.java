package io.helenus.test.simulation.cluster.serial;

import io.helenus.test.simulation.cluster.model.Access;
import io.helenus.test.simulation.cluster.model.TableHistory;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A table of [ListRow]s. Its incarnations are numbered by the wipes before them.
///
/// @param name qualified
record ListTable(String name, TableHistory history) {
    static final String COLUMNS = "p int, c int, l list<int>, last int, PRIMARY KEY (p, c)";

    /// The first incarnation that a request may have used.
    int firstIncarnation(Access access) {
        return (int) history.wipes.stream().filter(wipe -> wipe.isBefore(access)).count();
    }

    int lastIncarnation(Access access) {
        return (int) history.wipes.stream().filter(wipe -> !wipe.isAfter(access)).count();
    }

    boolean isWipedDuring(Access access) {
        return firstIncarnation(access) != lastIncarnation(access);
    }

    /// Decodes the result of `SELECT *`.
    Map<ListRow, Version> decode(List<Map<String, @Nullable Object>> rows) {
        Map<ListRow, Version> content = new LinkedHashMap<>();
        rows.forEach(row ->
                content.put(
                        new ListRow(this, (Integer) row.get("p"), (Integer) row.get("c")),
                        Version.of(row, "")));
        return content;
    }
}
