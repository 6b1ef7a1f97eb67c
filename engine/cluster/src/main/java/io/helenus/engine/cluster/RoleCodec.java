package io.helenus.engine.cluster;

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
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;

/// Serialises the role catalog and its changes. Stateless; any thread. The notation is that of the package.
///
/// | part | fields |
/// |---|---|
/// | catalog | i64 last role id · list of role · list of (text identity · text role) · list of group · list of service level · list of (text role · text service level); each ascending by name |
/// | role | attributes · i64 id · list of text, the roles granted to it · list of grant |
/// | attributes | text name · text password hash, empty if none · u8 login · u8 superuser · list of text data centres · list of text CIDR groups · from feature level 9, if bit 7 of login is set: i64 expiry in ms · list of (text hash of a replaced password · i64 end of its overlap in ms) · from feature level 10, if bit 6 of login is set: list of (text name · text value) of `ATTRIBUTES` · list of key grant, empty in a change |
/// | key grant | text keyspace · text table · u8 ordinal of the `Permission` · u8 1 for a prefix · text template |
/// | grant | resource · i64 mask of `Permission` ordinals |
/// | resource | u8 ordinal of its kind · text keyspace · text name · list of text argument types |
/// | group | text name · list of text CIDRs, as `10.0.0.0/8` |
/// | service level | text name · u8 id · i64 shares · i64 timeout in ms · u8 ordinal of the workload type · i64 requests per second · i64 burst seconds · from feature level 9, if bit 7 of the workload type is set: i64 max timeout in ms |
/// | changes | list of (u8 kind · fields of the kind) |
/// | 1 put role, 2 drop role | attributes; text name |
/// | 3 grant role, 4 revoke role | text role · text member |
/// | 5 grant, 6 revoke | text role · grant |
/// | 7 put identity, 8 drop identity | text identity · text role; text identity |
/// | 9 put group, 10 drop group | group; text name |
/// | 11 put service level, 12 drop service level | service level; text name |
/// | 13 attach, 14 detach | text service level · text role; text role |
/// | 15 put paging key, from feature level 7 | paging key: u128 secret · i64 activation time in µs. The cluster state stores it apart from the catalog |
/// | 16 put access key, 17 drop access key, from feature level 7 | access key; text id |
/// | access key | text id · text role · text secret; or from feature level 9: an empty text · those three · i64 creation · i64 expiry · i64 last use, in ms |
/// | 18 use access key, from feature level 9 | text id · i64 time in ms |
/// | 19 grant keys, 20 revoke keys, from feature level 10 | text role · key grant |
/// | access keys | list of access key, ascending by id. They are stored apart from the catalog, which an admin route returns |
public final class RoleCodec {
    private static final int ITEMS_MAX = 1 << 22;
    private static final int TEXT_BYTES_MAX = 0xFFFF;

    /// A level without that option keeps the bytes that older releases read.
    private static final int HAS_MAX_TIMEOUT = 0x80;

    /// Likewise for a role whose password has no expiry and no overlap.
    private static final int HAS_VALIDITY = 0x80;

    /// Likewise for a role without `ATTRIBUTES` and limited grants.
    private static final int HAS_KEY_LIMITS = 0x40;

    private RoleCodec() {}

    private static boolean hasValidity(Role role) {
        return !role.validity().equals(PasswordValidity.UNLIMITED);
    }

    /// The bytes that a catalog takes in the cluster state.
    public static int size(RoleCatalog catalog) {
        return encode(catalog).length + encodeAccessKeys(catalog).length;
    }

    public static byte[] encode(RoleCatalog catalog) {
        return write(new ClusterOutput(), catalog).toBytes();
    }

    /// @throws ClusterFormatException if the bytes are not a catalog
    public static RoleCatalog decode(ByteBuffer bytes) {
        ClusterInput in = new ClusterInput(bytes);
        RoleCatalog catalog = readCatalog(in);
        in.expectEnd();
        return catalog;
    }

    public static byte[] encodeAccessKeys(RoleCatalog catalog) {
        return new ClusterOutput()
                .list(catalog.accessKeys().values(), RoleCodec::accessKey)
                .toBytes();
    }

    /// Adds the result of [#encodeAccessKeys] to a catalog.
    ///
    /// @throws ClusterFormatException if the bytes are not access keys of its roles
    public static RoleCatalog withAccessKeys(RoleCatalog catalog, ByteBuffer bytes) {
        ClusterInput in = new ClusterInput(bytes);
        List<RoleChange> keys = list(in, "access keys", () -> accessKey(in));
        in.expectEnd();
        try {
            return catalog.apply(keys);
        } catch (IllegalArgumentException e) {
            throw in.wrong("ends an access key whose role " + e.getMessage());
        }
    }

    private static void accessKey(ClusterOutput out, AccessKey key) {
        if (key.hasTimes()) {
            out.text(""); // no id is empty
        }
        out.text(key.id()).text(key.role()).text(key.secret());
        if (key.hasTimes()) {
            out.i64(key.createdMillis()).i64(key.validUntilMillis()).i64(key.lastUsedMillis());
        }
    }

    private static RoleChange accessKey(ClusterInput in) {
        String first = text(in);
        return new RoleChange.PutAccessKey(
                first.isEmpty()
                        ? new AccessKey(text(in), text(in), text(in), time(in), time(in), time(in))
                        : new AccessKey(first, text(in), text(in)));
    }

    private static long time(ClusterInput in) {
        return in.i64("a time");
    }

    static ClusterOutput write(ClusterOutput out, RoleCatalog catalog) {
        return out.i64(catalog.lastId())
                .list(catalog.roles().values(), RoleCodec::role)
                .map(catalog.identities(), ClusterOutput::text, ClusterOutput::text)
                .list(
                        catalog.cidrGroups().entrySet(),
                        (to, each) -> group(to, each.getKey(), each.getValue()))
                .list(catalog.serviceLevels().values(), RoleCodec::serviceLevel)
                .map(catalog.attachments(), ClusterOutput::text, ClusterOutput::text);
    }

    static RoleCatalog readCatalog(ClusterInput in) {
        long lastId = in.i64("a role id");
        Map<String, Role> roles = new TreeMap<>();
        list(in, "roles", () -> role(in)).forEach(role -> roles.put(role.name(), role));
        Map<String, String> identities = map(in, "identities", () -> text(in), () -> text(in));
        Map<String, List<Cidr>> groups = map(in, "CIDR groups", () -> text(in), () -> cidrs(in));
        Map<String, ServiceLevel> levels = new TreeMap<>();
        list(in, "service levels", () -> serviceLevel(in))
                .forEach(level -> levels.put(level.name(), level));
        Map<String, String> attachments = map(in, "attachments", () -> text(in), () -> text(in));
        if (!levels.keySet().containsAll(attachments.values())) {
            throw in.wrong("ends an attachment of an unknown service level");
        }
        return new RoleCatalog(
                lastId, roles, identities, groups, levels, attachments, Map.of(), null);
    }

    static ClusterOutput write(ClusterOutput out, List<RoleChange> changes) {
        return out.list(changes, RoleCodec::change);
    }

    static List<RoleChange> readChanges(ClusterInput in) {
        return list(in, "role changes", () -> change(in));
    }

    private static void change(ClusterOutput out, RoleChange change) {
        switch (change) {
            case RoleChange.PutRole(Role role) -> attributes(out.u8(1), role, Set.of());
            case RoleChange.DropRole(String name) -> out.u8(2).text(name);
            case RoleChange.GrantRole(String role, String member) ->
                    out.u8(3).text(role).text(member);
            case RoleChange.RevokeRole(String role, String member) ->
                    out.u8(4).text(role).text(member);
            case RoleChange.Grant(String role, Resource resource, var permissions) ->
                    grant(out.u8(5).text(role), resource, permissions);
            case RoleChange.Revoke(String role, Resource resource, var permissions) ->
                    grant(out.u8(6).text(role), resource, permissions);
            case RoleChange.PutIdentity(String identity, String role) ->
                    out.u8(7).text(identity).text(role);
            case RoleChange.DropIdentity(String identity) -> out.u8(8).text(identity);
            case RoleChange.PutCidrGroup(String name, var cidrs) -> group(out.u8(9), name, cidrs);
            case RoleChange.DropCidrGroup(String name) -> out.u8(10).text(name);
            case RoleChange.PutServiceLevel(var level) -> serviceLevel(out.u8(11), level);
            case RoleChange.DropServiceLevel(String name) -> out.u8(12).text(name);
            case RoleChange.AttachServiceLevel(String level, String role) ->
                    out.u8(13).text(level).text(role);
            case RoleChange.DetachServiceLevel(String role) -> out.u8(14).text(role);
            case RoleChange.PutPagingKey(PagingKey key) -> write(out.u8(15), key);
            case RoleChange.PutAccessKey(AccessKey key) -> accessKey(out.u8(16), key);
            case RoleChange.DropAccessKey(String id) -> out.u8(17).text(id);
            case RoleChange.UseAccessKey(String id, long millis) -> out.u8(18).text(id).i64(millis);
            case RoleChange.GrantKeys(String role, KeyGrant grant) ->
                    keyGrant(out.u8(19).text(role), grant);
            case RoleChange.RevokeKeys(String role, KeyGrant grant) ->
                    keyGrant(out.u8(20).text(role), grant);
        }
    }

    static void write(ClusterOutput out, PagingKey key) {
        out.i64(key.high()).i64(key.low()).i64(key.activeFromMicros());
    }

    static RoleChange readPagingKey(ClusterInput in) {
        return new RoleChange.PutPagingKey(
                new PagingKey(in.i64("a key"), in.i64("a key"), in.i64("an activation time")));
    }

    private static RoleChange change(ClusterInput in) {
        int kind = in.u8("the kind of a role change");
        return switch (kind) {
            case 1 -> new RoleChange.PutRole(attributes(in));
            case 2 -> new RoleChange.DropRole(text(in));
            case 3 -> new RoleChange.GrantRole(text(in), text(in));
            case 4 -> new RoleChange.RevokeRole(text(in), text(in));
            case 5 -> new RoleChange.Grant(text(in), resource(in), permissions(in));
            case 6 -> new RoleChange.Revoke(text(in), resource(in), permissions(in));
            case 7 -> new RoleChange.PutIdentity(text(in), text(in));
            case 8 -> new RoleChange.DropIdentity(text(in));
            case 9 -> new RoleChange.PutCidrGroup(text(in), cidrs(in));
            case 10 -> new RoleChange.DropCidrGroup(text(in));
            case 11 -> new RoleChange.PutServiceLevel(serviceLevel(in));
            case 12 -> new RoleChange.DropServiceLevel(text(in));
            case 13 -> new RoleChange.AttachServiceLevel(text(in), text(in));
            case 14 -> new RoleChange.DetachServiceLevel(text(in));
            case 15 -> readPagingKey(in);
            case 16 -> accessKey(in);
            case 17 -> new RoleChange.DropAccessKey(text(in));
            case 18 -> new RoleChange.UseAccessKey(text(in), time(in));
            case 19 -> new RoleChange.GrantKeys(text(in), keyGrant(in));
            case 20 -> new RoleChange.RevokeKeys(text(in), keyGrant(in));
            default -> throw in.wrong("ends role change %s, known are 1 to 20".formatted(kind));
        };
    }

    private static void role(ClusterOutput out, Role role) {
        attributes(out, role, role.keyGrants());
        out.i64(role.id())
                .list(role.memberOf(), ClusterOutput::text)
                .list(
                        role.grants().entrySet(),
                        (to, each) -> grant(to, each.getKey(), each.getValue()));
    }

    private static Role role(ClusterInput in) {
        Role role = attributes(in);
        return new Role(
                role.name(),
                in.i64("a role id"),
                role.passwordHash(),
                role.validity(),
                role.canLogin(),
                role.superuser(),
                role.datacenters(),
                role.cidrGroups(),
                Set.copyOf(texts(in)),
                map(in, "grants", () -> resource(in), () -> permissions(in)),
                role.keyGrants(),
                role.attributes());
    }

    private static void attributes(ClusterOutput out, Role role, Set<KeyGrant> keyGrants) {
        boolean hasKeyLimits = !role.attributes().isEmpty() || !keyGrants.isEmpty();
        String hash = role.passwordHash();
        out.text(role.name())
                .text(hash == null ? "" : hash)
                .u8(
                        (role.canLogin() ? 1 : 0)
                                | (hasValidity(role) ? HAS_VALIDITY : 0)
                                | (hasKeyLimits ? HAS_KEY_LIMITS : 0))
                .bool(role.superuser())
                .list(role.datacenters(), ClusterOutput::text)
                .list(role.cidrGroups(), ClusterOutput::text);
        if (hasValidity(role)) {
            out.i64(role.validity().validUntilMillis())
                    .list(
                            role.validity().replaced(),
                            (to, each) -> to.text(each.hash()).i64(each.untilMillis()));
        }
        if (hasKeyLimits) {
            out.map(role.attributes(), ClusterOutput::text, ClusterOutput::text)
                    .list(keyGrants, RoleCodec::keyGrant);
        }
    }

    private static Role attributes(ClusterInput in) {
        String name = text(in);
        String hash = text(in);
        int login = in.u8("LOGIN");
        if ((login & ~(HAS_VALIDITY | HAS_KEY_LIMITS)) > 1) {
            throw in.wrong("ends unknown flags of a role, " + login);
        }
        Role role =
                Role.named(name)
                        .withPasswordHash(hash.isEmpty() ? null : hash)
                        .withLogin((login & 1) != 0)
                        .withSuperuser(in.flag("SUPERUSER"))
                        .withDatacenters(Set.copyOf(texts(in)))
                        .withCidrGroups(Set.copyOf(texts(in)))
                        .withValidity(
                                (login & HAS_VALIDITY) == 0
                                        ? PasswordValidity.UNLIMITED
                                        : validity(in));
        return (login & HAS_KEY_LIMITS) == 0
                ? role
                : role.withAttributes(map(in, "attributes", () -> text(in), () -> text(in)))
                        .withKeyGrants(Set.copyOf(list(in, "limited grants", () -> keyGrant(in))));
    }

    private static void keyGrant(ClusterOutput out, KeyGrant grant) {
        out.text(grant.table().keyspace())
                .text(grant.table().name())
                .u8(grant.permission().ordinal())
                .bool(grant.keys().isPrefix())
                .text(grant.keys().template());
    }

    private static KeyGrant keyGrant(ClusterInput in) {
        Resource table = Resource.table(text(in), text(in));
        int ordinal = in.u8("a permission");
        Permission permission =
                KeyGrant.PERMISSIONS.stream()
                        .filter(each -> each.ordinal() == ordinal)
                        .findAny()
                        .orElseThrow(() ->
                                in.wrong("ends a permission that cannot be limited, " + ordinal));
        boolean isPrefix = in.flag("the kind of a key pattern");
        String template = text(in);
        try {
            return new KeyGrant(table, permission, KeyPattern.of(template, isPrefix));
        } catch (IllegalArgumentException e) {
            throw in.wrong("ends a key pattern: " + e.getMessage());
        }
    }

    private static PasswordValidity validity(ClusterInput in) {
        return new PasswordValidity(
                time(in),
                list(
                        in,
                        "replaced passwords",
                        () -> new PasswordValidity.Replaced(text(in), time(in))));
    }

    private static void grant(
            ClusterOutput out, Resource resource, Collection<Permission> permissions) {
        out.u8(resource.kind().ordinal())
                .text(resource.keyspace())
                .text(resource.name())
                .list(resource.argumentTypes(), ClusterOutput::text)
                .i64(Permission.mask(permissions));
    }

    private static Resource resource(ClusterInput in) {
        int kind = in.u8("the kind of a resource");
        Resource.Kind[] kinds = Resource.Kind.values();
        if (kind >= kinds.length) {
            throw in.wrong("ends an unknown kind of resource, " + kind);
        }
        return Resource.of(kinds[kind], text(in), text(in), texts(in));
    }

    private static Set<Permission> permissions(ClusterInput in) {
        long mask = in.i64("permissions");
        Set<Permission> permissions = Permission.fromMask(mask);
        if (Permission.mask(permissions) != mask) {
            throw in.wrong("ends unknown permissions, 0x" + Long.toHexString(mask));
        }
        return Collections.unmodifiableSet(permissions);
    }

    private static void group(ClusterOutput out, String name, List<Cidr> cidrs) {
        out.text(name).list(cidrs, (to, cidr) -> to.text(cidr.toString()));
    }

    private static List<Cidr> cidrs(ClusterInput in) {
        List<String> texts = texts(in);
        try {
            return texts.stream().map(Cidr::parse).toList();
        } catch (IllegalArgumentException e) {
            throw in.wrong("ends a CIDR group: " + e.getMessage());
        }
    }

    private static void serviceLevel(ClusterOutput out, ServiceLevel level) {
        boolean hasMax = level.maxTimeoutMillis() > 0;
        out.text(level.name())
                .u8(level.id())
                .i64(level.shares())
                .i64(level.timeoutMillis())
                .u8(level.workloadType().ordinal() | (hasMax ? HAS_MAX_TIMEOUT : 0))
                .i64(level.requestsPerSecond())
                .i64(level.burstSeconds());
        if (hasMax) {
            out.i64(level.maxTimeoutMillis());
        }
    }

    private static ServiceLevel serviceLevel(ClusterInput in) {
        try {
            String name = text(in);
            int id = in.u8("an id");
            int shares = option(in, "shares");
            int timeout = option(in, "a timeout");
            int type = in.u8("a workload type");
            return new ServiceLevel(
                    name,
                    id,
                    shares,
                    timeout,
                    workloadType(in, type & ~HAS_MAX_TIMEOUT),
                    option(in, "a quota"),
                    option(in, "a burst"),
                    (type & HAS_MAX_TIMEOUT) == 0 ? 0 : option(in, "a max timeout"));
        } catch (IllegalArgumentException e) {
            throw in.wrong("ends a service level: " + e.getMessage());
        }
    }

    private static int option(ClusterInput in, String what) {
        long value = in.i64(what);
        if (value < 0 || value > Integer.MAX_VALUE) {
            throw in.wrong("ends %s of %s".formatted(what, value));
        }
        return (int) value;
    }

    private static ServiceLevel.WorkloadType workloadType(ClusterInput in, int type) {
        ServiceLevel.WorkloadType[] types = ServiceLevel.WorkloadType.values();
        if (type >= types.length) {
            throw in.wrong("ends an unknown workload type, " + type);
        }
        return types[type];
    }

    private static String text(ClusterInput in) {
        return in.text("a name", TEXT_BYTES_MAX);
    }

    private static List<String> texts(ClusterInput in) {
        return list(in, "names", () -> text(in));
    }

    private static <T> List<T> list(ClusterInput in, String what, Supplier<T> item) {
        return in.list(what, ITEMS_MAX, Short.BYTES, item);
    }

    private static <K extends Comparable<K>, V> Map<K, V> map(
            ClusterInput in, String what, Supplier<K> key, Supplier<V> value) {
        return new TreeMap<>(in.map(what, ITEMS_MAX, Short.BYTES, key, value));
    }
}
