package io.helenus.tools.lib.client;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DefaultConsistencyLevel;
import com.datastax.oss.driver.api.core.cql.AsyncResultSet;
import com.datastax.oss.driver.api.core.cql.Statement;

/// Reads the pages of a query. Each retry requests a quarter of the rows, in case the page was too large for the timeout.
public record PageReader(DefaultConsistencyLevel consistency, Retries retries) {
    /// The size of a page while the size of the rows is unknown.
    public static final int FIRST_PAGE_ROWS = 64;

    public static final int MAX_PAGE_ROWS = 5000;
    private static final long PAGE_BYTES = 1 << 20;

    /// @param page with its size and paging state
    /// @throws com.datastax.oss.driver.api.core.DriverException if the failure is permanent or the retries are exhausted
    public AsyncResultSet next(CqlSession session, Statement<?> page) throws InterruptedException {
        Statement<?> request = page.setConsistencyLevel(consistency).setIdempotent(true);
        return retries.run(failures -> {
            int rows = (int) Math.max(1, page.getPageSize() / Math.pow(4, failures));
            return Retries.executeOnce(
                    session, failures == 0 ? request : request.setPageSize(rows));
        });
    }

    /// The size of the page after `last`, so that it has about 1 MiB.
    ///
    /// @param rows the number of rows in `last`
    /// @param bytes their size
    public static int nextPageRows(AsyncResultSet last, int rows, long bytes) {
        int requested = ((Statement<?>) last.getExecutionInfo().getRequest()).getPageSize();
        long fitting = PAGE_BYTES * Math.max(1, rows) / Math.max(1, bytes);
        return Math.clamp(fitting, 1, Math.min(MAX_PAGE_ROWS, 4 * requested));
    }
}
