package io.helenus.engine.schema.system;

import io.helenus.engine.schema.Annotations;
import io.helenus.engine.schema.ColumnSchema;
import io.helenus.engine.schema.KeyspaceSchema;
import io.helenus.engine.schema.Schema;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.types.NativeType;
import io.helenus.engine.types.UserType;
import java.util.Set;
import java.util.function.Supplier;

/// `system_views.schema_comments` and `system_views.schema_security_labels`.
public final class AnnotationTables {
    public static final TableSchema COMMENTS = definition("comment", "comments of schema objects");
    public static final TableSchema LABELS =
            definition("security_label", "security labels of schema objects");

    private AnnotationTables() {}

    private static TableSchema definition(String column, String comment) {
        return SystemSchema.view("schema_" + column + "s", comment)
                .partitionKey("object_type", NativeType.TEXT)
                .partitionKey("keyspace_name", NativeType.TEXT)
                .clustering("table_name", NativeType.TEXT)
                .clustering("column_name", NativeType.TEXT)
                .clustering("udt_name", NativeType.TEXT)
                .clustering("field_name", NativeType.TEXT)
                .regular(column, NativeType.TEXT)
                .build();
    }

    static VirtualTable of(Supplier<Schema> schema, boolean isLabel) {
        return ComputedTable.of(
                        isLabel ? LABELS : COMMENTS,
                        rows -> {
                            Set<String> selected = rows.names("keyspace_name");
                            for (KeyspaceSchema keyspace : schema.get().keyspaces().values()) {
                                if (selected == null || selected.contains(keyspace.name())) {
                                    new KeyspaceRows(keyspace, isLabel, rows).addAll();
                                }
                            }
                        })
                .blocking();
    }

    private record KeyspaceRows(KeyspaceSchema keyspace, boolean isLabel, VirtualRows rows) {
        void addAll() {
            add("KEYSPACE", keyspace.annotations(Annotations.Subject.KEYSPACE), "", "", "", "");
            for (TableSchema table : keyspace.tables().values()) {
                add("TABLE", table.options().annotations(), table.name(), "", "", "");
                for (ColumnSchema column : table.columns()) {
                    add(
                            "COLUMN",
                            column.attributes().annotations(),
                            table.name(),
                            column.name(),
                            "",
                            "");
                }
            }
            for (Annotations.Subject subject : keyspace.annotated()) {
                UserType type = keyspace.type(subject.type());
                if (type != null) {
                    String field =
                            subject.field() < 0 ? "" : type.fieldNames().get(subject.field());
                    add(
                            field.isEmpty() ? "UDT" : "FIELD",
                            keyspace.annotations(subject),
                            "",
                            "",
                            type.name(),
                            field);
                }
            }
        }

        private void add(
                String kind,
                Annotations annotations,
                String table,
                String column,
                String type,
                String field) {
            String text = annotations.text(isLabel);
            if (!text.isEmpty()) {
                rows.add()
                        .text("object_type", kind)
                        .text("keyspace_name", keyspace.name())
                        .text("table_name", table)
                        .text("column_name", column)
                        .text("udt_name", type)
                        .text("field_name", field)
                        .text(isLabel ? "security_label" : "comment", text);
            }
        }
    }
}
