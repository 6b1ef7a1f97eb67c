package io.helenus.test.simulation.cluster.serial;

import static io.helenus.test.simulation.cluster.serial.DynamoRequests.TABLE;
import static io.helenus.test.simulation.machine.World.SECOND;

import io.helenus.engine.cluster.messaging.Verb;
import io.helenus.engine.coordinator.ConsistencyLevel;
import io.helenus.engine.dynamodb.api.Input;
import io.helenus.engine.replication.transaction.TransactionStatistics.Event;
import io.helenus.test.history.Operation.Outcome;
import io.helenus.test.simulation.cluster.Scenario;
import io.helenus.test.simulation.cluster.SimulatedCluster;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.Step;
import io.helenus.test.simulation.cluster.Violation;
import io.helenus.test.simulation.cluster.client.DynamoClient;
import io.helenus.test.simulation.cluster.client.Query;
import io.helenus.test.simulation.cluster.client.Response;
import io.helenus.test.simulation.cluster.model.Access;
import io.helenus.test.simulation.cluster.model.Disturbance;
import io.helenus.test.simulation.cluster.model.ExtendedDraws;
import io.helenus.test.simulation.cluster.model.Observation;
import io.helenus.test.simulation.machine.Chance;
import io.helenus.test.simulation.machine.World;
import io.helenus.test.simulation.machine.network.MessageFilter;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A table of the DynamoDB API, with indexes, a stream and expiry. Its requests by key must be strictly serializable.
public final class DynamoWorkload extends ListWorkload {
    public static final String NAME = "dynamodb";

    /// Lower seeds never draw it, so that the recorded ones keep their scenarios.
    public static final long FIRST_SEED = 3_000_000_000L;

    private static final String LOCAL_INDEX = "local";
    private static final String ADDED_INDEX = "added";
    private static final int SHORT_LIFE_SECONDS = 3;
    private static final int LONG_LIFE_SECONDS = 100_000_000;

    private final boolean hasLocalIndex = feature("dynamodb-local-index", 0.7);
    private final boolean hasGlobalIndex = feature("dynamodb-global-index", 0.5);
    private final boolean hasStream = feature("dynamodb-stream", 0.7);
    private final boolean hasExpiry = feature("dynamodb-expiry", 0.6);
    private final boolean hasTokenRaces = feature("dynamodb-token-races", 0.6);

    private final boolean isGlobal =
            feature(DynamoRegions.NAME, DynamoRegions.probability(scenario.plan));

    /// A change of scope leaves the receipts behind.
    private final boolean hasRetries =
            feature(
                    DynamoRetries.NAME,
                    scenario.plan.seed < ExtendedDraws.FIRST_RETRY_SEED || isGlobal ? 0 : 0.8);

    final DynamoRequests requests =
            new DynamoRequests(
                    statements, isGlobal ? ConsistencyLevel.LOCAL_QUORUM : ConsistencyLevel.QUORUM);
    private final DynamoRegions regions = new DynamoRegions(scenario, this, isGlobal, hasStream);
    private final DynamoClient client = regions.client;
    private final DynamoRetries retries = new DynamoRetries(scenario, main, client);
    private final Set<String> indexes = new TreeSet<>();
    private @Nullable DynamoStream stream;

    public DynamoWorkload(Scenario scenario) {
        super(scenario, NAME, scenario.plan.seed < FIRST_SEED ? 0 : 0.25);
        scenario.plan.action("dynamodb-add-index", features.isEmpty() ? 0 : 0.5, 1, this::addIndex);
        scenario.plan.action(
                "dynamodb-lost-apply", features.isEmpty() ? 0 : 0.4, 6, this::loseApply);
        features.forEach(feature -> scenario.plan.refuses(feature, "rename-column"));
    }

    @Override
    public void configure(SimulatedNode node, Map<String, String> settings) {
        settings.put("dynamodb_keyspace", SimulatedCluster.KEYSPACE);
        settings.put("dynamodb_expiry_interval", "2s");
    }

    @Override
    public String partitionColumn() {
        return "pk";
    }

    /// CreateTable always assigns a new id.
    @Override
    public void create(@Nullable UUID id) {
        indexes.clear();
        StringJoiner request = new StringJoiner(",", "CreateTable {", "}");
        request.add(TABLE).add("'BillingMode':'PAY_PER_REQUEST'").add(keySchema("p", "c"));
        if (hasLocalIndex) {
            request.add("'LocalSecondaryIndexes':[" + declareIndex(LOCAL_INDEX, "p", "v") + "]");
        }
        if (hasGlobalIndex) {
            request.add("'GlobalSecondaryIndexes':[" + declareIndex("global", "v", "c") + "]");
        }
        if (hasStream) {
            request.add(
                    "'StreamSpecification':{'StreamEnabled':true,'StreamViewType':'NEW_AND_OLD_IMAGES'}");
        }
        request.add(indexes.isEmpty() ? attributes("p", "c") : attributes("p", "c", "v"));
        regions.createTable(request.toString());
        if (!options.isEmpty()) {
            scenario.cql.define("ALTER TABLE " + table + withClause(options));
        }
        if (hasExpiry) {
            client.insist(
                    "UpdateTimeToLive {%s,'TimeToLiveSpecification':{'Enabled':true,'AttributeName':'expires'}}"
                            .formatted(TABLE),
                    "already enabled");
        }
        regions.addReplicas();
        stream = hasStream ? new DynamoStream(scenario, main, regions.first(), regions) : null;
    }

    private String declareIndex(String index, String hash, String range) {
        indexes.add(index);
        return "{'IndexName':'%s',%s,'Projection':{'ProjectionType':'ALL'}}"
                .formatted(index, keySchema(hash, range));
    }

    private static String keySchema(String hash, String range) {
        return "'KeySchema':[{'AttributeName':'%s','KeyType':'HASH'},{'AttributeName':'%s','KeyType':'RANGE'}]"
                .formatted(hash, range);
    }

    private static String attributes(String... names) {
        return "'AttributeDefinitions':"
                + Stream.of(names)
                        .map(each -> "{'AttributeName':'" + each + "','AttributeType':'N'}")
                        .toList();
    }

    private void addIndex(Step step) {
        definition.lock();
        try {
            race(step.chance);
            client.insist(
                    "UpdateTable {%s,%s,'GlobalSecondaryIndexUpdates':[{'Create':%s}]}"
                            .formatted(
                                    TABLE,
                                    attributes("c", "v"),
                                    declareIndex(ADDED_INDEX, "c", "v")),
                    "already exists");
            step.exercised(List.of(this), "a global index is added");
        } finally {
            definition.unlock();
        }
    }

    /// Cuts a coordinator off once it has committed a transaction, and scans before recovery has applied that.
    private void loseApply(Step step) throws Exception {
        step.sleep(SECOND, 3 * SECOND); // for the burst that begins a step
        SimulatedNode node = scenario.cluster.anyNode(step.chance);
        if (!node.isServing()) {
            return;
        }
        var statistics = node.node().transactions().statistics();
        long committed = statistics.count(Event.COMMITTED);
        MessageFilter filter =
                frame ->
                        frame.from().equals(node.host)
                                        && frame.isRequest(
                                                Verb.PAXOS, Verb.WRITE, Verb.EARLY_COMMIT)
                                        && statistics.count(Event.COMMITTED) > committed
                                ? MessageFilter.FAIL
                                : MessageFilter.DELIVER;
        Disturbance lossy = scenario.health.begin(Disturbance.Kind.NETWORK, null);
        scenario.world.network.filters.add(filter);
        step.exercised(List.of(this), node + " cannot apply its next transaction");
        asClient(() -> {
            run(requests.transactWrite(someRows(step.chance), step.chance), node, step.chance);
            run(scan(false), scenario.cluster.anyNode(step.chance), step.chance);
        });
        scenario.world.network.filters.remove(filter);
        lossy.end();
    }

    @Override
    public void drop() {
        regions.deleteTable();
    }

    @Override
    Response execute(Query query) {
        return client.execute(query);
    }

    @Override
    SimulatedNode route(Call call, SimulatedNode drawn, Chance chance) {
        return regions.route(call, drawn, chance);
    }

    @Override
    ConsistencyLevel neededByPaxos(Call call) {
        return isGlobal ? ConsistencyLevel.LOCAL_SERIAL : call.serialLevel;
    }

    @Override
    Outcome outcomeOfFailedCommit() {
        return Outcome.UNKNOWN;
    }

    @Override
    public void act(Chance chance) {
        if (stream != null && chance.happens(0.15)) {
            stream.poll(chance);
        } else {
            super.act(chance);
        }
    }

    @Override
    void request(Chance chance) {
        ListRow row = anyRow(main, chance);
        if (hasRetries && chance.happens(0.2)) {
            retries.runEpisode(row.p(), chance);
            return;
        }
        if (hasTokenRaces
                && chance.nextBoolean()) { // these meet in groups, also with their retries
            List<ListRow> rows =
                    List.of(new ListRow(main, 0, row.c()), new ListRow(main, 0, row.c() + 1));
            run(
                    requests.transactWrite(rows, true, chance),
                    scenario.cluster.anyNode(chance),
                    chance);
            return;
        }
        Call call =
                switch (chance.nextInt(16)) {
                    case 0 -> requests.get(row);
                    case 1 -> requests.transactGet(someRows(chance));
                    case 2, 3, 4 -> query(row, hasLocalIndex && chance.happens(0.7));
                    case 5 -> scan(hasLocalIndex && chance.nextBoolean());
                    case 6, 7, 8 -> requests.transactWrite(someRows(chance), chance);
                    case 9, 10, 11 ->
                            writeSession(
                                    new ListRow(main, row.p(), -1 - chance.nextInt(2)), chance);
                    default -> requests.update(row, chance.happens(0.3), chance.nextBoolean());
                };
        if (hasRetries && !call.appends.isEmpty() && chance.happens(0.8)) {
            call.invocationId = "call" + call.appends.keySet();
        }
        run(call, scenario.cluster.anyNode(chance), chance);
    }

    @Override
    public void revisit(Chance chance, SimulatedNode coordinator, int round) {
        run(requests.update(longLivedRow(chance), false, true), coordinator, chance);
    }

    List<ListRow> someRows(Chance chance) {
        return regions.ofOneRegion(
                Stream.generate(() -> anyRow(main, chance))
                        .limit(chance.nextInt(2, 6))
                        .distinct()
                        .toList());
    }

    /// Renewals race with the expiry scan. The stream shows which version that has deleted.
    private Call writeSession(ListRow row, Chance chance) {
        Call call = new Call(requests.level());
        call.rows.add(row);
        long expires =
                World.instantOf(scenario.world.now()).getEpochSecond()
                        + chance.oneOf(0, SHORT_LIFE_SECONDS, LONG_LIFE_SECONDS);
        call.add(
                chance.happens(0.15)
                        ? "DeleteItem {" + DynamoRequests.key(row) + "}"
                        : DynamoRequests.putSession(row, chance.nextInt(3), expires));
        return call;
    }

    private static String consistentSource(boolean usesIndex) {
        return TABLE
                + ",'ConsistentRead':true"
                + (usesIndex ? ",'IndexName':'" + LOCAL_INDEX + "'" : "");
    }

    /// A page is no snapshot, so only one of its items enters the history.
    private Call query(ListRow row, boolean usesIndex) {
        Call call = new Call(requests.level());
        call.rows.add(row);
        call.add(
                "Query {%s,'KeyConditionExpression':'p = :p','ExpressionAttributeValues':{':p':{'N':'%s'}}}"
                        .formatted(consistentSource(usesIndex), row.p()));
        call.decoder =
                result -> {
                    List<DynamoItem> found =
                            DynamoItem.ofPage(main, new Input(result.getFirst())).stream()
                                    .filter(item -> item.row().equals(row))
                                    .toList();
                    if (found.size() == 1 || !usesIndex || !mayMove(row, call.access)) {
                        if (found.size() > 1) {
                            throw new Violation("duplicate item", found + " for " + call);
                        }
                        call.reads.put(
                                row, found.isEmpty() ? Version.EMPTY : found.getFirst().version());
                    }
                    return true;
                };
        return call;
    }

    private Call scan(boolean usesIndex) {
        Call call =
                new Call(usesIndex && !isGlobal ? ConsistencyLevel.EACH_QUORUM : requests.level());
        call.add("Scan {" + consistentSource(usesIndex) + "}");
        call.decoder =
                result -> {
                    var content =
                            DynamoItem.lists(DynamoItem.ofPage(main, new Input(result.getFirst())));
                    lists.checkValues(call.access, content);
                    List<ListRow> moving =
                            lists.writtenRows().stream()
                                    .filter(row -> usesIndex && mayMove(row, call.access))
                                    .toList();
                    lists.checkComplete(
                            call.access,
                            main,
                            content,
                            write -> write.rows.stream().noneMatch(moving::contains));
                    return true;
                };
        return call;
    }

    /// Whether an item's index key may change during a read, which can then miss it or find it twice.
    private boolean mayMove(ListRow row, Access read) {
        return lists.calls.stream()
                .anyMatch(write ->
                        write.appends.containsValue(row)
                                && (write.outcome == Outcome.UNKNOWN
                                        || write.access.end() >= read.begin()));
    }

    /// Checks before repair can hide what a quorum lacks.
    @Override
    public void settle() {
        regions.awaitScope();
        awaitRecovery();
        for (ListRow row : lists.writtenRows()) {
            insist(chance -> run(requests.get(row), scenario.cluster.anyNode(chance), chance));
        }
        for (int p = 0; p < partitions(); p++) { // also settles the sessions
            ListRow row = new ListRow(main, p, 0);
            insist(chance ->
                    run(query(row, hasLocalIndex), scenario.cluster.anyNode(chance), chance));
        }
        lists.checkSerializable(scenario);
        if (isGlobal && !regions.mustConverge()) {
            return;
        }
        awaitEqualRegions();
        if (hasExpiry) {
            long due = scenario.world.now() + SHORT_LIFE_SECONDS * SECOND;
            scenario.await(
                    "left-over expired item",
                    () ->
                            items().stream()
                                    .filter(item -> item.isExpiredAt(due))
                                    .findFirst()
                                    .orElse(null));
        }
        if (stream != null) {
            stream.catchUp(items(), scenario.plan.chance("last polls"));
        }
    }

    @Override
    public void check() {
        super.check();
        awaitEqualRegions();
        List<DynamoItem> items = items();
        for (String region : hasStream ? regions.all() : List.<String>of()) {
            new DynamoStream(scenario, main, region, regions)
                    .catchUp(items, scenario.plan.chance("new consumer"));
        }
        if (!scenario.losses.isEmpty()) {
            var keyspace = scenario.cluster.state().schema().keyspace(SimulatedCluster.KEYSPACE);
            keyspace.viewsOf(keyspace.table(name))
                    .forEach(view -> scenario.admin.repairView(view.name()));
        }
        for (String index : indexes) {
            String source = TABLE + ",'IndexName':'" + index + "'";
            for (String region : regions.all()) {
                scenario.await(
                        "index differs",
                        () -> DynamoItem.difference(index, itemsOf(source, region), items));
            }
        }
    }

    /// A consistent scan repairs only its own region.
    private void awaitEqualRegions() {
        for (String region : regions.all().subList(1, regions.all().size())) {
            scenario.await(
                    "regions differ",
                    () ->
                            DynamoItem.difference(
                                    region, itemsOf(consistentSource(false), region), items()));
        }
    }

    private List<DynamoItem> items() {
        return itemsOf(consistentSource(false), regions.first());
    }

    /// Scans in small pages, each through any node of a region.
    private List<DynamoItem> itemsOf(String source, String region) {
        List<DynamoItem> items = new ArrayList<>();
        String start = "";
        while (true) {
            Input page = client.insistIn(region, "Scan {" + source + start + ",'Limit':11}");
            items.addAll(DynamoItem.ofPage(main, page));
            Input key = page.object("LastEvaluatedKey");
            if (key == null) {
                return items;
            }
            start =
                    key.names().stream()
                            .map(each ->
                                    "'%s':{'N':'%s'}".formatted(each, key.object(each).string("N")))
                            .collect(Collectors.joining(",", ",'ExclusiveStartKey':{", "}"));
        }
    }

    @Override
    Map<ListRow, Version> contentOf(Observation observation) {
        return DynamoItem.lists(
                rowsOf(observation).stream()
                        .map(row ->
                                DynamoItem.of(main, DynamoClient.parse((String) row.get("item"))))
                        .toList());
    }

    @Override
    public void verify(Observation observation) {
        verifyTransactions(observation);
    }

    @Override
    public Object replicaContent(SimulatedNode node, int partition) {
        return scanPartition(node, BigDecimal.valueOf(partition));
    }
}
