package io.helenus.test.simulation.cluster.directed.feed;

import static io.helenus.engine.coordinator.ConsistencyLevel.QUORUM;
import static io.helenus.test.simulation.machine.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.server.dynamodb.api.Input;
import io.helenus.test.simulation.cluster.SimulatedNode;
import io.helenus.test.simulation.cluster.client.DynamoClient;
import io.helenus.test.simulation.cluster.client.Query;
import io.helenus.test.simulation.cluster.client.Response;
import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// All nodes restart with their clocks set back, so that the iterators of a DynamoDB stream are in the future.
@Tag("ci")
@ExtendWith(Directed.class)
final class StreamRewindTest {
    private static final String CREATE =
            "CreateTable {'TableName':'items','BillingMode':'PAY_PER_REQUEST',"
                    + "'KeySchema':[{'AttributeName':'p','KeyType':'HASH'}],"
                    + "'AttributeDefinitions':[{'AttributeName':'p','AttributeType':'S'}],"
                    + "'StreamSpecification':{'StreamEnabled':true,'StreamViewType':'KEYS_ONLY'}}";
    private static final String PUT = "PutItem {'TableName':'items','Item':{'p':{'S':'%s'}}}";
    private static final String RECORDS = "GetRecords {'ShardIterator':'%s'}";

    @ParameterizedTest
    @CsvSource({"100, 0", "100, 55", "400, 0"})
    void aLargeCorrectionTrimsEarlierIterators(int seconds, int lagSeconds, Script script) {
        List<String> earlier = openAndSetBack(script, seconds, lagSeconds);
        call(script, PUT.formatted("new"));

        assertThat(earlier)
                .map(iterator -> send(script, RECORDS.formatted(iterator)).toString())
                .isNotEmpty()
                .allMatch(response -> response.contains("TrimmedDataAccessException"));
        assertThat(keys(script, iterators(script, "TRIM_HORIZON"))).containsExactly("new");
    }

    @Test
    void aConsumerThatReturnsAfterTheRepeatedPeriodGetsTheError(Script script) {
        List<String> earlier = openAndSetBack(script, 100, 0);
        call(script, PUT.formatted("missed"));
        script.sleep(200 * SECOND);
        List<String> latest = iterators(script, "LATEST");
        call(script, PUT.formatted("later"));

        assertThat(earlier)
                .map(iterator -> send(script, RECORDS.formatted(iterator)).toString())
                .isNotEmpty()
                .allMatch(response -> response.contains("TrimmedDataAccessException"));
        assertThat(keys(script, latest)).containsExactly("later");
        assertThat(keys(script, iterators(script, "TRIM_HORIZON")))
                .containsExactlyInAnyOrder("missed", "later");
    }

    @Test
    void aSmallCorrectionKeepsEarlierIterators(Script script) {
        List<String> earlier = openAndSetBack(script, 50, 0);
        call(script, PUT.formatted("new"));

        assertThat(keys(script, earlier)).containsExactly("new");
    }

    /// @return an iterator for the end of each shard, from before the correction
    private static List<String> openAndSetBack(Script script, int seconds, int lagSeconds) {
        script.start(3);
        script.sleep(seconds * SECOND);
        call(script, CREATE);
        List<String> iterators = iterators(script, "LATEST");
        script.sleep(lagSeconds * SECOND);
        assertThat(keys(script, iterators)).isEmpty(); // as a consumer that is further ahead
        script.nodes().forEach(SimulatedNode::kill);
        script.nodes().forEach(node -> node.host.setClockError(-seconds * SECOND));
        script.startAll();
        // A node checks its change clock only after the first use of a feed.
        send(script, RECORDS.formatted(iterators.getFirst()));
        script.sleep(3 * SECOND);
        return iterators;
    }

    private static List<String> iterators(Script script, String type) {
        Input table = call(script, "DescribeTable {'TableName':'items'}").object("Table");
        String arn = table.string("LatestStreamArn");
        Input stream = call(script, "DescribeStream {'StreamArn':'%s'}".formatted(arn));
        return stream.object("StreamDescription").objects("Shards").stream()
                .map(shard ->
                        "GetShardIterator {'StreamArn':'%s','ShardId':'%s','ShardIteratorType':'%s'}"
                                .formatted(arn, shard.string("ShardId"), type))
                .map(request -> call(script, request).string("ShardIterator"))
                .toList();
    }

    private static List<String> keys(Script script, List<String> iterators) {
        return iterators.stream()
                .map(iterator -> call(script, RECORDS.formatted(iterator)))
                .flatMap(page -> page.objects("Records").stream())
                .map(record -> record.object("dynamodb").object("Keys").object("p").string("S"))
                .toList();
    }

    private static Input call(Script script, String request) {
        Response response = send(script, request);
        assertThat(response.failure()).as(request).isNull();
        return DynamoClient.body(response);
    }

    private static Response send(Script script, String request) {
        Query query = new Query(QUORUM, request).via(script.node(0));
        return new DynamoClient(script.scenario).execute(query);
    }
}
