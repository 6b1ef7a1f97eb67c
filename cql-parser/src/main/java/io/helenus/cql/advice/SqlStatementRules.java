package io.helenus.cql.advice;

import io.helenus.cql.advice.Tokens.Range;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Translates whole statements of SQL databases that CQL spells differently or lacks.
final class SqlStatementRules {
    static final Rule ALL =
            Rule.firstOf(
                    SqlStatementRules::show,
                    SqlStatementRules::definition,
                    SqlStatementRules::alter,
                    SqlStatementRules::write);

    private SqlStatementRules() {}

    private static @Nullable Finding show(Attempt attempt, Tokens t) {
        String note = "CQL shows the schema with DESCRIBE.";
        if (!t.is(0, "SHOW|LIST")) {
            return null;
        }
        if (t.is(1, "TABLES FROM|IN") || t.is(1, "CREATE DATABASE|KEYSPACE|SCHEMA")) {
            return attempt.replace(0, 3, "DESCRIBE KEYSPACE", note);
        }
        if (t.is(1, "CREATE TABLE") || t.is(1, "COLUMNS|FIELDS|INDEX|INDEXES|KEYS FROM|IN")) {
            return attempt.replace(0, 3, "DESCRIBE TABLE", note);
        }
        if (t.is(1, "FULL|ALL TABLES") || t.is(1, "TABLES LIKE")) {
            return attempt.replace(0, t.size(), "DESCRIBE TABLES", note);
        }
        if (t.is(1, "DATABASES|SCHEMAS")) {
            return attempt.replace(0, t.size(), "DESCRIBE KEYSPACES", note);
        }
        if (t.is(0, "SHOW USERS|ROLES|GRANTS")) {
            return attempt.replace(
                    0,
                    t.size(),
                    t.is(1, "GRANTS") ? "LIST ALL PERMISSIONS" : "LIST ROLES",
                    "CQL shows roles and permissions with LIST.");
        }
        return t.is(1, "TABLE|TABLES|KEYSPACES|TYPES|FUNCTIONS|SCHEMA")
                ? attempt.replace(0, 1, "DESCRIBE", note)
                : null;
    }

    private static @Nullable Finding definition(Attempt attempt, Tokens t) {
        if (t.is(0, "CREATE|ALTER|DROP|DESCRIBE DATABASE")) {
            return attempt.replace(1, 2, "KEYSPACE", "A database is called a keyspace.");
        }
        if (t.is(0, "USE DATABASE|KEYSPACE") && t.size() == 3) {
            return attempt.replace(1, 2, "", "USE takes only the keyspace's name.");
        }
        int wrong = attempt.errorAt();
        if (t.is(0, "CREATE KEYSPACE|SCHEMA")
                && wrong > 2
                && t.is(wrong, "DEFAULT|CHARACTER|CHARSET|COLLATE|ENCODING")) {
            return attempt.replace(wrong, t.size(), "", "Text is always UTF-8.");
        }
        if (t.is(0, "CREATE UNIQUE INDEX")) {
            return attempt.replace(
                    1, 2, "", "Only the primary key is unique: this index allows duplicates.");
        }
        if (t.is(0, "CREATE VIEW") || t.is(0, "CREATE OR REPLACE VIEW")) {
            return attempt.explain(
                    1,
                    t.find("VIEW") + 1,
                    "CQL has only materialized views, which store a table's rows under another primary key. Run the SELECT alone: if it needs such a view, its hint shows one.");
        }
        int as = t.find("AS SELECT * FROM");
        if (t.is(0, "CREATE TABLE") && as >= 0) {
            return attempt.replace(
                    as,
                    t.size(),
                    "LIKE " + t.text(as + 4, t.afterName(as + 4)),
                    "This copies only the definition; helenus bulk copy then copies the rows.");
        }
        if (t.is(0, "CREATE SEQUENCE")) {
            return attempt.explain(
                    1,
                    2,
                    "There are no sequences. Use a uuid column, and generate its values:",
                    "SELECT uuid() FROM system.local");
        }
        if (t.is(0, "DROP|TRUNCATE") && t.is(attempt.errorAt(), "CASCADE")) {
            return attempt.replace(
                    attempt.errorAt(),
                    attempt.errorAt() + 1,
                    "",
                    "There are no foreign keys, and so no CASCADE.");
        }
        return null;
    }

    private static @Nullable Finding alter(Attempt attempt, Tokens t) {
        if (t.is(0, "RENAME TABLE") && t.is(t.afterName(2), "TO")) {
            return attempt.replace(
                    0,
                    t.afterName(2),
                    "ALTER TABLE " + t.text(2, t.afterName(2)) + " RENAME",
                    "ALTER TABLE renames a table.");
        }
        if (!t.is(0, "ALTER TABLE")) {
            return null;
        }
        int at = t.afterName(attempt.tableAt());
        if (t.is(at, "RENAME COLUMN")) {
            return attempt.replace(at + 1, at + 2, "", "RENAME does not take the word COLUMN.");
        }
        if (t.is(at, "ADD|DROP") && t.is(attempt.errorAt(), ",")) {
            if (t.find(t.is(at, "ADD") ? ", DROP" : ", ADD") >= 0) {
                return attempt.explain(
                        attempt.errorAt(),
                        attempt.errorAt() + 1,
                        "ADD and DROP need separate statements.");
            }
            List<String> columns = new ArrayList<>();
            for (Range each : t.split(at, t.size())) {
                int from = each.from() + (t.is(each.from(), t.word(at)) ? 1 : 0);
                columns.add(t.text(t.is(from, "COLUMN") ? from + 1 : from, each.to()));
            }
            return attempt.replace(
                    at + 1,
                    t.size(),
                    "(" + String.join(", ", columns) + ")",
                    "Several columns go in parentheses.");
        }
        if (t.is(at, "MODIFY")
                || t.is(at, "ALTER COLUMN") && t.is(at + 3, "TYPE")
                || t.is(at, "ADD|DROP PRIMARY")) {
            return attempt.explain(
                    at,
                    at + 2,
                    "A column's type and the primary key cannot change. Create a new table and fill it with helenus bulk copy. This shows the definition to start from:",
                    "DESCRIBE TABLE " + t.text(attempt.tableAt(), at));
        }
        return null;
    }

    private static @Nullable Finding write(Attempt attempt, Tokens t) {
        if (t.is(0, "DELETE") && t.is(t.afterName(1), "WHERE") && t.isName(1)) {
            return attempt.replace(0, 1, "DELETE FROM", "DELETE needs FROM.").asGuess();
        }
        if (t.is(0, "INSERT") && t.isName(1) && t.is(t.afterName(1), "(|VALUES")) {
            return attempt.replace(0, 1, "INSERT INTO", "INSERT needs INTO.");
        }
        if (t.is(0, "DELETE *")) {
            return attempt.replace(1, 2, "", "DELETE takes no *.");
        }
        if (t.is(0, "DELETE FROM") && t.afterName(2) == t.size()) {
            return attempt.replace(
                    0,
                    2,
                    "TRUNCATE",
                    "DELETE needs a WHERE clause with the partition key. TRUNCATE deletes ALL rows of the table.");
        }
        Table table =
                t.is(0, "UPDATE") && t.find("WHERE") < 0 && attempt.errorAt() == t.size()
                        ? attempt.table()
                        : null;
        if (table != null) {
            return WriteRules.findKeys(attempt, table, t.size());
        }
        if (t.is(0, "COMMIT|ROLLBACK|SAVEPOINT")
                || t.is(0, "START TRANSACTION")
                || t.is(0, "BEGIN") && t.size() == 1) {
            return attempt.explain(
                    0,
                    t.size(),
                    "Each statement takes effect at once and cannot be rolled back. To apply several writes together, put them between BEGIN BATCH and APPLY BATCH.");
        }
        return null;
    }
}
