package io.helenus.tools.lib.client;

import com.datastax.oss.driver.api.core.CqlIdentifier;
import com.datastax.oss.driver.api.core.type.ContainerType;
import com.datastax.oss.driver.api.core.type.DataType;
import com.datastax.oss.driver.api.core.type.UserDefinedType;
import io.helenus.engine.types.CqlType;
import io.helenus.engine.types.ListType;
import io.helenus.engine.types.MapType;
import io.helenus.engine.types.SetType;
import io.helenus.engine.types.TupleType;
import io.helenus.engine.types.UserType;
import io.helenus.engine.types.VectorType;
import io.helenus.engine.types.definition.TypeParser;
import java.util.List;

/// Converts the driver's types to the engine's.
public final class DriverTypes {
    private DriverTypes() {}

    /// The result is frozen: result metadata does not say whether a column is.
    public static CqlType convert(DataType type) {
        return switch (type) {
            case com.datastax.oss.driver.api.core.type.VectorType vector ->
                    new VectorType(convert(vector.getElementType()), vector.getDimensions());
            case com.datastax.oss.driver.api.core.type.SetType set ->
                    new SetType(convert(set.getElementType()), true);
            case ContainerType list -> new ListType(convert(list.getElementType()), true);
            case com.datastax.oss.driver.api.core.type.MapType map ->
                    new MapType(convert(map.getKeyType()), convert(map.getValueType()), true);
            case com.datastax.oss.driver.api.core.type.TupleType tuple ->
                    new TupleType(convert(tuple.getComponentTypes()));
            case UserDefinedType user ->
                    new UserType(
                            String.valueOf(user.getKeyspace()),
                            user.getName().asInternal(),
                            user.getFieldNames().stream().map(CqlIdentifier::asInternal).toList(),
                            convert(user.getFieldTypes()),
                            true);
            default -> TypeParser.parse(type.asCql(false, false));
        };
    }

    private static List<CqlType> convert(List<DataType> types) {
        return types.stream().map(DriverTypes::convert).toList();
    }
}
