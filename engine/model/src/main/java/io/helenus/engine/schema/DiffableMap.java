package io.helenus.engine.schema;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;

/// An immutable sorted map that remembers which keys were changed. Two versions are compared by the keys changed since
/// their common ancestor, so a schema change does not visit every table.
public final class DiffableMap<K, V> {
    /// The history is discarded once it is this much longer than twice the map. One comparison then visits every key.
    private static final int HISTORY_SLACK = 1_000;

    private final TreePMap<K, V> entries;
    private final Change<K> last;

    private static final class Change<K> {
        /// Both null at the start of a history.
        final @Nullable K key;

        final @Nullable Change<K> previous;
        final int depth;

        Change(@Nullable K key, @Nullable Change<K> previous) {
            this.key = key;
            this.previous = previous;
            depth = previous == null ? 0 : previous.depth + 1;
        }
    }

    private DiffableMap(TreePMap<K, V> entries, Change<K> last) {
        this.entries = entries;
        this.last = last;
    }

    public static <K, V> DiffableMap<K, V> empty(Comparator<? super K> order) {
        return new DiffableMap<>(TreePMap.empty(order), new Change<>(null, null));
    }

    public static <K extends Comparable<K>, V> DiffableMap<K, V> of(Map<K, V> entries) {
        return new DiffableMap<>(TreePMap.from(entries), new Change<>(null, null));
    }

    /// Unmodifiable.
    public SortedMap<K, V> asMap() {
        return entries;
    }

    public @Nullable V get(K key) {
        return entries.get(key);
    }

    TreePMap<K, V> entries() {
        return entries;
    }

    public DiffableMap<K, V> plus(K key, V value) {
        return changed(key, entries.plus(key, value));
    }

    public DiffableMap<K, V> minus(K key) {
        return changed(key, entries.minus(key));
    }

    /// Visits all entries.
    public DiffableMap<K, V> minusValues(Predicate<V> isRemoved) {
        DiffableMap<K, V> rest = this;
        for (Map.Entry<K, V> entry : entries.entrySet()) {
            if (isRemoved.test(entry.getValue())) {
                rest = rest.minus(entry.getKey());
            }
        }
        return rest;
    }

    /// The entries that the other map does not have.
    public DiffableMap<K, V> notIn(DiffableMap<K, V> other) {
        TreePMap<K, V> found = TreePMap.empty(entries.comparator());
        for (K key : keysThatMayDiffer(other)) {
            V value = entries.get(key);
            if (value != null && !value.equals(other.entries.get(key))) {
                found = found.plus(key, value);
            }
        }
        return new DiffableMap<>(found, new Change<>(null, null));
    }

    private DiffableMap<K, V> changed(K key, TreePMap<K, V> next) {
        boolean isFull = last.depth > 2L * next.size() + HISTORY_SLACK;
        return new DiffableMap<>(next, isFull ? new Change<>(null, null) : new Change<>(key, last));
    }

    /// The values for whose keys the other map has no equal value, in key order.
    List<V> valuesNotIn(DiffableMap<K, V> other, BiPredicate<V, V> areEqual) {
        List<V> found = new ArrayList<>();
        for (K key : keysThatMayDiffer(other)) {
            V value = entries.get(key);
            V counterpart = other.entries.get(key);
            if (value != null && (counterpart == null || !areEqual.test(counterpart, value))) {
                found.add(value);
            }
        }
        return found;
    }

    private Set<K> keysThatMayDiffer(DiffableMap<K, V> other) {
        Set<K> keys = new TreeSet<>(entries.comparator());
        Change<K> one = last;
        Change<K> two = other.last;
        while (one != two) {
            Change<K> deeper = one.depth >= two.depth ? one : two;
            if (deeper.previous == null || keys.size() >= entries.size()) {
                return entries.keySet();
            }
            keys.add(deeper.key);
            two = deeper == one ? two : one;
            one = deeper.previous;
        }
        return keys;
    }
}
