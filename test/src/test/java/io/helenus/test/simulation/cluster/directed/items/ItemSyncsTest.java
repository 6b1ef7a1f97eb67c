package io.helenus.test.simulation.cluster.directed.items;

import static io.helenus.test.simulation.machine.World.MILLI;
import static io.helenus.test.simulation.machine.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.test.simulation.cluster.directed.Directed;
import io.helenus.test.simulation.cluster.directed.Script;
import java.util.Objects;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The commit log syncs of the DynamoDB API.
@ExtendWith(Directed.class)
final class ItemSyncsTest {
    private static final int REQUESTS = 50;
    private static final String PUT = "PutItem {'TableName':'plain','Item':{'p':{'S':'%s'}}}";

    private static long syncs(Script script) {
        return script.nodes().stream()
                .mapToLong(
                        node -> Objects.requireNonNull(node.node().storage().logStats()).forces())
                .sum();
    }

    @ParameterizedTest
    @ValueSource(strings = {"batch", "periodic"})
    void aPutItemTakesThreeSyncsOnThreeNodes(String mode, Script script) {
        script.settings.put("commitlog_sync", mode);
        Items.useScriptKeyspace(script);
        script.start(3);
        Items items = new Items(script, script.node(0));
        items.call(
                """
                CreateTable {'TableName':'plain','BillingMode':'PAY_PER_REQUEST',
                'AttributeDefinitions':[{'AttributeName':'p','AttributeType':'S'}],'KeySchema':[{'AttributeName':'p','KeyType':'HASH'}]}
                """);
        script.sleep(10 * SECOND);
        script.nodes().forEach(node -> node.disk.setSyncTime(MILLI / 2));
        items.call(PUT.formatted("first"));
        script.sleep(100 * MILLI);
        long before = syncs(script);

        for (int i = 0; i < REQUESTS; i++) {
            items.call(PUT.formatted(i));
            script.sleep(2 * MILLI);
        }
        script.sleep(100 * MILLI);

        assertThat(syncs(script) - before).isBetween(3L * REQUESTS, 3L * REQUESTS + REQUESTS / 5);
    }
}
