package io.helenus.engine.udf.guard;

import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.ListIterator;
import java.util.Map;
import java.util.Queue;
import java.util.RandomAccess;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// As [GuardedCalls], for collections and maps.
@SuppressWarnings({"unused", "MethodName"}) // as the methods that they stand for
public final class GuardedCollections {
    private static final int SLOT = 8;
    private static final int ENTRY = 64;

    /// A tree compares a key with so many others.
    private static final int TREE_DEPTH = 32;

    private GuardedCollections() {}

    private static Budget budget() {
        return Budget.current();
    }

    private static void payKey(@Nullable Object key) {
        budget().work(TREE_DEPTH * (Weight.of(key) >> 3));
    }

    static void paySearch(Collection<?> self, @Nullable Object wanted) {
        budget().work(self.size() * (1 + (Weight.of(wanted) >> 3)));
    }

    private static void payPlace(Collection<?> in) {
        budget().allocate(in instanceof RandomAccess ? 2 * SLOT : Budget.BYTES_OF_OBJECT);
    }

    public static boolean add(Collection<@Nullable Object> self, @Nullable Object element) {
        if (!(self instanceof Set)) {
            payPlace(self);
            return self.add(element);
        }
        payKey(element);
        boolean isNew = self.add(element);
        budget().allocate(isNew ? ENTRY : 0);
        return isNew;
    }

    public static void add(List<@Nullable Object> self, int index, @Nullable Object element) {
        payPlace(self);
        budget().work(self.size() >> 3);
        self.add(index, element);
    }

    public static void add(ListIterator<@Nullable Object> self, @Nullable Object element) {
        budget().allocate(Budget.BYTES_OF_OBJECT);
        self.add(element);
    }

    public static boolean offer(Queue<@Nullable Object> self, @Nullable Object element) {
        payPlace(self);
        return self.offer(element);
    }

    @SuppressWarnings("NullAway") // a linked list takes nulls
    public static void addFirst(Deque<@Nullable Object> self, @Nullable Object element) {
        payPlace(self);
        self.addFirst(element);
    }

    @SuppressWarnings("NullAway") // a linked list takes nulls
    public static void addLast(Deque<@Nullable Object> self, @Nullable Object element) {
        payPlace(self);
        self.addLast(element);
    }

    public static void push(Deque<@Nullable Object> self, @Nullable Object element) {
        addFirst(self, element);
    }

    public static boolean addAll(
            Collection<@Nullable Object> self, Collection<? extends @Nullable Object> added) {
        budget().allocate((long) ENTRY * added.size());
        var _ = Weight.paid(added);
        return self.addAll(added);
    }

    public static boolean contains(Collection<?> self, @Nullable Object wanted) {
        paySearch(self, wanted);
        return self.contains(wanted);
    }

    public static boolean remove(Collection<?> self, @Nullable Object wanted) {
        paySearch(self, wanted);
        return self.remove(wanted);
    }

    static void payProduct(Collection<?> self, Collection<?> other) {
        budget().work(self.size() * Weight.of(other));
    }

    public static boolean containsAll(Collection<?> self, Collection<?> other) {
        payProduct(self, other);
        return self.containsAll(other);
    }

    public static boolean removeAll(Collection<?> self, Collection<?> other) {
        payProduct(self, other);
        return self.removeAll(other);
    }

    public static boolean retainAll(Collection<?> self, Collection<?> other) {
        payProduct(self, other);
        return self.retainAll(other);
    }

    public static Object[] toArray(Collection<?> self) {
        budget().allocate((long) SLOT * self.size());
        return self.toArray();
    }

    public static Object[] toArray(Collection<?> self, Object[] to) {
        budget().allocate((long) SLOT * self.size());
        return self.toArray(to);
    }

    public static int indexOf(List<?> self, @Nullable Object wanted) {
        paySearch(self, wanted);
        return self.indexOf(wanted);
    }

    public static int lastIndexOf(List<?> self, @Nullable Object wanted) {
        paySearch(self, wanted);
        return self.lastIndexOf(wanted);
    }

    static void paySort(Collection<?> sorted) {
        long longest = 0;
        for (Object element : sorted) {
            longest = Math.max(longest, Weight.of(element));
        }
        budget().allocate((long) SLOT * sorted.size());
        budget().work(sorted.size() * (TREE_DEPTH + (longest << 2)));
    }

    public static void sort(List<Object> self, @Nullable Comparator<Object> order) {
        paySort(self);
        self.sort(order);
    }

    public static void Collections_sort(List<Object> list) {
        sort(list, null);
    }

    public static void Collections_sort(List<Object> list, @Nullable Comparator<Object> order) {
        sort(list, order);
    }

    @SuppressWarnings("unchecked") // as the method that it stands for
    public static Object Collections_max(Collection<?> of) {
        paySort(of);
        return Collections.max((Collection<Comparable<Object>>) of);
    }

    @SuppressWarnings("unchecked") // as the method that it stands for
    public static Object Collections_min(Collection<?> of) {
        paySort(of);
        return Collections.min((Collection<Comparable<Object>>) of);
    }

    public static List<?> List_of(Object... elements) {
        budget().allocate((long) SLOT * elements.length);
        return List.of(elements);
    }

    public static Set<?> Set_of(Object... elements) {
        Tolls.Set_of(elements);
        return Set.of(elements);
    }

    // Maps

    public static @Nullable Object get(Map<?, ?> self, @Nullable Object key) {
        payKey(key);
        return self.get(key);
    }

    public static @Nullable Object getOrDefault(
            Map<?, @Nullable Object> self, @Nullable Object key, @Nullable Object otherwise) {
        payKey(key);
        return self.getOrDefault(key, otherwise);
    }

    public static boolean containsKey(Map<?, ?> self, @Nullable Object key) {
        payKey(key);
        return self.containsKey(key);
    }

    public static boolean containsValue(Map<?, ?> self, @Nullable Object value) {
        paySearch(self.values(), value);
        return self.containsValue(value);
    }

    public static @Nullable Object put(
            Map<@Nullable Object, @Nullable Object> self,
            @Nullable Object key,
            @Nullable Object value) {
        payKey(key);
        int size = self.size();
        Object before = self.put(key, value);
        budget().allocate(self.size() > size ? ENTRY : 0);
        return before;
    }

    public static @Nullable Object putIfAbsent(
            Map<@Nullable Object, @Nullable Object> self,
            @Nullable Object key,
            @Nullable Object value) {
        payKey(key);
        int size = self.size();
        Object before = self.putIfAbsent(key, value);
        budget().allocate(self.size() > size ? ENTRY : 0);
        return before;
    }

    public static void putAll(
            Map<@Nullable Object, @Nullable Object> self,
            Map<? extends @Nullable Object, ? extends @Nullable Object> added) {
        budget().allocate((long) ENTRY * added.size());
        var _ = Weight.paid(added);
        self.putAll(added);
    }

    public static @Nullable Object remove(Map<?, ?> self, @Nullable Object key) {
        payKey(key);
        return self.remove(key);
    }
}
