package io.helenus.test.simulation.cluster.siblings;

import io.helenus.test.simulation.cluster.Violation;
import io.helenus.test.simulation.cluster.model.Access;
import io.helenus.test.simulation.cluster.model.TableHistory;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The writes of one row. The value of a version is the number of its write.
final class RowVersions {
    /// @param covered the numbers of the versions in its context
    record Write(int number, Access access, List<Integer> covered, boolean isDeletion) {}

    private final TableHistory history;
    private final Map<Integer, Write> writes = new LinkedHashMap<>();
    private final Map<Integer, List<Write>> covering = new HashMap<>();

    RowVersions(TableHistory history) {
        this.history = history;
    }

    void add(Write write) {
        writes.put(write.number(), write);
        covering.put(write.number(), new ArrayList<>());
        write.covered().forEach(version -> covering.get(version).add(write));
    }

    /// Checks the siblings that a read has returned, and returns their numbers.
    List<Integer> checkReturned(Access read, List<Map<String, @Nullable Object>> siblings) {
        List<Integer> found = new ArrayList<>();
        for (var sibling : siblings) {
            Write write = writes.get(sibling.get("v"));
            if (write == null
                    || write.isDeletion()
                    || found.contains(write.number())
                    || !Map.of(0, write.number()).equals(sibling.get("m"))) {
                throw new Violation("invented sibling", read + " returns " + siblings);
            }
            if (!history.maySee(read, write.access())) {
                throw new Violation(
                        "forbidden sibling",
                        "%s\n    returns the refused, wiped or later %s".formatted(read, write));
            }
            for (Write later : covering.get(write.number())) {
                if (history.mustSee(read, later.access())) {
                    throw new Violation(
                            "superseded sibling returns",
                            "%s\n    returns %s\n    despite %s".formatted(read, write, later));
                }
            }
            found.add(write.number());
        }
        return found;
    }

    void checkComplete(Access read, List<Integer> found) {
        requireCovered(read, found, later -> history.maySee(read, later.access()));
    }

    /// For equal replicas: a write that has superseded a version must have left its own.
    void checkAtomic(Access read, List<Integer> found) {
        requireCovered(
                read,
                found,
                later ->
                        !later.access().isRefused()
                                && !isMissing(later, found, next -> !next.access().isRefused()));
    }

    private void requireCovered(Access read, List<Integer> found, Predicate<Write> maySupersede) {
        for (Write write : writes.values()) {
            if (isMissing(write, found, maySupersede) && history.mustSee(read, write.access())) {
                throw new Violation(
                        "lost sibling",
                        "%s\n    returns %s without %s\n    covered by %s"
                                .formatted(read, found, write, covering.get(write.number())));
            }
        }
    }

    private boolean isMissing(Write write, List<Integer> found, Predicate<Write> maySupersede) {
        return !write.isDeletion()
                && !found.contains(write.number())
                && covering.get(write.number()).stream().noneMatch(maySupersede);
    }
}
