package io.helenus.engine.cluster.auth.service;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.helenus.engine.cluster.RoleCodec;
import io.helenus.engine.cluster.auth.AccessKey;
import io.helenus.engine.cluster.auth.Resource;
import io.helenus.engine.cluster.auth.Role;
import io.helenus.engine.cluster.auth.RoleCatalog;
import io.helenus.engine.cluster.auth.RoleChange;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;

final class CatalogSizeTest {
    private static RoleCatalog withRoles(int count) {
        RoleCatalog catalog = RoleCatalog.EMPTY;
        for (int i = 0; i < count; i++) {
            String name = "r" + i;
            catalog =
                    catalog.apply(
                            List.of(
                                    new RoleChange.PutRole(Role.named(name)),
                                    new RoleChange.PutIdentity("identity of " + name, name),
                                    new RoleChange.PutAccessKey(
                                            new AccessKey("key of " + name, name, "secret")),
                                    RoleChange.Grant.all(name, Resource.role("r0"))));
        }
        return catalog;
    }

    @Test
    void itIsTheEncodedSizeOfRelatedAndUnrelatedCatalogs() {
        RoleCatalog base = withRoles(300);
        CatalogSize size = new CatalogSize();
        for (RoleCatalog catalog :
                List.of(
                        base,
                        base.apply(List.of(new RoleChange.GrantRole("r1", "r2"))),
                        base.apply(List.of(new RoleChange.DropRole("r0"))),
                        RoleCodec.decode(ByteBuffer.wrap(RoleCodec.encode(base))),
                        withRoles(2),
                        RoleCatalog.EMPTY)) {
            assertThat(size.of(catalog)).isEqualTo(RoleCodec.size(catalog));
        }
    }

    private static long allocatedByAChange(int roles) {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        RoleCatalog catalog = withRoles(roles);
        CatalogSize size = new CatalogSize();
        int bytes = size.of(catalog);
        List<RoleChange> change = List.of(new RoleChange.PutRole(Role.named("new")));
        long before = threads.getCurrentThreadAllocatedBytes();
        int grown = size.of(catalog.apply(change));
        long allocated = threads.getCurrentThreadAllocatedBytes() - before;
        assertThat(grown).isGreaterThan(bytes);
        return allocated;
    }

    @Test
    void aChangeNeitherCopiesNorEncodesTheOtherRoles() {
        long few = allocatedByAChange(20);
        assertThat(allocatedByAChange(2_000)).isLessThan(2 * few);
    }
}
