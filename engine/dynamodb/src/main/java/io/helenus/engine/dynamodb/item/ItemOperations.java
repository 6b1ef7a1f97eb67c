package io.helenus.engine.dynamodb.item;

import io.helenus.engine.dynamodb.api.ApiException;
import io.helenus.engine.dynamodb.api.Backend;
import io.helenus.engine.dynamodb.api.Call;
import io.helenus.engine.dynamodb.api.Input;
import io.helenus.engine.dynamodb.api.Operation;
import io.helenus.engine.dynamodb.api.Operations;
import io.helenus.engine.dynamodb.api.Output;
import io.helenus.engine.dynamodb.api.ValueErrors;
import io.helenus.engine.dynamodb.expression.Expressions;
import io.helenus.engine.dynamodb.table.ItemTables;
import io.helenus.engine.types.item.InvalidItemException;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Registers the package's operations, and implements those on one item.
public final class ItemOperations {
    private final ItemStore store;

    private ItemOperations(ItemStore store) {
        this.store = store;
    }

    public static void register(Operations operations, Backend backend, ItemTables tables) {
        ItemStore store = new ItemStore(backend, tables);
        backend.processor().direct().decodeWith(store);
        ItemOperations items = new ItemOperations(store);
        Batches batches = new Batches(store);
        ItemTransactions transactions = new ItemTransactions(store);
        operations.add("GetItem", items::get, items::getOnLoop);
        items.addWrite(operations, "PutItem", ItemRequest.Kind.PUT);
        items.addWrite(operations, "UpdateItem", ItemRequest.Kind.UPDATE);
        items.addWrite(operations, "DeleteItem", ItemRequest.Kind.DELETE);
        operations
                .add("BatchGetItem", batches::get)
                .add("BatchWriteItem", batches::write)
                .add("TransactGetItems", transactions::get)
                .add("TransactWriteItems", transactions::write);
    }

    private void addWrite(Operations operations, String name, ItemRequest.Kind kind) {
        operations.add(
                name,
                (call, out) -> bind(kind, call, out).run(),
                (call, out) -> bind(kind, call, out));
    }

    private Operation.@Nullable Rest getOnLoop(Call call, Output out) {
        if (call.input().bool("ConsistentRead", false)) {
            return null;
        }
        get(call, out);
        return Operation.Rest.NONE;
    }

    /// DynamoDB reports a missing or empty table name alone.
    private static void constrainTableName(Input in) {
        if (in.tableName().isEmpty()) {
            in.check();
        }
    }

    private void get(Call call, Output out) {
        Input in = call.input();
        boolean isConsistent = in.bool("ConsistentRead", false);
        constrainTableName(in);
        Capacity capacity = Capacity.of(in);
        ItemRequest.constrain(ItemRequest.Kind.GET, in);
        in.check();
        Action action = store.bind(call, read(ItemRequest.Kind.GET, in));
        UnaryOperator<Outcome> respond =
                outcome -> {
                    out.put("Item", outcome.attributes());
                    capacity.read(action.request().tableName(), null, outcome.size(), isConsistent);
                    capacity.writeTo(out);
                    return outcome;
                };
        Outcome found =
                isConsistent
                        ? respond.apply(store.readConsistently(call, action))
                        : store.readEventually(call, action, call.attempt(), respond);
        found.countRead(call);
    }

    /// UpdateItem reports an invalid value as a violated constraint, without its placeholder.
    private static ItemRequest read(ItemRequest.Kind kind, Input in) {
        try {
            return ItemRequest.read(kind, in);
        } catch (ApiException | InvalidItemException e) {
            if (kind == ItemRequest.Kind.GET) {
                throw ValueErrors.reword(e);
            }
            ValueErrors.constrain(in, e);
            in.check();
            if (e instanceof ApiException && kind == ItemRequest.Kind.UPDATE) {
                Expressions.constrainValues(in);
                in.check();
            }
            throw e;
        }
    }

    /// The members are read in the order in which DynamoDB lists their errors.
    private ItemWrite bind(ItemRequest.Kind kind, Call call, Output out) {
        Input in = call.input();
        constrainTableName(in);
        Capacity ofUpdate = kind == ItemRequest.Kind.UPDATE ? Capacity.of(in) : null;
        var _ =
                in.oneOf(
                        ItemRequest.RETURN_VALUES,
                        "ALL_NEW",
                        "UPDATED_OLD",
                        "ALL_OLD",
                        "NONE",
                        "UPDATED_NEW");
        Expressions.constrain(in, kind.expressions);
        if (kind == ItemRequest.Kind.PUT) {
            var _ = kind.itemIn(in);
        }
        var _ = in.oneOf(ItemRequest.ON_FAILURE, "ALL_OLD", "NONE");
        Capacity capacity = ofUpdate != null ? ofUpdate : Capacity.of(in);
        CollectionMetrics collections = CollectionMetrics.of(in);
        if (kind != ItemRequest.Kind.PUT) {
            var _ = kind.itemIn(in);
        }
        in.check();
        Action action = store.bind(call, read(kind, in));
        action.request().expressions().update().checkAssignedSize();
        ActionTransaction transaction =
                new Retries(store.backend(), call).write(action, capacity.isWanted());
        return new ItemWrite(store, call, action, capacity, collections, out, transaction);
    }
}
