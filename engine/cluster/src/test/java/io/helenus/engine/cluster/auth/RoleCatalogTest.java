package io.helenus.engine.cluster.auth;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.helenus.engine.schema.KeyspaceSchema;
import io.helenus.engine.schema.ReplicationParams;
import io.helenus.engine.schema.Schema;
import io.helenus.engine.schema.SchemaTransformation;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class RoleCatalogTest {
    private static final Schema WITH_KEYSPACE =
            new Schema(
                    1,
                    new UUID(0, 1),
                    List.of(KeyspaceSchema.empty("ks", ReplicationParams.simple(1), true)));
    private static final Schema WITHOUT_KEYSPACE =
            WITH_KEYSPACE.apply(new SchemaTransformation.DropKeyspace("ks"));

    /// Each role has an identity and a key. It is a member of the role before it, and has a grant on that role.
    private static RoleCatalog chain(int roles) {
        List<RoleChange> changes = new ArrayList<>();
        for (int i = 0; i < roles; i++) {
            String name = "r" + i;
            changes.add(new RoleChange.PutRole(Role.named(name)));
            changes.add(new RoleChange.PutIdentity("identity" + i, name));
            changes.add(new RoleChange.PutAccessKey(new AccessKey("key" + i, name, "secret")));
            if (i > 0) {
                changes.add(new RoleChange.GrantRole("r" + (i - 1), name));
                changes.add(RoleChange.Grant.all(name, Resource.role("r" + (i - 1))));
            }
        }
        changes.add(RoleChange.Grant.all("r0", Resource.keyspace("ks")));
        changes.add(RoleChange.Grant.all("r0", Resource.allTables("ks")));
        changes.add(RoleChange.Grant.all("r0", Resource.functions("ks")));
        changes.add(RoleChange.Grant.all("r0", Resource.keyspace("other")));
        return RoleCatalog.EMPTY.apply(changes);
    }

    private static Role role(RoleCatalog catalog, String name) {
        return Objects.requireNonNull(catalog.role(name));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aDropRemovesAllReferencesToTheRole(boolean isRebuilt) {
        RoleCatalog catalog =
                chain(4).apply(
                                List.of(
                                        new RoleChange.PutIdentity("identity1", "r3"),
                                        new RoleChange.PutIdentity("identity0", "r1")));
        if (isRebuilt) {
            catalog =
                    new RoleCatalog(
                            catalog.lastId(),
                            catalog.roles(),
                            catalog.identities(),
                            Map.of(),
                            Map.of(),
                            Map.of(),
                            catalog.accessKeys(),
                            null);
        }
        RoleCatalog after = catalog.apply(List.of(new RoleChange.DropRole("r1")));
        assertThat(role(after, "r2").memberOf()).isEmpty();
        assertThat(role(after, "r2").grants()).isEmpty();
        assertThat(role(after, "r3").memberOf()).containsExactly("r2");
        assertThat(after.identities()).containsOnlyKeys("identity1", "identity2", "identity3");
        assertThat(after.accessKeys()).containsOnlyKeys("key0", "key2", "key3");
        assertThat(after.accessKeysOf("r1")).isEmpty();
        assertThat(after.apply(List.of(new RoleChange.DropRole("r0"))).roles())
                .containsOnlyKeys("r2", "r3");
    }

    @Test
    void aDroppedKeyspaceLosesItsGrants() {
        assertThat(role(chain(2).withoutDropped(WITH_KEYSPACE, WITHOUT_KEYSPACE), "r0").grants())
                .containsOnlyKeys(Resource.keyspace("other"));
    }

    private static long allocatedByDrops(int roles) {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        RoleCatalog catalog = chain(roles);
        long before = threads.getCurrentThreadAllocatedBytes();
        RoleCatalog after =
                catalog.apply(List.of(new RoleChange.DropRole("r5")))
                        .withoutDropped(WITH_KEYSPACE, WITHOUT_KEYSPACE);
        long allocated = threads.getCurrentThreadAllocatedBytes() - before;
        assertThat(after.roles()).hasSize(roles - 1);
        return allocated;
    }

    @Test
    void aDropDoesNotVisitTheOtherRoles() {
        long _ = allocatedByDrops(100); // loads classes
        assertThat(allocatedByDrops(1_000)).isLessThan(2 * allocatedByDrops(100));
    }
}
