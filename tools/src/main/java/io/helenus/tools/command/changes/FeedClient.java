package io.helenus.tools.command.changes;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.AsyncResultSet;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import io.helenus.tools.lib.cli.CommandFailure;
import io.helenus.tools.lib.client.Retries;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Sends the requests of a run, with retries. Statements are not prepared, so that every page has current result metadata.
final class FeedClient {
    private final CqlSession session;
    private final Retries retries;
    private final FollowOptions options;
    private final String rows;
    private FeedTable table;

    /// @param next the paging state; null on the last page
    record Page(List<FeedRow> rows, @Nullable ByteBuffer next) {}

    FeedClient(CqlSession session, Retries retries, FollowOptions options)
            throws InterruptedException {
        this.session = session;
        this.retries = retries;
        this.options = options;
        table = retries.run(_ -> FeedTable.read(session, options.table));
        rows = options.table + options.shard.restriction(table.token());
    }

    FeedTable table() {
        return table;
    }

    /// @param since a CQL term
    Page changes(String since, @Nullable ByteBuffer pagingState) throws InterruptedException {
        String cql = "SELECT * FROM CHANGES OF %s SINCE %s WITH HEARTBEAT".formatted(rows, since);
        return page(execute(cql, pagingState), true);
    }

    Page snapshot(@Nullable ByteBuffer pagingState) throws InterruptedException {
        return page(execute("SELECT * FROM " + rows, pagingState), false);
    }

    private Page page(AsyncResultSet result, boolean isFeed) throws InterruptedException {
        result.getExecutionInfo().getWarnings().forEach(retries.log());
        ResultLayout layout = new ResultLayout(result.getColumnDefinitions(), isFeed);
        if (!table.kinds().keySet().containsAll(layout.columns())) {
            FeedTable altered = retries.run(_ -> FeedTable.read(session, options.table));
            if (!altered.id().equals(table.id())) {
                throw new CommandFailure(
                        "table %s was dropped and created again".formatted(options.table));
            }
            table = altered;
        }
        List<FeedRow> page = new ArrayList<>(result.remaining());
        result.currentPage().forEach(row -> page.add(new FeedRow(row, layout)));
        return new Page(page, result.getExecutionInfo().getPagingState());
    }

    /// The heartbeat at the current end of the feed.
    FeedRow end() throws InterruptedException {
        return changes("now()", null).rows().getLast();
    }

    /// A change time that covers the writes acknowledged so far. The end of the feed lags a node's clock while a node hangs,
    /// and leads it if another clock is faster.
    long nowMicros() throws InterruptedException {
        long endOfMillisecond = (local("toUnixTimestamp(now())").getLong(0) + 1) * 1000 - 1;
        return Math.max(endOfMillisecond, end().changeMicros());
    }

    String clusterName() throws InterruptedException {
        return Objects.requireNonNull(local("cluster_name").getString(0));
    }

    private Row local(String selector) throws InterruptedException {
        return Objects.requireNonNull(
                execute("SELECT " + selector + " FROM system.local", null).one());
    }

    private AsyncResultSet execute(String cql, @Nullable ByteBuffer pagingState)
            throws InterruptedException {
        SimpleStatement statement =
                SimpleStatement.newInstance(cql)
                        .setConsistencyLevel(options.consistency)
                        .setPageSize(options.pageSize)
                        .setPagingState(pagingState)
                        .setIdempotent(true);
        return retries.run(_ -> Retries.executeOnce(session, statement));
    }
}
