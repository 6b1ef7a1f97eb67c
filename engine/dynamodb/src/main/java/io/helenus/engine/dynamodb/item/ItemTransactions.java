package io.helenus.engine.dynamodb.item;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.helenus.engine.cluster.auth.Principal;
import io.helenus.engine.dynamodb.api.ApiException;
import io.helenus.engine.dynamodb.api.Call;
import io.helenus.engine.dynamodb.api.Input;
import io.helenus.engine.dynamodb.api.Output;
import io.helenus.engine.dynamodb.api.ValueErrors;
import io.helenus.engine.dynamodb.table.ItemTable;
import io.helenus.engine.replication.transaction.RequestToken;
import io.helenus.engine.replication.transaction.TransactionResult;
import io.helenus.engine.types.item.InvalidItemException;
import io.helenus.engine.types.item.ItemJson;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// `TransactGetItems` and `TransactWriteItems`.
record ItemTransactions(ItemStore store) {
    private static final String ITEMS = "TransactItems";
    private static final int ACTIONS_MAX = 100;
    private static final int TOKEN_LENGTH_MAX = 36;

    /// DynamoDB charges a transaction twice for each item.
    static final int COST = 2;

    private static final List<ItemRequest.Kind> WRITES =
            List.of(
                    ItemRequest.Kind.CHECK,
                    ItemRequest.Kind.PUT,
                    ItemRequest.Kind.DELETE,
                    ItemRequest.Kind.UPDATE);

    void get(Call call, Output out) {
        Capacity capacity = Capacity.of(call.input());
        List<Action> actions = bind(call, read(call.input(), List.of(ItemRequest.Kind.GET)));
        TransactionResult result = store.execute(call, new ActionTransaction(actions, false));
        List<Outcome> outcomes = Outcome.decode(result.result(), actions.size());
        requireOk(outcomes);
        out.beginArray("Responses");
        for (Outcome outcome : outcomes) {
            outcome.countRead(call);
            out.beginObject().put("Item", outcome.nonEmptyAttributes()).endObject();
        }
        out.endArray();
        writeReadCapacity(call, out, capacity, actions, outcomes);
    }

    void write(Call call, Output out) {
        Input in = call.input();
        String token = in.string("ClientRequestToken", 1, TOKEN_LENGTH_MAX);
        Capacity capacity = Capacity.of(in);
        CollectionMetrics collections = CollectionMetrics.of(in);
        List<ItemRequest> requests = read(in, WRITES);
        long size = requests.stream().mapToLong(ItemTransactions::payloadSize).sum();
        if (size > ActionTransaction.SIZE_MAX) {
            throw ApiException.validation(
                    "Transaction payload size cannot exceed 4MB. Payload Size: " + size);
        }
        List<Action> actions = bind(call, requests);
        ActionTransaction transaction =
                new Retries(store.backend(), call)
                        .transaction(
                                actions,
                                capacity.isWanted() || token != null,
                                token == null ? null : requestToken(token, call));
        TransactionResult result;
        try {
            result = store.execute(call, transaction);
        } catch (RequestToken.MismatchException _) {
            throw ApiException.of(
                    "IdempotentParameterMismatchException",
                    "Specified idempotent token was used with different request parameters within the idempotency window");
        }
        List<Outcome> outcomes = Outcome.decode(result.result(), actions.size());
        requireOk(outcomes);
        out.respondApplied(() -> {
            if (result.isReplay() && token != null) {
                writeReadCapacity(call, out, capacity, actions, outcomes);
            } else {
                for (int i = 0; i < actions.size(); i++) {
                    capacity.write(call.caller(), actions.get(i), outcomes.get(i), COST);
                }
                capacity.writeListTo(out, "WriteCapacityUnits");
            }
            collections.writeTo(out, actions);
        });
    }

    private static List<ItemRequest> read(Input in, List<ItemRequest.Kind> kinds) {
        List<Input> entries = in.required(ITEMS).length(ITEMS, 1, ACTIONS_MAX).objects(ITEMS);
        entries.forEach(entry -> kinds.forEach(kind -> constrain(entry, kind)));
        in.check();
        List<ItemRequest> requests = new ArrayList<>();
        for (Input entry : entries) {
            var present = kinds.stream().filter(kind -> entry.has(kind.member)).toList();
            if (present.size() != 1) {
                throw ApiException.validation(
                        present.isEmpty()
                                ? "Invalid Request: TransactWriteRequest should contain Delete or Put or Update request"
                                : "TransactItems can only contain one of Check, Put, Update or Delete");
            }
            Input structure = Objects.requireNonNull(entry.object(present.getFirst().member));
            // An unknown member here, which would store items in the token's receipt.
            Input known = new Input(ItemRequest.without(structure, ItemRequest.RETURN_VALUES));
            try {
                requests.add(ItemRequest.read(present.getFirst(), known));
            } catch (ApiException | InvalidItemException e) {
                throw ValueErrors.reword(e);
            }
        }
        return requests;
    }

    private static void constrain(Input entry, ItemRequest.Kind kind) {
        if (kind == ItemRequest.Kind.GET) {
            entry.required(kind.member);
        }
        Input structure = entry.object(kind.member);
        if (structure == null) {
            return;
        }
        var _ = structure.tableName();
        ItemRequest.constrain(kind, structure);
        if (kind == ItemRequest.Kind.CHECK) {
            structure.required("ConditionExpression");
        } else if (kind == ItemRequest.Kind.UPDATE) {
            structure.required("UpdateExpression");
        }
    }

    private static long payloadSize(ItemRequest request) {
        Object values = request.parameters().raw("ExpressionAttributeValues");
        return request.item().size() + (values == null ? 0L : ItemJson.item(values).size());
    }

    /// A key that does not match the schema cancels the transaction. Other errors reject the request.
    private List<Action> bind(Call call, List<ItemRequest> requests) {
        while (true) {
            List<Action> actions = new ArrayList<>();
            List<Outcome> outcomes = new ArrayList<>();
            for (ItemRequest request : requests) {
                ItemTable table = request.authorize(store.tables(), call.caller());
                try {
                    actions.add(Action.bind(request, table));
                    outcomes.add(Outcome.EMPTY);
                } catch (ApiException e) {
                    if (!isMismatch(e)) {
                        throw e;
                    }
                    outcomes.add(Outcome.invalid(e));
                }
            }
            Action.requireDistinct(
                    actions, "Transaction request cannot include multiple operations on one item");
            requireOk(outcomes);
            if (actions.getFirst().table().epoch() == actions.getLast().table().epoch()
                    || store.backend().nanoTime().getAsLong() - call.deadlineNanos() > 0) {
                return actions;
            }
        }
    }

    private static boolean isMismatch(ApiException error) {
        return Stream.of("not match the schema", "Type mismatch", "Missing the key")
                .anyMatch(String.valueOf(error.getMessage())::contains);
    }

    private static void requireOk(List<Outcome> outcomes) {
        if (outcomes.stream().allMatch(Outcome::isOk)) {
            return;
        }
        List<Map<String, @Nullable Object>> reasons = new ArrayList<>();
        for (Outcome outcome : outcomes) {
            Map<String, @Nullable Object> reason = new LinkedHashMap<>();
            reason.put("Code", outcome.status().code);
            if (!outcome.isOk()) {
                reason.put("Message", outcome.message());
                reason.put("Item", outcome.attributes());
            }
            reasons.add(reason);
        }
        throw ApiException.cancelled(reasons);
    }

    private static void writeReadCapacity(
            Call call,
            Output out,
            Capacity capacity,
            List<Action> actions,
            List<Outcome> outcomes) {
        for (int i = 0; i < actions.size(); i++) {
            Outcome outcome = capacity.visibleTo(call.caller(), actions.get(i), outcomes.get(i));
            double units = COST * Capacity.readUnits(outcome.size(), true);
            capacity.add(actions.get(i).request().tableName(), null, units);
        }
        capacity.writeListTo(out, "ReadCapacityUnits");
    }

    /// A retry has the same role and actions. Some SDKs serialize maps in another order each time.
    private RequestToken requestToken(String token, Call call) {
        Output identity =
                new Output()
                        .put("Role", call.caller().role())
                        .put(ITEMS, sorted(call.input().raw(ITEMS)));
        Principal principal = call.caller().principal();
        return RequestToken.ofClient(
                token.getBytes(UTF_8),
                principal == null ? List.of() : principal.tenant(store.backend().cluster().roles()),
                identity.finish().toArray());
    }

    private static @Nullable Object sorted(@Nullable Object tree) {
        if (tree instanceof Map<?, ?> members) {
            Map<String, @Nullable Object> byName = new TreeMap<>();
            members.forEach((name, value) -> byName.put(name.toString(), sorted(value)));
            return byName;
        }
        return tree instanceof List<?> list
                ? list.stream().map(ItemTransactions::sorted).toList()
                : tree;
    }
}
