package io.helenus.engine.util;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Compares the map with a `TreeMap`, and counts the comparisons of a large one.
final class PersistentMapTest {
    private int comparisons;

    @Test
    void randomUpdatesMatchATreeMapAndLeaveEarlierVersionsAlone() {
        Random random = new Random(1);
        PersistentMap<Integer, Integer> map = PersistentMap.empty(Integer::compare);
        Map<Integer, Integer> model = new TreeMap<>();
        for (int round = 0; round < 300; round++) {
            PersistentMap<Integer, Integer> before = map;
            Map<Integer, Integer> old = new TreeMap<>(model);
            for (int left = random.nextInt(20); left > 0; left--) {
                int key = random.nextInt(200);
                if (random.nextBoolean()) {
                    int value = 2 * key + random.nextInt(2);
                    map = map.with(key, value);
                    model.put(key, value);
                } else {
                    map = map.without(key);
                    model.remove(key);
                }
            }
            assertThat(List.copyOf(map.entrySet())).isEqualTo(List.copyOf(model.entrySet()));
            assertThat(old).isEqualTo(before);
            assertThat(map.valuesNotIn(before, Integer::equals))
                    .isEqualTo(
                            model.values().stream()
                                    .filter(value -> !old.containsValue(value))
                                    .toList());
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, -1, 7_919})
    void anUpdateAndItsDifferenceVisitFewEntries(int stride) {
        PersistentMap<Integer, Integer> map =
                PersistentMap.empty((one, other) -> {
                    comparisons++;
                    return Integer.compare(one, other);
                });
        for (int i = 0; i < 10_000; i++) {
            comparisons = 0;
            PersistentMap<Integer, Integer> next = map.with(i * stride % 10_000, i);
            assertThat(next.valuesNotIn(map, Integer::equals)).isEqualTo(List.of(i));
            assertThat(comparisons).isLessThan(1_000);
            map = next;
        }
    }
}
