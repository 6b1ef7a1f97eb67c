package io.helenus.test.simulation.cluster.directed.trigger;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.util.json.Json;
import io.helenus.tools.command.trigger.EventRecord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Compares what the handler has processed with what one client has written, one statement after another. Each statement has a
/// number, which a write stores in its row.
///
/// A write that has failed may be delivered or not, and the feed may repeat a write at a later position if a replica gets it late.
/// Such records are ignored.
final class DeliveryChecker {
    private static final int ALL_ROWS = -1;

    /// @param key [#ALL_ROWS] for a truncation
    private record Step(int key, int number) {}

    private record Processed(Step step, String position) {}

    private final int rows;
    private final List<Step> acknowledged = new ArrayList<>();
    private final List<Processed> processed = new ArrayList<>();
    private final Map<Step, String> firstPositions = new HashMap<>();

    /// The number of the scenario's only truncation.
    private int truncation;

    DeliveryChecker(int rows) {
        this.rows = rows;
    }

    void written(int key, int number) {
        acknowledged.add(new Step(key, number));
    }

    /// Called before the statement, which must succeed.
    void truncating(int number) {
        truncation = number;
        acknowledged.add(new Step(ALL_ROWS, number));
    }

    void processed(EventRecord record) {
        var json = (Json.Members) Json.parse(new String(record.json(), UTF_8));
        if (!json.text("op").equals("m")) {
            Step step =
                    json.text("op").equals("t")
                            ? new Step(ALL_ROWS, truncation)
                            : new Step(
                                    (int) json.object("key").whole("k"),
                                    (int) json.object("after").whole("v"));
            processed.add(new Processed(step, record.id()));
            firstPositions.merge(step, record.id(), (a, b) -> a.compareTo(b) <= 0 ? a : b);
        }
    }

    boolean hasProcessedAll() {
        return firstPositions.keySet().containsAll(acknowledged);
    }

    /// Delivery may step back and repeat, but never leaves out a statement on its way forward.
    void checkOrder() {
        for (int key = 0; key < rows; key++) {
            List<Step> expected = expected(key);
            List<Step> actual = actual(expected);
            int previous = -1;
            for (Step step : actual) {
                assertThat(expected.indexOf(step))
                        .as(
                                "Row %s skips a change before %s: written %s, processed %s",
                                key, step, numbers(expected), numbers(actual))
                        .isLessThanOrEqualTo(previous + 1);
                previous = expected.indexOf(step);
            }
        }
    }

    /// The handler has had every statement, and the last one of each row last.
    void checkFinalState() {
        for (int key = 0; key < rows; key++) {
            List<Step> expected = expected(key);
            List<Step> actual = actual(expected);
            assertThat(actual)
                    .as("the changes of row %s", key)
                    .containsAll(expected)
                    .endsWith(expected.getLast());
        }
    }

    private List<Step> expected(int key) {
        return acknowledged.stream()
                .filter(step -> step.key == key || step.key == ALL_ROWS)
                .toList();
    }

    private List<Step> actual(List<Step> expected) {
        return processed.stream()
                .filter(each ->
                        expected.contains(each.step)
                                && each.position.equals(firstPositions.get(each.step)))
                .map(Processed::step)
                .toList();
    }

    private static List<Integer> numbers(List<Step> steps) {
        return steps.stream().map(Step::number).toList();
    }
}
