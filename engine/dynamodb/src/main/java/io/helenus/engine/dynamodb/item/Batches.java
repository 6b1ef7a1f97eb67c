package io.helenus.engine.dynamodb.item;

import io.helenus.engine.dynamodb.api.ApiException;
import io.helenus.engine.dynamodb.api.Backend;
import io.helenus.engine.dynamodb.api.Call;
import io.helenus.engine.dynamodb.api.Input;
import io.helenus.engine.dynamodb.api.Output;
import io.helenus.engine.dynamodb.api.ValueErrors;
import io.helenus.engine.dynamodb.expression.Expressions;
import io.helenus.engine.dynamodb.table.ItemTable;
import io.helenus.engine.query.RequestAttempt;
import io.helenus.engine.types.item.InvalidItemException;
import io.helenus.engine.types.item.Item;
import io.helenus.engine.types.item.ItemJson;
import io.helenus.engine.util.budget.Charge;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// `BatchGetItem` and `BatchWriteItem`. A batch is validated as a whole; then its actions are independent.
record Batches(ItemStore store) {
    private static final String ITEMS = "RequestItems";
    private static final String KEYS = "Keys";
    private static final String DUPLICATES = "Provided list of item keys contains duplicates";
    private static final int READS_MAX = 100;
    private static final int WRITES_MAX = 25;

    /// Gives the 52 items of 300 KB that DynamoDB's reference names.
    private static final int RESPONSE_SIZE_MAX = 16_000_000;

    /// A response's JSON is held as items, and in a buffer that grows by doubling.
    private static final int RESPONSE_COPIES = 5;

    private static Input tablesOf(Call call) {
        Input tables = call.input().entries(ITEMS);
        if (tables == null || tables.names().isEmpty()) {
            throw ApiException.validation(
                    "The requestItems parameter is required for " + call.operation());
        }
        if (!tables.names().stream().allMatch(Batches::isTableName)) {
            call.input()
                    .violation(
                            ITEMS,
                            "Map keys must satisfy constraint: [Member must have length less than or equal to 255, Member must have length greater than or equal to 3, Member must satisfy regular expression pattern: [a-zA-Z0-9_.-]+]");
        }
        return tables;
    }

    private static boolean isTableName(String name) {
        return name.startsWith("arn:")
                || (name.length() >= 3 && name.length() <= 255 && Input.hasNameCharacters(name));
    }

    private static void requireCount(Call call, int count, int max) {
        if (count > max) {
            throw ApiException.validation(
                    "Too many items requested for the %s call".formatted(call.operation()));
        }
    }

    private List<Action> bind(Call call, List<ItemRequest> requests) {
        List<Action> actions = new ArrayList<>();
        for (ItemRequest request : requests) {
            ItemTable table = request.authorize(store.tables(), call.caller());
            if (request.kind()
                    == ItemRequest.Kind.PUT) { // unlike PutItem, with the errors of a key
                var _ = table.key(table.keyAttributes(request.item()));
            }
            actions.add(Action.bind(request, table));
        }
        Action.requireDistinct(actions, DUPLICATES);
        return actions;
    }

    void get(Call call, Output out) {
        Capacity capacity = Capacity.of(call.input());
        List<Action> actions;
        try {
            actions = bind(call, readGets(call));
        } catch (ApiException | InvalidItemException e) {
            throw ValueErrors.reword(e);
        }
        List<@Nullable Outcome> outcomes = fetch(call, actions);
        Map<String, List<byte[]>> responses = new LinkedHashMap<>();
        Map<String, List<ItemRequest>> unprocessed = new LinkedHashMap<>();
        for (int i = 0; i < actions.size(); i++) {
            ItemRequest request = actions.get(i).request();
            String table = request.tableName();
            List<byte[]> items = responses.computeIfAbsent(table, _ -> new ArrayList<>());
            Outcome outcome = i < outcomes.size() ? outcomes.get(i) : null;
            if (outcome == null) {
                unprocessed.computeIfAbsent(table, _ -> new ArrayList<>()).add(request);
                continue;
            }
            capacity.read(table, null, outcome.size(), isConsistent(request.parameters()));
            outcome.countRead(call);
            if (outcome.attributes() != null) {
                items.add(outcome.attributes());
            }
        }
        out.put("Responses", responses).beginObject("UnprocessedKeys");
        unprocessed.forEach((table, left) ->
                out.beginObject(table)
                        .putAll(ItemRequest.without(left.getFirst().parameters(), KEYS))
                        .put(
                                KEYS,
                                left.stream().map(each -> ItemJson.toBytes(each.item())).toList())
                        .endObject());
        out.endObject();
        capacity.writeListTo(out, null);
    }

    private static boolean isConsistent(Input parameters) {
        return parameters.bool("ConsistentRead", false);
    }

    private static List<ItemRequest> readGets(Call call) {
        Input tables = tablesOf(call);
        int count = 0;
        for (String table : tables.names()) {
            Input parameters = tables.required(table).object(table);
            if (parameters != null) {
                count += constrainKeys(table, parameters);
                var _ = isConsistent(parameters);
                Expressions.constrain(parameters, Expressions.Kind.GET);
            }
        }
        call.input().check();
        requireCount(call, count, READS_MAX);
        List<ItemRequest> requests = new ArrayList<>();
        for (String table : tables.names()) {
            Input parameters = Objects.requireNonNull(tables.object(table));
            Expressions expressions = Expressions.read(parameters, Expressions.Kind.GET);
            Set<Item> keys = new HashSet<>();
            for (Input each : parameters.objects(KEYS)) {
                Item key = ItemJson.item(each.tree());
                if (!keys.add(key)) {
                    throw ApiException.validation(DUPLICATES);
                }
                requests.add(
                        new ItemRequest(ItemRequest.Kind.GET, table, key, parameters, expressions));
            }
        }
        if (requests.stream().anyMatch(each -> each.parameters().has("AttributesToGet"))
                && requests.stream()
                        .anyMatch(each -> each.parameters().has("ProjectionExpression"))) {
            throw ApiException.validation(
                    "Can not use both expression and non-expression parameters in the same request: Non-expression parameters: {AttributesToGet} Expression parameters: {ProjectionExpression}");
        }
        return requests;
    }

    /// @return the number of keys
    private static int constrainKeys(String table, Input parameters) {
        List<?> keys = parameters.required(KEYS).list(KEYS);
        if (keys != null && (keys.isEmpty() || keys.size() > READS_MAX)) {
            parameters.violationAt(
                    "RequestItems." + table + ".member.Keys",
                    keys.isEmpty()
                            ? "Member must have length greater than or equal to 1"
                            : "Member must have length less than or equal to " + READS_MAX);
        }
        return keys == null ? 0 : keys.size();
    }

    /// The outcomes of the first actions, as far as the response's size and the deadline allow.
    private List<@Nullable Outcome> fetch(Call call, List<Action> actions) {
        Backend backend = store.backend();
        ConcurrentActions reads = new ConcurrentActions(backend);
        Function<Action, Outcome> read =
                action ->
                        isConsistent(action.request().parameters())
                                ? store.readConsistently(call, action)
                                : store.readEventually(
                                        call, action, new RequestAttempt(), item -> item);
        List<@Nullable Outcome> outcomes = new ArrayList<>();
        long bytesMax = backend.budget().requestBytesMax() / RESPONSE_COPIES;
        long bytes = 0;
        long size = 0;
        do {
            int end = Math.min(actions.size(), outcomes.size() + ConcurrentActions.AT_ONCE_MAX);
            for (Outcome outcome : reads.run(actions.subList(outcomes.size(), end), read)) {
                byte[] json = outcome == null ? null : outcome.attributes();
                if (outcome != null && json != null) {
                    size += Math.min(outcome.size(), json.length); // less with a projection
                    if (bytes > 0 && (size > RESPONSE_SIZE_MAX || bytes + json.length > bytesMax)) {
                        return outcomes;
                    }
                    bytes += json.length;
                    Charge.memory(json.length, "the items of a batch");
                }
                outcomes.add(outcome);
            }
        } while (outcomes.size() < actions.size()
                && backend.nanoTime().getAsLong() - call.deadlineNanos() < 0);
        reads.requireProgress(outcomes.stream().anyMatch(Objects::nonNull));
        return outcomes;
    }

    void write(Call call, Output out) {
        Capacity capacity = Capacity.of(call.input());
        CollectionMetrics collections = CollectionMetrics.of(call.input());
        List<Action> actions = bind(call, readWrites(call));
        Retries retries = new Retries(store.backend(), call);
        ConcurrentActions writes = new ConcurrentActions(store.backend());
        List<@Nullable Outcome> outcomes =
                writes.run(
                        actions,
                        action ->
                                store.outcomeOf(call, retries.write(action, capacity.isWanted())));
        List<Action> applied = new ArrayList<>();
        Map<String, List<Object>> unprocessed = new LinkedHashMap<>();
        for (int i = 0; i < actions.size(); i++) {
            Action action = actions.get(i);
            Outcome outcome = outcomes.get(i);
            if (outcome != null) {
                applied.add(action);
                capacity.write(call.caller(), action, outcome, 1);
            } else {
                unprocessed
                        .computeIfAbsent(action.request().tableName(), _ -> new ArrayList<>())
                        .add(entry(action.request()));
            }
        }
        writes.requireProgress(!applied.isEmpty());
        out.respondApplied(() -> {
            out.put("UnprocessedItems", unprocessed);
            capacity.writeListTo(out, null);
            collections.writeTo(out, applied);
        });
    }

    private static Object entry(ItemRequest request) {
        byte[] json = ItemJson.toBytes(request.item());
        return request.kind() == ItemRequest.Kind.PUT
                ? Map.of("PutRequest", Map.of("Item", json))
                : Map.of("DeleteRequest", Map.of("Key", json));
    }

    private static List<ItemRequest> readWrites(Call call) {
        Input tables = tablesOf(call);
        List<Supplier<ItemRequest>> requests = new ArrayList<>();
        boolean hasValidLengths = true;
        for (String table : tables.names()) {
            List<Input> entries = tables.objects(table);
            hasValidLengths &= !entries.isEmpty() && entries.size() <= WRITES_MAX;
            entries.forEach(entry -> requests.add(constrainWrite(table, entry)));
        }
        if (!hasValidLengths) {
            call.input()
                    .violation(
                            ITEMS,
                            "Map value must satisfy constraint: [Member must have length less than or equal to 25, Member must have length greater than or equal to 1]");
        }
        call.input().check();
        requireCount(call, requests.size(), WRITES_MAX);
        return requests.stream().map(Supplier::get).toList();
    }

    /// @return reads the entry, after the constraints are checked
    private static Supplier<ItemRequest> constrainWrite(String table, Input entry) {
        Input put = entry.object("PutRequest");
        Input delete = entry.object("DeleteRequest");
        ItemRequest.Kind kind = put != null ? ItemRequest.Kind.PUT : ItemRequest.Kind.DELETE;
        Input structure = put != null ? put : delete;
        Map<String, Object> item = structure == null ? null : kind.itemIn(structure);
        return () -> {
            if (item == null || (put != null && delete != null)) {
                throw ApiException.validation(
                        "Supplied AttributeValue has more than one datatypes set, must contain exactly one of the supported datatypes");
            }
            return ItemRequest.of(kind, table, ItemJson.item(item), ItemRequest.NO_PARAMETERS);
        };
    }
}
