package io.helenus.cql.ast;

import java.util.List;

/// `RESTORE TABLE target FROM TABLE source [WITH properties]`
public record RestoreTable(QualifiedName target, QualifiedName source, List<Property> properties)
        implements CqlStatement {
    public RestoreTable {
        properties = List.copyOf(properties);
    }
}
