package io.helenus.engine.cluster.auth;

import io.helenus.engine.schema.DiffableMap;
import io.helenus.engine.schema.Schema;
import io.helenus.engine.schema.SchemaChange;
import java.net.InetAddress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// All roles, certificate identities, access keys, CIDR groups and service levels of a cluster at one epoch. Immutable. A metadata change that does
/// not affect it keeps the same instance, so callers may cache by identity.
public final class RoleCatalog {
    public static final RoleCatalog EMPTY =
            new RoleCatalog(0, Map.of(), Map.of(), Map.of(), Map.of(), Map.of(), Map.of(), null);

    /// The limit for the name of a role, an identity, a CIDR group or an MBean, in UTF-8.
    public static final int NAME_BYTES_MAX = 2048;

    private final long lastId;
    final DiffableMap<String, Role> roles;
    final DiffableMap<String, String> identities;
    final DiffableMap<String, List<Cidr>> cidrGroups;
    final DiffableMap<String, ServiceLevel> serviceLevels;
    final DiffableMap<String, String> attachments;
    final DiffableMap<String, AccessKey> accessKeys;
    private volatile @Nullable RoleReferences references; // see references()
    private final @Nullable PagingKey pagingKey;
    private final Map<String, RoleAccess> accessByRole = new ConcurrentHashMap<>();

    public RoleCatalog(
            long lastId,
            Map<String, Role> roles,
            Map<String, String> identities,
            Map<String, List<Cidr>> cidrGroups,
            Map<String, ServiceLevel> serviceLevels,
            Map<String, String> attachments,
            Map<String, AccessKey> accessKeys,
            @Nullable PagingKey pagingKey) {
        this(
                lastId,
                DiffableMap.of(roles),
                DiffableMap.of(identities),
                DiffableMap.of(cidrGroups),
                DiffableMap.of(serviceLevels),
                DiffableMap.of(attachments),
                DiffableMap.of(accessKeys),
                null,
                pagingKey);
    }

    RoleCatalog(
            long lastId,
            DiffableMap<String, Role> roles,
            DiffableMap<String, String> identities,
            DiffableMap<String, List<Cidr>> cidrGroups,
            DiffableMap<String, ServiceLevel> serviceLevels,
            DiffableMap<String, String> attachments,
            DiffableMap<String, AccessKey> accessKeys,
            @Nullable RoleReferences references,
            @Nullable PagingKey pagingKey) {
        this.lastId = lastId;
        this.roles = roles;
        this.identities = identities;
        this.cidrGroups = cidrGroups;
        this.serviceLevels = serviceLevels;
        this.attachments = attachments;
        this.accessKeys = accessKeys;
        this.references = references;
        this.pagingKey = pagingKey;
    }

    /// The entries that another catalog lacks or has with other values. They may refer to roles that are not among them. If both
    /// catalogs are derived from one, the time grows with the changes since then.
    public RoleCatalog notIn(RoleCatalog other) {
        return new RoleCatalog(
                lastId,
                roles.notIn(other.roles).asMap(),
                identities.notIn(other.identities).asMap(),
                cidrGroups.notIn(other.cidrGroups).asMap(),
                serviceLevels.notIn(other.serviceLevels).asMap(),
                attachments.notIn(other.attachments).asMap(),
                accessKeys.notIn(other.accessKeys).asMap(),
                pagingKey);
    }

    /// An edit passes them on to the next catalog. A decoded catalog builds them on first use.
    RoleReferences references() {
        RoleReferences known = references;
        if (known == null) {
            known = RoleReferences.of(roles(), identities(), accessKeys());
            references = known;
        }
        return known;
    }

    /// The id of the role that was created last; 0 if there has never been one.
    public long lastId() {
        return lastId;
    }

    /// The number of roles that have ever been dropped.
    public long droppedCount() {
        return lastId - roles().size();
    }

    /// Null below feature level 7, and until the first role is created.
    public @Nullable PagingKey pagingKey() {
        return pagingKey;
    }

    /// Whether there is no role.
    public boolean isEmpty() {
        return roles().isEmpty();
    }

    public SortedMap<String, Role> roles() {
        return roles.asMap();
    }

    public @Nullable Role role(String name) {
        return roles.get(name);
    }

    /// Role names by certificate identity.
    public SortedMap<String, String> identities() {
        return identities.asMap();
    }

    public @Nullable String roleOfIdentity(String identity) {
        return identities.get(identity);
    }

    /// By id.
    public SortedMap<String, AccessKey> accessKeys() {
        return accessKeys.asMap();
    }

    /// The roles that have a grant on exactly this resource, by name.
    public List<Role> granteesOf(Resource resource) {
        return references().grantees().keysOf(resource).stream()
                .map(name -> Objects.requireNonNull(roles.get(name)))
                .toList();
    }

    public List<AccessKey> accessKeysOf(String role) {
        return references().accessKeys().keysOf(role).stream()
                .map(id -> Objects.requireNonNull(accessKeys.get(id)))
                .toList();
    }

    public SortedMap<String, List<Cidr>> cidrGroups() {
        return cidrGroups.asMap();
    }

    /// By name, without the default level.
    public SortedMap<String, ServiceLevel> serviceLevels() {
        return serviceLevels.asMap();
    }

    /// The names of service levels, by the role that they are attached to.
    public SortedMap<String, String> attachments() {
        return attachments.asMap();
    }

    /// The effective permissions of a role. A role that does not exist has none.
    public RoleAccess access(String name) {
        RoleAccess known = accessByRole.get(name);
        if (known != null) {
            return known;
        }
        Role role = roles.get(name);
        if (role == null) {
            return RoleAccess.NONE;
        }
        RoleAccess access = accessOf(role, withInherited(name), Claims.NONE);
        accessByRole.put(name, access);
        return access;
    }

    /// @param inherited the role and all roles whose permissions it has
    RoleAccess accessOf(Role role, SortedMap<String, Role> inherited, Claims claims) {
        List<ServiceLevel> levels =
                inherited.keySet().stream()
                        .map(each -> attachments.get(each))
                        .filter(Objects::nonNull)
                        .map(each -> serviceLevels.get(each))
                        .toList();
        return new RoleAccess(role, inherited.values(), claims, EffectiveServiceLevel.of(levels));
    }

    /// A role and all roles that it is a member of, directly or not; empty if it does not exist.
    public SortedMap<String, Role> withInherited(String name) {
        return withInherited(name, roles());
    }

    static SortedMap<String, Role> withInherited(String name, Map<String, Role> roles) {
        SortedMap<String, Role> found = new TreeMap<>();
        Deque<String> pending = new ArrayDeque<>(List.of(name));
        while (!pending.isEmpty()) {
            Role role = roles.get(pending.remove());
            if (role != null && found.put(role.name(), role) == null) {
                pending.addAll(role.memberOf());
            }
        }
        return found;
    }

    /// The groups that have the most specific CIDR containing an address.
    public SortedSet<String> cidrGroupsOf(InetAddress address) {
        SortedSet<String> groups = new TreeSet<>();
        int longest = -1;
        for (Map.Entry<String, List<Cidr>> group : cidrGroups().entrySet()) {
            for (Cidr cidr : group.getValue()) {
                if (cidr.prefixLength() >= longest && cidr.contains(address)) {
                    if (cidr.prefixLength() > longest) {
                        groups.clear();
                        longest = cidr.prefixLength();
                    }
                    groups.add(group.getKey());
                }
            }
        }
        return groups;
    }

    /// @throws IllegalArgumentException if a change names a role that does not exist
    public RoleCatalog apply(Collection<? extends RoleChange> changes) {
        CatalogEdit edit = new CatalogEdit(this);
        changes.forEach(edit::apply);
        return edit.toCatalog();
    }

    /// Removes the grants on keyspaces, tables and functions that a schema change has dropped, so that a new object of
    /// the same name does not inherit them. Returns this instance if there are none.
    public RoleCatalog withoutDropped(Schema before, Schema after) {
        List<Resource> dropped =
                SchemaChange.between(before, after).stream()
                        .flatMap(change -> Resource.droppedBy(change).stream())
                        .filter(resource -> !resource.existsIn(after))
                        .filter(resource -> !references().grantees().keysOf(resource).isEmpty())
                        .toList();
        if (dropped.isEmpty()) {
            return this;
        }
        CatalogEdit edit = new CatalogEdit(this);
        dropped.forEach(edit::revokeAllOn);
        return edit.toCatalog();
    }

    /// Moves the grants on a renamed table to its new name. Returns this instance if there are none.
    public RoleCatalog withGrantsMoved(Resource from, Resource to) {
        List<RoleChange> changes = new ArrayList<>();
        for (Role role : granteesOf(from)) {
            Set<Permission> granted = role.grantedOn(from);
            if (!granted.isEmpty()) {
                changes.add(new RoleChange.Revoke(role.name(), from, granted));
                changes.add(new RoleChange.Grant(role.name(), to, granted));
            }
            for (KeyGrant grant : role.keyGrantsOn(from)) {
                changes.add(new RoleChange.RevokeKeys(role.name(), grant));
                changes.add(
                        new RoleChange.GrantKeys(
                                role.name(), new KeyGrant(to, grant.permission(), grant.keys())));
            }
        }
        return changes.isEmpty() ? this : apply(changes);
    }
}
