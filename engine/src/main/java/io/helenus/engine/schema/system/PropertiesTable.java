package io.helenus.engine.schema.system;

import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.types.NativeType;
import java.util.List;
import java.util.function.Supplier;

/// `system_views.system_properties`: the JVM and operating system properties that monitoring tools query.
public final class PropertiesTable {
    /// Those that are shown. Others may hold secrets, and every client can read them.
    public static final List<String> NAMES =
            List.of(
                    "java.home",
                    "java.io.tmpdir",
                    "java.version",
                    "java.vm.name",
                    "os.arch",
                    "os.name");

    public static final TableSchema SCHEMA =
            SystemSchema.view("system_properties", "Cassandra relevant system properties")
                    .partitionKey("name", NativeType.TEXT)
                    .regular("value", NativeType.TEXT)
                    .build();

    /// One of them.
    public record Property(String name, String value) {}

    private PropertiesTable() {}

    public static VirtualTable of(Supplier<List<Property>> properties) {
        return ComputedTable.of(SCHEMA, properties, PropertiesTable::write);
    }

    private static void write(Property property, VirtualRow out) {
        out.text("name", property.name()).text("value", property.value());
    }
}
