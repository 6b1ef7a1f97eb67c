package io.helenus.test.simulation.cluster.directed.transactions;

import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;

import io.helenus.test.simulation.cluster.directed.Script;
import java.util.ArrayList;
import java.util.List;

/// Tables with a list in each partition, so that an append that is lost or repeated shows.
final class ListTables {
    static final String FULL = " WITH transactional_mode = 'full'";
    static final String OFF = " WITH transactional_mode = 'off'";

    private ListTables() {}

    static String createTable(String table) {
        return "CREATE TABLE %s (p int, c int, l list<int>, last int, PRIMARY KEY (p, c))"
                .formatted(table);
    }

    static String append(String table, int partition, int value) {
        return "UPDATE %s SET l = l + [%d], last = %d WHERE p = %d AND c = 0"
                .formatted(table, value, value, partition);
    }

    /// Statements for the partitions from 0 on of each table.
    static String appends(int value, int partitions, String... tables) {
        StringBuilder text = new StringBuilder();
        for (String table : tables) {
            for (int p = 0; p < partitions; p++) {
                text.append(append(table, p, value)).append("; ");
            }
        }
        return text.toString();
    }

    /// Of [#appends], with the value as its request token.
    static String transaction(int value, int partitions, String... tables) {
        return "BEGIN TRANSACTION USING REQUEST TOKEN '%d' %sCOMMIT TRANSACTION"
                .formatted(value, appends(value, partitions, tables));
    }

    /// The values of all lists. A scan neither waits for locks nor recovers them.
    static List<Object> scan(Script script, String... tables) {
        List<Object> values = new ArrayList<>();
        for (String table : tables) {
            script.execute(QUORUM, "SELECT l FROM " + table)
                    .forEach(row -> values.addAll((List<?>) row.getFirst()));
        }
        return values;
    }
}
