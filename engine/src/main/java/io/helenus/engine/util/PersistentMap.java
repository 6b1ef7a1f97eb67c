package io.helenus.engine.util;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/// An immutable sorted map whose updates share all but O(log n) nodes with the original. It is a weight-balanced tree.
public final class PersistentMap<K, V> extends AbstractMap<K, V> {
    /// A subtree has at most this many times the weight of its sibling.
    private static final int IMBALANCE_MAX = 3;

    /// A rotation is a double one if the inner grandchild has this many times the weight of the outer one.
    private static final int DOUBLE_ROTATION_RATIO = 2;

    private static final class Node<K, V> {
        final K key;
        final V value;
        final @Nullable Node<K, V> left;
        final @Nullable Node<K, V> right;
        final int weight; // entries plus one

        Node(K key, V value, @Nullable Node<K, V> left, @Nullable Node<K, V> right) {
            this.key = key;
            this.value = value;
            this.left = left;
            this.right = right;
            weight = weight(left) + weight(right);
        }

        Node<K, V> over(@Nullable Node<K, V> lower, @Nullable Node<K, V> higher) {
            return new Node<>(key, value, lower, higher);
        }
    }

    private final Comparator<? super K> order;
    private final @Nullable Node<K, V> root;

    private PersistentMap(Comparator<? super K> order, @Nullable Node<K, V> root) {
        this.order = order;
        this.root = root;
    }

    public static <K, V> PersistentMap<K, V> empty(Comparator<? super K> order) {
        return new PersistentMap<>(order, null);
    }

    private static int weight(@Nullable Node<?, ?> node) {
        return node == null ? 1 : node.weight;
    }

    @Override
    public int size() {
        return weight(root) - 1;
    }

    @Override
    public boolean containsKey(Object key) {
        return get(key) != null;
    }

    @Override
    @SuppressWarnings("unchecked") // the comparator rejects other types, as in a TreeMap
    public @Nullable V get(Object key) {
        Node<K, V> node = find((K) key);
        return node == null ? null : node.value;
    }

    private @Nullable Node<K, V> find(K key) {
        Node<K, V> node = root;
        while (node != null) {
            int side = order.compare(key, node.key);
            if (side == 0) {
                return node;
            }
            node = side < 0 ? node.left : node.right;
        }
        return null;
    }

    public PersistentMap<K, V> with(K key, V value) {
        return new PersistentMap<>(order, insert(root, key, value));
    }

    public PersistentMap<K, V> without(K key) {
        return containsKey(key) ? new PersistentMap<>(order, delete(root, key)) : this;
    }

    private Node<K, V> insert(@Nullable Node<K, V> node, K key, V value) {
        if (node == null) {
            return new Node<>(key, value, null, null);
        }
        int side = order.compare(key, node.key);
        if (side == 0) {
            return new Node<>(key, value, node.left, node.right);
        }
        return side < 0
                ? balance(node, insert(node.left, key, value), node.right)
                : balance(node, node.left, insert(node.right, key, value));
    }

    private @Nullable Node<K, V> delete(@Nullable Node<K, V> node, K key) {
        if (node == null) {
            return null;
        }
        int side = order.compare(key, node.key);
        if (side != 0) {
            return side < 0
                    ? balance(node, delete(node.left, key), node.right)
                    : balance(node, node.left, delete(node.right, key));
        }
        Node<K, V> successor = node.right;
        if (successor == null) {
            return node.left;
        }
        while (successor.left != null) {
            successor = successor.left;
        }
        return balance(successor, node.left, delete(node.right, successor.key));
    }

    private Node<K, V> balance(
            Node<K, V> top, @Nullable Node<K, V> left, @Nullable Node<K, V> right) {
        if (right != null && right.weight > IMBALANCE_MAX * weight(left)) {
            Node<K, V> inner = right.left;
            return inner == null || inner.weight < DOUBLE_ROTATION_RATIO * weight(right.right)
                    ? right.over(top.over(left, inner), right.right)
                    : inner.over(top.over(left, inner.left), right.over(inner.right, right.right));
        }
        if (left != null && left.weight > IMBALANCE_MAX * weight(right)) {
            Node<K, V> inner = left.right;
            return inner == null || inner.weight < DOUBLE_ROTATION_RATIO * weight(left.left)
                    ? left.over(left.left, top.over(inner, right))
                    : inner.over(left.over(left.left, inner.left), top.over(inner.right, right));
        }
        return top.over(left, right);
    }

    /// The values for whose keys the other map has no equal value, in key order. Shared subtrees are skipped, so a map that
    /// is one update away takes O(log² n).
    public List<V> valuesNotIn(PersistentMap<K, V> other, BiPredicate<V, V> areEqual) {
        List<V> found = new ArrayList<>();
        collect(root, other, areEqual, found);
        return found;
    }

    private void collect(
            @Nullable Node<K, V> node,
            PersistentMap<K, V> other,
            BiPredicate<V, V> areEqual,
            List<V> found) {
        if (node == null) {
            return;
        }
        Node<K, V> counterpart = other.find(node.key);
        if (counterpart != node) {
            collect(node.left, other, areEqual, found);
            if (counterpart == null || !areEqual.test(counterpart.value, node.value)) {
                found.add(node.value);
            }
            collect(node.right, other, areEqual, found);
        }
    }

    @Override
    public Set<Map.Entry<K, V>> entrySet() {
        return new AbstractSet<>() {
            @Override
            public int size() {
                return PersistentMap.this.size();
            }

            @Override
            public Iterator<Map.Entry<K, V>> iterator() {
                return new InOrder<>(root);
            }
        };
    }

    private static final class InOrder<K, V> implements Iterator<Map.Entry<K, V>> {
        private final Deque<Node<K, V>> path = new ArrayDeque<>();

        InOrder(@Nullable Node<K, V> root) {
            descend(root);
        }

        private void descend(@Nullable Node<K, V> from) {
            for (Node<K, V> node = from; node != null; node = node.left) {
                path.push(node);
            }
        }

        @Override
        public boolean hasNext() {
            return !path.isEmpty();
        }

        @Override
        public Map.Entry<K, V> next() {
            Node<K, V> node = path.pop();
            descend(node.right);
            return Map.entry(node.key, node.value);
        }
    }
}
