package io.helenus.engine.schema.resolution;

import io.helenus.engine.error.CqlException;
import io.helenus.engine.schema.ColumnSchema;
import io.helenus.engine.schema.FunctionSchema;
import io.helenus.engine.schema.KeyspaceSchema;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.types.CqlType;
import io.helenus.engine.types.UserType;
import io.helenus.engine.types.definition.TypeSize;
import java.util.function.Supplier;

/// Limits the expanded size of the types that one statement names or changes. Stored schema is never checked, so
/// a type that an earlier release accepted still opens. One instance per statement, one thread.
public final class TypeLimits {
    /// A dropped column is stored as nested frozen tuples, two levels each, and must stay readable by
    /// `TypeParser`.
    static final int DEPTH_MAX = 50;

    static final int DEFINITION_BYTES_MAX = 512 << 10;

    /// The default limit of a write.
    static final int VALUE_BYTES_MAX = 16 << 20;

    static final int STATEMENT_DEFINITION_BYTES_MAX = 4 << 20;
    static final int STATEMENT_VALUE_BYTES_MAX = 64 << 20;
    private static final int NAME_CHARACTERS_MAX = 120;

    private final TypeSize.Meter meter = new TypeSize.Meter();
    private long definitionBytes;
    private long valueBytes;

    /// Checks one type.
    ///
    /// @throws CqlException if it is too large
    public void require(CqlType type) {
        require(meter.of(type), type::cqlName);
    }

    /// Checks a type, and the sum of all types that were added so far.
    ///
    /// @throws CqlException if either is too large
    void add(CqlType type) {
        TypeSize size = meter.of(type);
        require(size, type::cqlName);
        definitionBytes += size.definitionBytes();
        valueBytes += size.valueBytes();
        if (definitionBytes > STATEMENT_DEFINITION_BYTES_MAX) {
            throw CqlException.invalid(
                    "The types in this statement expand to %s bytes or more together; the limit is %s"
                            .formatted(definitionBytes, STATEMENT_DEFINITION_BYTES_MAX));
        }
        if (valueBytes > STATEMENT_VALUE_BYTES_MAX) {
            throw CqlException.invalid(
                    "One value of each type in this statement takes %s bytes or more together; the limit is %s"
                            .formatted(valueBytes, STATEMENT_VALUE_BYTES_MAX));
        }
    }

    /// Checks every type of a keyspace that contains a user type which has just been altered.
    ///
    /// @throws CqlException if one is too large
    public void requireUsers(KeyspaceSchema keyspace, String altered) {
        for (UserType type : keyspace.types().values()) {
            requireUser(type, keyspace, altered, type::cqlName);
        }
        for (TableSchema table : keyspace.tablesUsing(altered)) {
            for (ColumnSchema column : table.columns()) {
                requireUser(
                        column.type(),
                        keyspace,
                        altered,
                        () -> "of column %s of %s".formatted(column.name(), table));
            }
        }
        for (FunctionSchema function : keyspace.functions().functions().values()) {
            Supplier<String> name = () -> "of function " + function.name();
            function.argumentTypes().forEach(type -> requireUser(type, keyspace, altered, name));
            requireUser(function.returnType(), keyspace, altered, name);
        }
    }

    private void requireUser(
            CqlType type, KeyspaceSchema keyspace, String altered, Supplier<String> name) {
        TypeSize size = meter.of(type);
        // The cheap test comes first: looking for the altered type walks the whole expansion.
        if (isTooLarge(size) && type.referencesUserType(keyspace.name(), altered)) {
            require(size, name);
        }
    }

    private static boolean isTooLarge(TypeSize size) {
        return size.depth() > DEPTH_MAX
                || size.definitionBytes() > DEFINITION_BYTES_MAX
                || size.valueBytes() > VALUE_BYTES_MAX;
    }

    private static void require(TypeSize size, Supplier<String> name) {
        if (size.depth() > DEPTH_MAX) {
            throw refusal(
                    "Type %s is nested %s levels deep, user types included; the limit is %s",
                    name, size.depth(), DEPTH_MAX);
        }
        if (size.definitionBytes() > DEFINITION_BYTES_MAX) {
            throw refusal(
                    "Type %s expands to %s bytes with its user types spelled out; the limit is %s",
                    name, size.definitionBytes(), DEFINITION_BYTES_MAX);
        }
        if (size.valueBytes() > VALUE_BYTES_MAX) {
            throw refusal(
                    "A value of type %s takes %s bytes or more; the limit is %s",
                    name, size.valueBytes(), VALUE_BYTES_MAX);
        }
    }

    @SuppressWarnings("AnnotateFormatMethod") // the three formats above take the same arguments
    private static CqlException refusal(String format, Supplier<String> name, long is, int limit) {
        String text = name.get();
        String shown =
                text.length() > NAME_CHARACTERS_MAX
                        ? text.substring(0, NAME_CHARACTERS_MAX) + "..."
                        : text;
        return CqlException.invalid(format.formatted(shown, is, limit));
    }
}
