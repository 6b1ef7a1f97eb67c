package io.helenus.engine.schema;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/// Finds the keys of a map whose values refer to a target, such as the tables that use a type. Immutable.
public final class ReverseIndex<V, T extends Comparable<T>> {
    private final Function<V, Set<T>> targetsOf;
    private final TreePMap<T, TreePSet<String>> keys;

    private ReverseIndex(Function<V, Set<T>> targetsOf, TreePMap<T, TreePSet<String>> keys) {
        this.targetsOf = targetsOf;
        this.keys = keys;
    }

    public static <V, T extends Comparable<T>> ReverseIndex<V, T> of(
            Map<String, V> entries, Function<V, Set<T>> targetsOf) {
        ReverseIndex<V, T> index =
                new ReverseIndex<>(targetsOf, TreePMap.<T, TreePSet<String>>empty());
        for (Map.Entry<String, V> entry : entries.entrySet()) {
            index = index.replace(entry.getKey(), null, entry.getValue());
        }
        return index;
    }

    /// Sorted.
    public Collection<String> keysOf(T target) {
        Collection<String> found = keys.get(target);
        return found == null ? List.of() : found;
    }

    /// The index after the value of a key has changed. Null stands for no value.
    public ReverseIndex<V, T> replace(String key, @Nullable V before, @Nullable V after) {
        Set<T> old = before == null ? Set.of() : targetsOf.apply(before);
        Set<T> now = after == null ? Set.of() : targetsOf.apply(after);
        ReverseIndex<V, T> next = this;
        for (T target : old) {
            next = now.contains(target) ? next : next.minus(key, target);
        }
        for (T target : now) {
            next = old.contains(target) ? next : next.plus(key, target);
        }
        return next;
    }

    /// The index after the value of a key has gained one reference.
    public ReverseIndex<V, T> plus(String key, T target) {
        TreePSet<String> all = keys.getOrDefault(target, TreePSet.empty()).plus(key);
        return new ReverseIndex<>(targetsOf, keys.plus(target, all));
    }

    /// The index after the value of a key has lost its last reference to a target.
    public ReverseIndex<V, T> minus(String key, T target) {
        TreePSet<String> rest = keys.getOrDefault(target, TreePSet.empty()).minus(key);
        return new ReverseIndex<>(
                targetsOf, rest.isEmpty() ? keys.minus(target) : keys.plus(target, rest));
    }
}
