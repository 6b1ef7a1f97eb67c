package io.helenus.engine.schema.system;

import static io.helenus.engine.schema.system.StoredAttributesTest.EMPTY;
import static io.helenus.engine.schema.system.StoredAttributesTest.plan;
import static org.assertj.core.api.Assertions.assertThat;

import io.helenus.engine.GoldenFile;
import io.helenus.engine.schema.ReplicationParams;
import io.helenus.engine.schema.Schema;
import io.helenus.engine.schema.SchemaCodec;
import io.helenus.engine.schema.SchemaTransformation;
import io.helenus.engine.schema.WholeSchemaCodec;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// Schema format 7: keyspaces with `auto_replication_factor`, which need feature level 10.
class StoredAutoReplicationTest {
    private static final WholeSchemaCodec WHOLE = new WholeSchemaCodec(List.of());

    private final SchemaTransformation change =
            plan(EMPTY, "ALTER KEYSPACE ks WITH auto_replication_factor = 3");

    @Test
    void theChangeKeepsItsBytes() throws IOException {
        byte[] golden = GoldenFile.requireSame("alter-keyspace-7.bin", SchemaCodec.encode(change));

        assertThat(golden).startsWith(7);
        assertThat(SchemaCodec.decode(ByteBuffer.wrap(golden), EMPTY)).isEqualTo(change);
    }

    @Test
    void onlyASchemaWithTheOptionHasTheFormat() {
        Schema schema = EMPTY.apply(change);
        byte[] bytes = WHOLE.encode(schema);

        assertThat(bytes).startsWith(7);
        assertThat(WHOLE.decode(ByteBuffer.wrap(bytes), List.of()).keyspace("ks"))
                .isEqualTo(schema.keyspace("ks"));
        assertThat(WHOLE.encode(EMPTY)).startsWith(1);
    }

    @Test
    void driversDoNotSeeTheOption() {
        ReplicationParams fixed = ReplicationParams.networkTopology(Map.of("dc1", 2));
        assertThat(fixed.withAutoFactor(3).asMap()).isEqualTo(fixed.asMap());
    }
}
