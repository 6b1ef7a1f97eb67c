package io.helenus.engine.udf.guard;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// What functions call instead of methods that may take more time or memory than their arguments are large: each has
/// its costs paid before it begins, as nothing can end it then.
///
/// A method `name(Owner self, …)` stands for the method of that name of its first parameter's type, and of all
/// subtypes; `Owner_name(…)` for a static one. Those of texts, collections and numbers are in [GuardedTexts],
/// [GuardedCollections] and [GuardedNumbers].
@SuppressWarnings({"unused", "MethodName"}) // as the methods that they stand for
public final class GuardedCalls {
    /// A tree compares a key with so many others.
    private static final int TREE_DEPTH = 32;

    private static final int BYTES_OF_DIGEST = 512;

    private GuardedCalls() {}

    private static Budget budget() {
        return Budget.current();
    }

    // Objects

    public static boolean equals(Object self, @Nullable Object other) {
        var _ = Weight.paid(self);
        return self.equals(other);
    }

    public static int hashCode(Object self) {
        var _ = Weight.paid(self);
        return self.hashCode();
    }

    public static String toString(Object self) {
        budget().allocate(2 * Weight.paid(self));
        return self.toString();
    }

    public static boolean Objects_equals(@Nullable Object a, @Nullable Object b) {
        var _ = Weight.paid(a);
        return Objects.equals(a, b);
    }

    public static int Objects_hash(Object... values) {
        var _ = Weight.paid(values);
        return Objects.hash(values);
    }

    public static int Objects_hashCode(@Nullable Object value) {
        var _ = Weight.paid(value);
        return Objects.hashCode(value);
    }

    public static String Objects_toString(@Nullable Object value) {
        return GuardedTexts.String_valueOf(value);
    }

    // Arrays

    public static void Arrays_sort(int[] array) {
        budget().work((long) TREE_DEPTH * array.length);
        Arrays.sort(array);
    }

    public static void Arrays_sort(long[] array) {
        budget().work((long) TREE_DEPTH * array.length);
        Arrays.sort(array);
    }

    public static void Arrays_sort(double[] array) {
        budget().work((long) TREE_DEPTH * array.length);
        Arrays.sort(array);
    }

    public static void Arrays_sort(Object[] array) {
        GuardedCollections.paySort(Arrays.asList(array));
        Arrays.sort(array);
    }

    public static void Arrays_fill(int[] array, int value) {
        budget().work(array.length);
        Arrays.fill(array, value);
    }

    public static void Arrays_fill(byte[] array, byte value) {
        budget().work(array.length);
        Arrays.fill(array, value);
    }

    public static void Arrays_fill(char[] array, char value) {
        budget().work(array.length);
        Arrays.fill(array, value);
    }

    public static byte[] Arrays_copyOf(byte[] array, int length) {
        Guards.array(length, 1);
        return Arrays.copyOf(array, length);
    }

    public static byte[] Arrays_copyOfRange(byte[] array, int from, int to) {
        Guards.array(Math.max(0, to - from), 1);
        return Arrays.copyOfRange(array, from, to);
    }

    public static int[] Arrays_copyOf(int[] array, int length) {
        Guards.array(length, Integer.BYTES);
        return Arrays.copyOf(array, length);
    }

    public static boolean Arrays_equals(byte[] a, byte[] b) {
        budget().work(a.length >> 3);
        return Arrays.equals(a, b);
    }

    public static String Arrays_toString(Object[] array) {
        budget().allocate(2 * Weight.paid(array));
        return Arrays.toString(array);
    }

    public static String Arrays_toString(int[] array) {
        budget().allocate(16L * array.length);
        return Arrays.toString(array);
    }

    public static ByteBuffer ByteBuffer_allocate(int capacity) {
        Guards.array(capacity, 1);
        return ByteBuffer.allocate(capacity);
    }

    public static UUID UUID_nameUUIDFromBytes(byte[] name) {
        budget().work(2L * name.length);
        budget().allocate(BYTES_OF_DIGEST);
        return UUID.nameUUIDFromBytes(name);
    }
}
