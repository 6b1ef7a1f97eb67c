package io.helenus.engine.cluster.auth;

import io.helenus.engine.schema.DiffableMap;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Builds the next [RoleCatalog] from changes. Deterministic; for one thread.
final class CatalogEdit {
    private DiffableMap<String, Role> roles;
    private DiffableMap<String, String> identities;
    private DiffableMap<String, List<Cidr>> cidrGroups;
    private DiffableMap<String, ServiceLevel> serviceLevels;
    private DiffableMap<String, String> attachments;
    private DiffableMap<String, AccessKey> keys;
    private long lastId;
    private @Nullable PagingKey pagingKey;

    CatalogEdit(RoleCatalog before) {
        roles = before.roles;
        identities = before.identities;
        cidrGroups = before.cidrGroups;
        serviceLevels = before.serviceLevels;
        attachments = before.attachments;
        keys = before.accessKeys;
        lastId = before.lastId();
        pagingKey = before.pagingKey();
    }

    RoleCatalog toCatalog() {
        return new RoleCatalog(
                lastId, roles, identities, cidrGroups, serviceLevels, attachments, keys, pagingKey);
    }

    void apply(RoleChange change) {
        switch (change) {
            case RoleChange.PutRole(Role role) -> put(role);
            case RoleChange.DropRole(String name) -> drop(name);
            case RoleChange.GrantRole(String role, String member) -> {
                Set<String> memberOf = new TreeSet<>(require(member).memberOf());
                memberOf.add(require(role).name());
                roles = roles.plus(member, require(member).withMemberOf(memberOf));
            }
            case RoleChange.RevokeRole(String role, String member) ->
                    roles = roles.plus(member, withoutMembership(require(member), role));
            case RoleChange.Grant(String role, Resource resource, var permissions) ->
                    changeGrant(role, resource, Permission.mask(permissions), 0);
            case RoleChange.Revoke(String role, Resource resource, var permissions) ->
                    changeGrant(role, resource, 0, Permission.mask(permissions));
            case RoleChange.GrantKeys(String role, KeyGrant grant) ->
                    changeKeyGrants(role, grants -> grants.add(grant));
            case RoleChange.RevokeKeys(String role, KeyGrant grant) ->
                    changeKeyGrants(role, grants -> grants.remove(grant));
            case RoleChange.PutIdentity(String identity, String role) ->
                    identities = identities.plus(identity, require(role).name());
            case RoleChange.DropIdentity(String identity) ->
                    identities = identities.minus(identity);
            case RoleChange.PutAccessKey(AccessKey key) -> {
                Role _ = require(key.role());
                keys = keys.plus(key.id(), key);
            }
            case RoleChange.UseAccessKey(String id, long millis) -> {
                AccessKey key = keys.get(id);
                if (key != null) {
                    keys = keys.plus(id, key.withLastUse(Math.max(millis, key.lastUsedMillis())));
                }
            }
            case RoleChange.DropAccessKey(String id) -> keys = keys.minus(id);
            case RoleChange.PutCidrGroup(String name, var cidrs) ->
                    cidrGroups = cidrGroups.plus(name, cidrs);
            case RoleChange.DropCidrGroup(String name) -> cidrGroups = cidrGroups.minus(name);
            case RoleChange.PutServiceLevel(var level) ->
                    serviceLevels = serviceLevels.plus(level.name(), level);
            case RoleChange.DropServiceLevel(String name) -> {
                serviceLevels = serviceLevels.minus(name);
                attachments = attachments.minusValues(name::equals);
            }
            case RoleChange.AttachServiceLevel(String level, String role) -> {
                if (serviceLevels.get(level) == null) {
                    throw new IllegalArgumentException("Service level " + level + " doesn't exist");
                }
                attachments = attachments.plus(require(role).name(), level);
            }
            case RoleChange.DetachServiceLevel(String role) ->
                    attachments = attachments.minus(role);
            case RoleChange.PutPagingKey(PagingKey key) -> {
                assert pagingKey == null : "Replacing the key would invalidate paging states";
                pagingKey = key;
            }
        }
    }

    private void put(Role role) {
        Role existing = roles.get(role.name());
        Role kept = existing == null ? Role.named(role.name()).withId(++lastId) : existing;
        roles =
                roles.plus(
                        role.name(),
                        role.withId(kept.id())
                                .withMemberOf(kept.memberOf())
                                .withGrants(kept.grants())
                                .withKeyGrants(kept.keyGrants()));
    }

    private void drop(String name) {
        roles = roles.minus(require(name).name());
        for (Role role : roles.asMap().values()) {
            if (role.memberOf().contains(name)) {
                roles = roles.plus(role.name(), withoutMembership(role, name));
            }
        }
        identities = identities.minusValues(name::equals);
        keys = keys.minusValues(key -> key.role().equals(name));
        attachments = attachments.minus(name);
        revokeAllOn(Set.of(Resource.role(name)));
    }

    private static Role withoutMembership(Role member, String role) {
        if (!member.memberOf().contains(role)) {
            return member;
        }
        Set<String> memberOf = new TreeSet<>(member.memberOf());
        memberOf.remove(role);
        return member.withMemberOf(memberOf);
    }

    private void changeGrant(String name, Resource resource, int added, int removed) {
        Role role = require(name);
        int mask = (Permission.mask(role.grantedOn(resource)) | added) & ~removed;
        Map<Resource, Set<Permission>> grants = new TreeMap<>(role.grants());
        if (mask == 0) {
            grants.remove(resource);
        } else {
            grants.put(resource, Collections.unmodifiableSet(Permission.fromMask(mask)));
        }
        roles = roles.plus(name, role.withGrants(grants));
    }

    private void changeKeyGrants(String name, Consumer<Set<KeyGrant>> change) {
        Role role = require(name);
        Set<KeyGrant> grants = new TreeSet<>(role.keyGrants());
        change.accept(grants);
        roles = roles.plus(name, role.withKeyGrants(grants));
    }

    void revokeAllOn(Set<Resource> resources) {
        Predicate<KeyGrant> isRevoked = grant -> resources.contains(grant.table());
        for (Role role : roles.asMap().values()) {
            for (Resource resource : role.grants().keySet()) {
                if (resources.contains(resource)) {
                    changeGrant(
                            role.name(), resource, 0, Permission.mask(role.grantedOn(resource)));
                }
            }
            if (!role.keyGrants().isEmpty() && role.keyGrants().stream().anyMatch(isRevoked)) {
                changeKeyGrants(role.name(), grants -> grants.removeIf(isRevoked));
            }
        }
    }

    private Role require(String name) {
        Role role = roles.get(name);
        if (role == null) {
            throw new IllegalArgumentException(name + " doesn't exist");
        }
        return role;
    }
}
