package io.helenus.tools.command.upgradecheck;

import io.helenus.cql.CqlParser;
import io.helenus.cql.CqlSyntaxException;
import io.helenus.cql.ast.Batch;
import io.helenus.cql.ast.CqlStatement;
import io.helenus.cql.ast.Modification;
import io.helenus.cql.ast.QualifiedName;
import io.helenus.cql.ast.Transaction;
import io.helenus.engine.util.statements.StatementRow;
import java.util.List;
import java.util.stream.Stream;

/// A statement that a node has coordinated since it started. Its literals are `?`, and a batch has only its first statement.
///
/// @param keyspace of its table; empty if it has none
record RecordedStatement(String role, String keyspace, String text) {
    /// The statement, or the reads and writes of its batch or transaction. Empty if the text is no CQL: it may be cut off,
    /// name a request of the DynamoDB API, or have a `?` where only a literal is valid.
    List<? extends CqlStatement> parts() {
        try {
            return switch (CqlParser.parse(text.replace("…", ""))) {
                case Batch batch -> batch.statements();
                case Transaction transaction ->
                        Stream.<CqlStatement>concat(
                                        transaction.selects().stream(),
                                        transaction.writes().stream())
                                .toList();
                case CqlStatement single -> List.of(single);
            };
        } catch (CqlSyntaxException _) {
            return List.of();
        }
    }

    /// Whether the write has an `IF`.
    static boolean isConditional(Modification write) {
        return switch (write) {
            case Modification.Insert insert -> insert.ifNotExists();
            case Modification.InsertJson insert -> insert.ifNotExists();
            case Modification.Update update -> update.ifExists() || !update.conditions().isEmpty();
            case Modification.Delete delete -> delete.ifExists() || !delete.conditions().isEmpty();
        };
    }

    QualifiedName resolve(QualifiedName table) {
        return table.keyspace() == null ? QualifiedName.of(keyspace, table.name().text()) : table;
    }

    /// The text for the report, with its role.
    String label() {
        return role.equals(StatementRow.ANONYMOUS) ? text : role + ": " + text;
    }
}
