package io.helenus.engine.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.helenus.engine.GoldenFile;
import io.helenus.engine.cluster.auth.AccessKey;
import io.helenus.engine.cluster.auth.Cidr;
import io.helenus.engine.cluster.auth.KeyGrant;
import io.helenus.engine.cluster.auth.KeyPattern;
import io.helenus.engine.cluster.auth.PagingKey;
import io.helenus.engine.cluster.auth.PasswordValidity;
import io.helenus.engine.cluster.auth.Permission;
import io.helenus.engine.cluster.auth.Resource;
import io.helenus.engine.cluster.auth.Role;
import io.helenus.engine.cluster.auth.RoleCatalog;
import io.helenus.engine.cluster.auth.RoleChange;
import io.helenus.engine.cluster.auth.ServiceLevel;
import io.helenus.engine.schema.FunctionSignature;
import io.helenus.engine.schema.system.SystemSchema;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class RoleCodecTest {
    private static final Resource FUNCTION =
            Resource.function("ks", new FunctionSignature("f", List.of("int", "list<text>")));

    /// One of each kind.
    private static final List<RoleChange> CHANGES =
            List.of(
                    new RoleChange.PutRole(
                            Role.named("app")
                                    .withPasswordHash("hash")
                                    .withLogin(true)
                                    .withDatacenters(Set.of("dc1", "dc2"))
                                    .withCidrGroups(Set.of("office"))),
                    new RoleChange.PutRole(Role.named("admin").withSuperuser(true)),
                    new RoleChange.PutRole(Role.named("gone")),
                    new RoleChange.GrantRole("admin", "app"),
                    new RoleChange.GrantRole("gone", "app"),
                    new RoleChange.RevokeRole("gone", "app"),
                    new RoleChange.DropRole("gone"),
                    RoleChange.Grant.all("app", Resource.table("ks", "t")),
                    RoleChange.Grant.all("app", FUNCTION),
                    new RoleChange.Revoke("app", FUNCTION, Set.of(Permission.DROP)),
                    new RoleChange.PutIdentity("spiffe://helenus/app", "app"),
                    new RoleChange.DropIdentity("none"),
                    new RoleChange.PutCidrGroup(
                            "office", List.of(Cidr.parse("10.0.0.0/8"), Cidr.parse("::1/128"))),
                    new RoleChange.DropCidrGroup("none"),
                    new RoleChange.PutServiceLevel(
                            new ServiceLevel(
                                    "olap",
                                    2,
                                    100,
                                    500,
                                    ServiceLevel.WorkloadType.BATCH,
                                    1_000,
                                    30,
                                    0)),
                    new RoleChange.AttachServiceLevel("olap", "app"),
                    new RoleChange.DetachServiceLevel("admin"),
                    new RoleChange.DropServiceLevel("none"));

    private static final ClusterTransformation ENTRY =
            new ClusterTransformation.ChangeRoles(CHANGES);

    private static ClusterState withRoles() {
        ClusterNode old = ClusterFixture.node(1);
        ClusterNode node =
                old.withAddresses(old.endpoint(), old.nativeEndpoint(), Release.CURRENT.text());
        return ClusterFixture.apply(
                ClusterState.create(new UUID(1, 1), "Test", node, SystemSchema.initial(List.of())),
                ENTRY);
    }

    @Test
    void entriesAndSnapshotsKeepEverything() {
        RoleCatalog expected = RoleCatalog.EMPTY.apply(CHANGES);
        RoleCatalog decoded =
                ClusterCodec.decodeState(
                                ByteBuffer.wrap(ClusterCodec.encode(withRoles())), List.of())
                        .roles();
        assertThat(decoded.roles()).isEqualTo(expected.roles()).hasSize(2);
        assertThat(decoded.identities()).isEqualTo(expected.identities());
        assertThat(decoded.cidrGroups()).isEqualTo(expected.cidrGroups());
        assertThat(decoded.serviceLevels()).isEqualTo(expected.serviceLevels()).hasSize(1);
        assertThat(decoded.attachments()).isEqualTo(expected.attachments()).hasSize(1);
        assertThat(decoded.lastId()).isEqualTo(3);
    }

    /// If this fails, stored metadata would no longer open: the change needs a new feature level.
    @Test
    void theFormatIsPinned() {
        byte[] catalog = RoleCodec.write(new ClusterOutput(), withRoles().roles()).toBytes();
        assertThat(
                        UUID.nameUUIDFromBytes(ClusterCodec.encode(ENTRY))
                                + " "
                                + UUID.nameUUIDFromBytes(catalog))
                .isEqualTo(
                        "f98a6087-a4fa-3e4f-a95f-de063f56d6cf c2d06bdd-f5a9-3acc-b541-6bd4dfba4cb5");
    }

    /// From feature level 10. If this fails, stored limits would no longer open.
    @Test
    void limitedGrantsAndAttributesKeepTheirBytes() {
        KeyGrant kept =
                new KeyGrant(
                        Resource.table("ks", "t"),
                        Permission.SELECT,
                        KeyPattern.of("${$}{a#${claim:b}#", true));
        KeyGrant revoked =
                new KeyGrant(
                        Resource.table("ks", "t"), Permission.MODIFY, KeyPattern.of("a", false));
        List<RoleChange> changes =
                List.of(
                        new RoleChange.PutRole(
                                Role.named("r").withAttributes(Map.of("tenant", "a"))),
                        new RoleChange.GrantKeys("r", kept),
                        new RoleChange.GrantKeys("r", revoked),
                        new RoleChange.RevokeKeys("r", revoked));
        byte[] entry = RoleCodec.write(new ClusterOutput(), changes).toBytes();
        assertThat(RoleCodec.readChanges(new ClusterInput(ByteBuffer.wrap(entry))))
                .isEqualTo(changes);
        byte[] catalog = RoleCodec.encode(RoleCatalog.EMPTY.apply(changes));
        assertThat(RoleCodec.decode(ByteBuffer.wrap(catalog)).roles().values())
                .singleElement()
                .returns(Set.of(kept), Role::keyGrants)
                .returns(Map.of("tenant", "a"), Role::attributes);
        assertThat(UUID.nameUUIDFromBytes(entry) + " " + UUID.nameUUIDFromBytes(catalog))
                .isEqualTo(
                        "47e8c17f-a273-3d3d-8b07-8b13d6ab43ff fc9c4709-79a9-3a04-9671-7025dc12cbd1");
    }

    /// From feature level 9. The bytes of a level without the option are those of [#theFormatIsPinned].
    @Test
    void aMaxTimeoutFollowsTheOtherOptions() {
        var level = new ServiceLevel("l", 2, 3, 4, ServiceLevel.WorkloadType.BATCH, 5, 6, 7);
        RoleCatalog catalog =
                RoleCatalog.EMPTY.apply(List.of(new RoleChange.PutServiceLevel(level)));

        byte[] bytes = RoleCodec.encode(catalog);

        assertThat(HexFormat.of().formatHex(bytes))
                .contains("6c02%016x%016x82%016x%016x%016x".formatted(3, 4, 5, 6, 7));
        assertThat(RoleCodec.decode(ByteBuffer.wrap(bytes)).serviceLevels()).containsValue(level);
    }

    @Test
    void aStateWithAPagingKeyHasFormatSix() {
        PagingKey key = new PagingKey(1, 2, 3);
        var put = new ClusterTransformation.ChangeRoles(List.of(new RoleChange.PutPagingKey(key)));
        byte[] bytes = ClusterCodec.encode(ClusterFixture.apply(withRoles(), put));

        assertThat(ClusterCodec.encode(withRoles())).startsWith(5);
        assertThat(bytes)
                .startsWith(6)
                .endsWith(ByteBuffer.allocate(24).putLong(1).putLong(2).putLong(3).array());
        assertThat(ClusterCodec.decodeState(ByteBuffer.wrap(bytes), List.of()).roles().pagingKey())
                .isEqualTo(key);
    }

    @Test
    void accessKeysAreInTheStateButNotInTheEncodedCatalog() {
        AccessKey key = new AccessKey("kept", withRoles().roles().roles().firstKey(), "hidden");
        var put =
                new ClusterTransformation.ChangeRoles(
                        List.of(
                                new RoleChange.PutAccessKey(key),
                                new RoleChange.PutAccessKey(new AccessKey("gone", key.role(), "x")),
                                new RoleChange.DropAccessKey("gone")));
        byte[] bytes = ClusterCodec.encode(ClusterFixture.apply(withRoles(), put));
        RoleCatalog decoded = ClusterCodec.decodeState(ByteBuffer.wrap(bytes), List.of()).roles();

        assertThat(decoded.accessKeys().values()).containsExactly(key);
        assertThat(RoleCodec.encode(decoded)).isEqualTo(RoleCodec.encode(withRoles().roles()));
        assertThat(put.toString()).doesNotContain("hidden");
    }

    /// If this fails, metadata of feature level 9 would no longer open.
    @Test
    void expiryOverlapAndKeyTimesArePinned() {
        Role role =
                Role.named("r")
                        .withLogin(true)
                        .withValidity(
                                new PasswordValidity(
                                        5, List.of(new PasswordValidity.Replaced("h", 6))));
        AccessKey key = new AccessKey("k", "r", "s", 7, 8, 9);
        List<RoleChange> changes =
                List.of(
                        new RoleChange.PutRole(role),
                        new RoleChange.PutAccessKey(key),
                        new RoleChange.UseAccessKey("k", 10));
        byte[] bytes = RoleCodec.write(new ClusterOutput(), changes).toBytes();

        assertThat(HexFormat.of().formatHex(bytes))
                .isEqualTo(
                        "00000003"
                                + "0100017200008100"
                                + "0000000000000000"
                                + "0000000000000005"
                                + "00000001000168"
                                + "0000000000000006"
                                + "10000000016b000172000173"
                                + "%016x%016x%016x".formatted(7, 8, 9)
                                + "1200016b000000000000000a");
        assertThat(RoleCodec.readChanges(new ClusterInput(ByteBuffer.wrap(bytes))))
                .isEqualTo(changes);
        RoleCatalog catalog = RoleCatalog.EMPTY.apply(changes);
        RoleCatalog decoded =
                RoleCodec.withAccessKeys(
                        RoleCodec.decode(ByteBuffer.wrap(RoleCodec.encode(catalog))),
                        ByteBuffer.wrap(RoleCodec.encodeAccessKeys(catalog)));
        assertThat(decoded.roles()).isEqualTo(catalog.roles());
        assertThat(decoded.accessKeys().values()).containsExactly(key.withLastUse(10));
    }

    /// Release 1.2 wrote this file. A held upgrade must write the same bytes, so that it can be rolled back.
    @Test
    void rolesAndKeysAtLevelEightAreThoseOfRelease12() throws IOException {
        ClusterState read = roundTrip("roles-state-level-8.bin", withKey(FeatureLevel.EIGHT));

        assertThat(read.roles().roles().values())
                .hasSize(2)
                .allMatch(role -> role.validity().equals(PasswordValidity.UNLIMITED));
        assertThat(read.roles().accessKeys().values()).singleElement().matches(k -> !k.hasTimes());
    }

    /// The feature level at the start of the state is the version: release 1.2 refuses the file as a newer one.
    @Test
    void expiryOverlapAndKeyTimesAreThoseOfTheGoldenFiles() throws IOException {
        var validity = new PasswordValidity(5, List.of(new PasswordValidity.Replaced("old", 6)));
        var entry =
                new ClusterTransformation.ChangeRoles(
                        List.of(
                                new RoleChange.PutRole(
                                        Role.named("timed")
                                                .withLogin(true)
                                                .withPasswordHash("new")
                                                .withValidity(validity)),
                                new RoleChange.PutAccessKey(
                                        new AccessKey("timed", "timed", "s", 7, 8, 9)),
                                new RoleChange.UseAccessKey("timed", 10)));
        ClusterState state = ClusterFixture.apply(withKey(FeatureLevel.NINE), entry);

        var _ = roundTrip("roles-state-level-9.bin", state);
        byte[] golden =
                GoldenFile.requireSame("change-roles-level-9.bin", ClusterCodec.encode(entry));
        assertThat(ClusterCodec.decode(ByteBuffer.wrap(golden), state.schema())).isEqualTo(entry);
    }

    private static ClusterState withKey(int level) {
        ClusterNode node = ClusterFixture.node(1);
        return ClusterFixture.apply(
                ClusterFixture.first(),
                new ClusterTransformation.Update(
                        node.hostId(),
                        node.endpoint(),
                        node.nativeEndpoint(),
                        new Release("1.2.0", level).text()),
                new ClusterTransformation.RaiseFeatureLevel(level),
                ENTRY,
                new ClusterTransformation.ChangeRoles(
                        List.of(new RoleChange.PutAccessKey(new AccessKey("id", "app", "s")))));
    }

    private static ClusterState roundTrip(String file, ClusterState state) throws IOException {
        byte[] golden = GoldenFile.requireSame(file, ClusterCodec.encode(state));
        ClusterState read = ClusterCodec.decodeState(ByteBuffer.wrap(golden), List.of());
        assertThat(read.roles().roles()).isEqualTo(state.roles().roles());
        assertThat(read.roles().accessKeys()).isEqualTo(state.roles().accessKeys());
        return read;
    }

    @Test
    void aTruncatedEntryIsAFormatError() {
        byte[] bytes = ClusterCodec.encode(ENTRY);
        var schema = SystemSchema.initial(List.of());
        for (int length = 0; length < bytes.length; length++) {
            ByteBuffer cut = ByteBuffer.wrap(Arrays.copyOf(bytes, length));
            assertThatThrownBy(() -> ClusterCodec.decode(cut, schema))
                    .isInstanceOf(ClusterFormatException.class);
        }
    }
}
