package io.helenus.engine.dynamodb.item;

import io.helenus.engine.cluster.placement.ReplicatedTable;
import io.helenus.engine.dynamodb.api.ApiException;
import io.helenus.engine.dynamodb.api.Backend;
import io.helenus.engine.dynamodb.api.Call;
import io.helenus.engine.dynamodb.table.ItemTables;
import io.helenus.engine.query.RequestAttempt;
import io.helenus.engine.query.write.DirectRequests;
import io.helenus.engine.replication.read.ReadCommand;
import io.helenus.engine.replication.read.RowAccess;
import io.helenus.engine.replication.transaction.Scopes;
import io.helenus.engine.replication.transaction.StatementDecoder;
import io.helenus.engine.replication.transaction.Transaction;
import io.helenus.engine.replication.transaction.TransactionResult;
import io.helenus.engine.schema.ColumnSchema;
import io.helenus.engine.util.budget.RequestAccount;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/// Executes actions, for this node's clients and for other coordinators. Any thread.
record ItemStore(Backend backend, ItemTables tables) implements StatementDecoder {
    DirectRequests requests() {
        return backend.processor().direct();
    }

    Action bind(Call call, ItemRequest request) {
        return Action.bind(request, request.authorize(tables, call.caller()));
    }

    /// Reads one replica; see [DirectRequests#read].
    ///
    /// @param respond runs before the read is counted, because it may restart the request
    Outcome readEventually(
            Call call, Action get, RequestAttempt attempt, UnaryOperator<Outcome> respond) {
        ReplicatedTable table = get.table().stored();
        ColumnSchema column = get.table().itemColumn();
        ReadCommand command = new ReadCommand();
        byte[] key =
                command.row(table, new int[] {column.id()})
                        .writeBytes(get.key().partition())
                        .writeBytes(get.key().position())
                        .toArray();
        long micros = backend.wallMicros().getAsLong();
        long now = TimeUnit.MICROSECONDS.toSeconds(micros);
        Function<RowAccess, Outcome> reader =
                rows -> respond.apply(get.get(ItemCursor.ofRow(rows, key, column, now)));
        Throttle throttle = Throttle.admitRead(backend, call, get.table(), null, false);
        Outcome outcome;
        try {
            outcome = requests().read(command, table.eventualLevel(), attempt, reader);
        } catch (RuntimeException e) {
            throttle.cancel(e);
            throw e;
        }
        throttle.settle(Capacity.readUnits(outcome.size(), false));
        requests().sampleRead(table, key, outcome.attributes() == null ? 0 : 1, 0, micros);
        if (attempt.mayBlock()) {
            requests().logIfSlow(table, call.origin(), micros);
        }
        return outcome;
    }

    Outcome readConsistently(Call call, Action get) {
        return outcomeOf(call, new ActionTransaction(List.of(get), false));
    }

    /// Executes a transaction of one action.
    ///
    /// @throws ApiException if its condition fails, or its result is no valid item
    Outcome outcomeOf(Call call, ActionTransaction transaction) {
        TransactionResult result = execute(call, transaction);
        return Outcome.decode(result.result(), 1).getFirst().orThrow();
    }

    TransactionResult execute(Call call, ActionTransaction transaction) {
        return execute(call, transaction, new RequestAttempt());
    }

    /// Binds the transaction again if the decision scope of a table changes before it is decided.
    TransactionResult execute(Call call, ActionTransaction transaction, RequestAttempt attempt) {
        Throttle throttle = Throttle.admit(backend, call, transaction);
        try {
            TransactionResult result = transaction.execute(requests(), call.origin(), attempt);
            throttle.settle(call, transaction, result);
            return result;
        } catch (Scopes.ChangedException e) {
            ActionTransaction again = transaction.rebound(tables);
            if (again == null || call.deadlineNanos() - backend.nanoTime().getAsLong() <= 0) {
                throw e;
            }
            return execute(call, again);
        } catch (RuntimeException e) {
            throttle.cancel(e);
            throw e;
        }
    }

    @Override
    public TransactionResult run(
            byte[] statement, Function<Transaction, TransactionResult> protocol) {
        try (var account = new RequestAccount(backend.budget(), tables, () -> {});
                var _ = account.enter()) {
            ActionTransaction transaction = ActionTransaction.decode(statement, tables);
            return transaction.sampled(requests(), protocol.apply(transaction));
        }
    }
}
