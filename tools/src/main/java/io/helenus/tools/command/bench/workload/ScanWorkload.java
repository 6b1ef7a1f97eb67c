package io.helenus.tools.command.bench.workload;

import com.datastax.oss.driver.api.core.cql.AsyncResultSet;
import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.Row;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/// Scans the whole key-value table again and again. A request is a page, and an operation is a row.
final class ScanWorkload implements Workload {
    private final KeyValueTable table;
    private final BoundStatement firstPage;

    /// The next pages of the scans in progress; at most one for each request in flight.
    private final Queue<BoundStatement> nextPages = new ConcurrentLinkedQueue<>();

    ScanWorkload(KeyValueTable table) {
        this.table = table;
        firstPage = table.prepareScan();
    }

    @Override
    public List<String> operations() {
        return List.of("page");
    }

    @Override
    public boolean countsRows() {
        return true;
    }

    @Override
    public Request next() {
        BoundStatement statement = Objects.requireNonNullElse(nextPages.poll(), firstPage);
        return new Request(0, statement, page -> accept(statement, page));
    }

    private void accept(BoundStatement statement, AsyncResultSet page) {
        if (page.hasMorePages()) {
            nextPages.add(firstPage.setPagingState(page.getExecutionInfo().getPagingState()));
        } else if (page.remaining() == 0 && statement.getPagingState() == null) {
            throw new MismatchException("the table kv is empty; run the workload 'load' first");
        }
        for (Row row : page.currentPage()) {
            long _ = table.checkScanned(row);
        }
    }
}
