package io.helenus.tools.command.bench.workload;

import com.datastax.oss.driver.api.core.cql.AsyncResultSet;
import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.Row;
import io.helenus.tools.lib.cli.CommandFailure;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Scans the key-value table once, and checks that every key is there exactly once, with a correct value. It needs a
/// closed loop, so that the next page is requested only after the previous one has arrived.
final class VerifyWorkload implements Workload {
    private final KeyValueTable table;
    private final DataShape shape;
    private final BitSet seen = new BitSet();
    private @Nullable BoundStatement nextPage;
    private boolean isComplete;

    VerifyWorkload(KeyValueTable table, DataShape shape) {
        if (shape.rows() > Integer.MAX_VALUE) {
            throw new CommandFailure(
                    "verify checks at most %s rows at a time, --rows is %s; use --first-row for the rest"
                            .formatted(Integer.MAX_VALUE, shape.rows()));
        }
        this.table = table;
        this.shape = shape;
        nextPage = table.prepareScan();
    }

    @Override
    public List<String> operations() {
        return List.of("page");
    }

    @Override
    public long size() {
        return shape.rows();
    }

    @Override
    public boolean countsRows() {
        return true;
    }

    @Override
    public synchronized @Nullable Request next() {
        BoundStatement statement = nextPage;
        nextPage = null;
        return statement == null
                ? null
                : new Request(0, statement, page -> accept(statement, page));
    }

    private synchronized void accept(BoundStatement statement, AsyncResultSet page) {
        for (Row row : page.currentPage()) {
            long key = table.checkScanned(row);
            long offset = key - shape.firstRow();
            if (offset < 0 || offset >= shape.rows()) {
                continue; // another generator's range
            }
            if (seen.get((int) offset)) {
                throw new MismatchException("the scan returned row %s of kv twice".formatted(key));
            }
            seen.set((int) offset);
        }
        isComplete = !page.hasMorePages();
        if (!isComplete) {
            nextPage = statement.setPagingState(page.getExecutionInfo().getPagingState());
        }
    }

    @Override
    public synchronized void checkFinalState() {
        long missing = shape.rows() - seen.cardinality();
        if (isComplete && missing > 0) { // an incomplete scan has reported its reason
            throw new MismatchException(
                    "%s of %s rows of kv are missing; the first is row %s"
                            .formatted(
                                    missing,
                                    shape.rows(),
                                    shape.firstRow() + seen.nextClearBit(0)));
        }
    }
}
