package io.helenus.tools.lib.cassandra;

import io.helenus.engine.types.CqlType;
import io.helenus.engine.types.CustomType;
import io.helenus.engine.types.NativeType;
import io.helenus.engine.types.TupleType;
import io.helenus.engine.types.UserType;
import io.helenus.engine.types.VectorType;
import java.util.List;
import java.util.stream.IntStream;

/// Decides whether values that were written with one type are values of another. Types differ after `ALTER TYPE`, after a
/// column was dropped and added again, and after the `ALTER … TYPE` of early Cassandra 3 releases. Whether a type is
/// frozen is not compared. Stateless.
final class TypeCompatibility {
    private TypeCompatibility() {}

    /// @param keepsOrder whether both types must also sort alike
    static boolean accepts(CqlType target, CqlType written, boolean keepsOrder) {
        return switch (target) {
            case NativeType type -> type == written || widens(type, written, keepsOrder);
            case CustomType _ -> target.equals(written);
            case UserType user
                    when written instanceof UserType other
                            && isReordered(user.fieldNames(), other.fieldNames()) ->
                    false;
            case TupleType _, UserType _ ->
                    (written instanceof TupleType || written instanceof UserType)
                            && acceptsAll(target.subTypes(), written.subTypes(), keepsOrder);
            case VectorType vector ->
                    written instanceof VectorType other
                            && vector.dimension() == other.dimension()
                            && vector.elementLength() == other.elementLength()
                            && accepts(vector.element(), other.element(), keepsOrder);
            default ->
                    target.getClass() == written.getClass()
                            && acceptsAll(target.subTypes(), written.subTypes(), keepsOrder);
        };
    }

    /// Whether a name has different positions in the two lists. Fields and key columns are matched by position, because they can
    /// be renamed; in another order they would receive each other's values.
    static boolean isReordered(List<String> target, List<String> written) {
        return IntStream.range(0, written.size())
                .anyMatch(i ->
                        target.contains(written.get(i)) && target.indexOf(written.get(i)) != i);
    }

    /// The target may have more fields.
    private static boolean acceptsAll(
            List<CqlType> targets, List<CqlType> written, boolean keepsOrder) {
        boolean accepts = written.size() <= targets.size();
        for (int i = 0; accepts && i < written.size(); i++) {
            accepts = accepts(targets.get(i), written.get(i), keepsOrder);
        }
        return accepts;
    }

    private static boolean widens(NativeType target, CqlType written, boolean keepsOrder) {
        return switch (target) {
            case TEXT -> written == NativeType.ASCII;
            case BLOB ->
                    keepsOrder
                            ? written == NativeType.ASCII || written == NativeType.TEXT
                            : !written.isCounter();
            case VARINT -> written == NativeType.INT || written == NativeType.BIGINT;
            case BIGINT -> written == NativeType.TIMESTAMP;
            case TIMESTAMP -> written == NativeType.BIGINT;
            case UUID -> !keepsOrder && written == NativeType.TIMEUUID;
            default -> false;
        };
    }
}
