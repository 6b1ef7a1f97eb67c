package io.helenus.engine.cluster.auth;

import io.helenus.engine.schema.DiffableMap;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Builds the next [RoleCatalog] from changes. Deterministic; for one thread.
final class CatalogEdit {
    private DiffableMap<String, Role> roles;
    private DiffableMap<String, String> identities;
    private DiffableMap<String, List<Cidr>> cidrGroups;
    private DiffableMap<String, ServiceLevel> serviceLevels;
    private DiffableMap<String, String> attachments;
    private DiffableMap<String, AccessKey> keys;
    private RoleReferences references;
    private long lastId;
    private @Nullable PagingKey pagingKey;

    CatalogEdit(RoleCatalog before) {
        roles = before.roles;
        identities = before.identities;
        cidrGroups = before.cidrGroups;
        serviceLevels = before.serviceLevels;
        attachments = before.attachments;
        keys = before.accessKeys;
        references = before.references();
        lastId = before.lastId();
        pagingKey = before.pagingKey();
    }

    RoleCatalog toCatalog() {
        return new RoleCatalog(
                lastId,
                roles,
                identities,
                cidrGroups,
                serviceLevels,
                attachments,
                keys,
                references,
                pagingKey);
    }

    void apply(RoleChange change) {
        switch (change) {
            case RoleChange.PutRole(Role role) -> put(role);
            case RoleChange.DropRole(String name) -> drop(name);
            case RoleChange.GrantRole(String role, String member) -> {
                Set<String> memberOf = new TreeSet<>(require(member).memberOf());
                memberOf.add(require(role).name());
                setRole(member, require(member).withMemberOf(memberOf));
            }
            case RoleChange.RevokeRole(String role, String member) ->
                    setRole(member, withoutMembership(require(member), role));
            case RoleChange.Grant(String role, Resource resource, var permissions) ->
                    changeGrant(role, resource, Permission.mask(permissions), 0);
            case RoleChange.Revoke(String role, Resource resource, var permissions) ->
                    changeGrant(role, resource, 0, Permission.mask(permissions));
            case RoleChange.GrantKeys(String role, KeyGrant grant) ->
                    changeKeyGrants(role, grants -> grants.add(grant));
            case RoleChange.RevokeKeys(String role, KeyGrant grant) ->
                    changeKeyGrants(role, grants -> grants.remove(grant));
            case RoleChange.PutIdentity(String identity, String role) ->
                    setIdentity(identity, require(role).name());
            case RoleChange.DropIdentity(String identity) -> setIdentity(identity, null);
            case RoleChange.PutAccessKey(AccessKey key) -> {
                Role _ = require(key.role());
                setKey(key.id(), key);
            }
            case RoleChange.UseAccessKey(String id, long millis) -> {
                AccessKey key = keys.get(id);
                if (key != null) {
                    setKey(id, key.withLastUse(Math.max(millis, key.lastUsedMillis())));
                }
            }
            case RoleChange.DropAccessKey(String id) -> setKey(id, null);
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
        setRole(
                role.name(),
                role.withId(kept.id())
                        .withMemberOf(kept.memberOf())
                        .withGrants(kept.grants())
                        .withKeyGrants(kept.keyGrants()));
    }

    private void drop(String name) {
        setRole(require(name).name(), null);
        for (String member : references.members().keysOf(name)) {
            setRole(member, withoutMembership(require(member), name));
        }
        references.identities().keysOf(name).forEach(identity -> setIdentity(identity, null));
        references.accessKeys().keysOf(name).forEach(id -> setKey(id, null));
        attachments = attachments.minus(name);
        revokeAllOn(Resource.role(name));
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
        Role changed =
                role.withGrant(resource, Collections.unmodifiableSet(Permission.fromMask(mask)));
        references = references.withGrantOn(resource, changed);
        roles = roles.plus(name, changed);
    }

    private void changeKeyGrants(String name, Consumer<Set<KeyGrant>> change) {
        Role role = require(name);
        Set<KeyGrant> grants = new TreeSet<>(role.keyGrants());
        change.accept(grants);
        setRole(name, role.withKeyGrants(grants));
    }

    void revokeAllOn(Resource resource) {
        for (String grantee : references.grantees().keysOf(resource)) {
            Role role = require(grantee);
            changeGrant(grantee, resource, 0, Permission.mask(role.grantedOn(resource)));
            if (!role.keyGrants().isEmpty()) {
                changeKeyGrants(
                        grantee, grants -> grants.removeIf(it -> it.table().equals(resource)));
            }
        }
    }

    private void setRole(String name, @Nullable Role role) {
        references = references.withRole(name, roles.get(name), role);
        roles = role == null ? roles.minus(name) : roles.plus(name, role);
    }

    private void setIdentity(String identity, @Nullable String role) {
        references = references.withIdentity(identity, identities.get(identity), role);
        identities = role == null ? identities.minus(identity) : identities.plus(identity, role);
    }

    private void setKey(String id, @Nullable AccessKey key) {
        references = references.withAccessKey(id, keys.get(id), key);
        keys = key == null ? keys.minus(id) : keys.plus(id, key);
    }

    private Role require(String name) {
        Role role = roles.get(name);
        if (role == null) {
            throw new IllegalArgumentException(name + " doesn't exist");
        }
        return role;
    }
}
