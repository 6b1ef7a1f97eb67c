package io.helenus.test.simulation;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// What is to happen, and when. What comes at the same time comes in the order in which it was added: alike in every run.
/// A binary heap over plain arrays, as a scenario has hundreds of thousands of events.
public final class EventQueue {
    private static final int FIRST_CAPACITY = 256;

    private long[] nanos = new long[FIRST_CAPACITY];
    private long[] orders = new long[FIRST_CAPACITY];
    private @Nullable Runnable[] actions = new Runnable[FIRST_CAPACITY];
    private int size;
    private long added;

    /// How many there have been.
    public long added() {
        return added;
    }

    /// When the next one comes; [Long#MAX_VALUE] if there is none.
    public long nextNanos() {
        return size == 0 ? Long.MAX_VALUE : nanos[0];
    }

    public void add(long at, Runnable action) {
        if (size == nanos.length) {
            nanos = Arrays.copyOf(nanos, 2 * size);
            orders = Arrays.copyOf(orders, 2 * size);
            actions = Arrays.copyOf(actions, 2 * size);
        }
        int hole = size++;
        while (hole > 0 && at < nanos[(hole - 1) / 2]) { // one of the same time was added before
            move((hole - 1) / 2, hole);
            hole = (hole - 1) / 2;
        }
        put(hole, at, added++, action);
    }

    /// Takes the next one.
    public Runnable poll() {
        Runnable first = actions[0];
        if (first == null) {
            throw new IllegalStateException("Nothing is to happen");
        }
        size--;
        long at = nanos[size];
        long order = orders[size];
        Runnable last = actions[size];
        actions[size] = null;
        if (size > 0 && last != null) {
            int hole = 0;
            int child = firstOf(1, 2);
            while (child < size && isBefore(child, at, order)) {
                move(child, hole);
                hole = child;
                child = firstOf(2 * hole + 1, 2 * hole + 2);
            }
            put(hole, at, order, last);
        }
        return first;
    }

    private int firstOf(int left, int right) {
        return right < size && isBefore(right, nanos[left], orders[left]) ? right : left;
    }

    private boolean isBefore(int index, long at, long order) {
        return nanos[index] == at ? orders[index] < order : nanos[index] < at;
    }

    private void move(int from, int to) {
        nanos[to] = nanos[from];
        orders[to] = orders[from];
        actions[to] = actions[from];
    }

    private void put(int index, long at, long order, Runnable action) {
        nanos[index] = at;
        orders[index] = order;
        actions[index] = action;
    }
}
