package io.helenus.tools.command.bench.profile;

import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import io.helenus.tools.command.bench.workload.Request;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A statement of a profile, with the source of each of its bind markers.
///
/// @param check null if its results are not checked
record PreparedQuery(
        Profile.Query query,
        PreparedStatement statement,
        List<TableModel.Column> markers,
        @Nullable ResultCheck check) {

    Request request(int operation, long partition, int row) {
        Object[] values = new Object[markers.size()];
        for (int i = 0; i < values.length; i++) {
            values[i] = markers.get(i).value(partition, row);
        }
        BoundStatement bound = statement.bind(values);
        if (query.consistency() != null) {
            bound = bound.setConsistencyLevel(query.consistency());
        }
        ResultCheck results = check;
        return results == null
                ? Request.unchecked(operation, bound)
                : new Request(operation, bound, page -> results.check(partition, page));
    }
}
