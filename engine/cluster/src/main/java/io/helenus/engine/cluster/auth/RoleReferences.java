package io.helenus.engine.cluster.auth;

import io.helenus.engine.schema.ReverseIndex;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// The reverse indexes of a [RoleCatalog], so that dropping a role or a table visits only the entries that refer to it.
/// Immutable, and derived from the catalog: it is never stored.
///
/// @param grantees the roles that have a grant on a resource, including key-limited grants
/// @param members the direct members of a role
/// @param identities the certificate identities of a role
/// @param accessKeys the ids of a role's access keys
record RoleReferences(
        ReverseIndex<Role, Resource> grantees,
        ReverseIndex<Role, String> members,
        ReverseIndex<String, String> identities,
        ReverseIndex<AccessKey, String> accessKeys) {
    static RoleReferences of(
            Map<String, Role> roles,
            Map<String, String> identities,
            Map<String, AccessKey> accessKeys) {
        return new RoleReferences(
                ReverseIndex.of(roles, RoleReferences::resourcesOf),
                ReverseIndex.of(roles, Role::memberOf),
                ReverseIndex.of(identities, (String role) -> Set.of(role)),
                ReverseIndex.of(accessKeys, (AccessKey key) -> Set.of(key.role())));
    }

    private static Set<Resource> resourcesOf(Role role) {
        if (role.keyGrants().isEmpty()) {
            return role.grants().keySet();
        }
        Set<Resource> resources = new TreeSet<>(role.grants().keySet());
        role.keyGrants().forEach(grant -> resources.add(grant.table()));
        return resources;
    }

    RoleReferences withRole(String name, @Nullable Role before, @Nullable Role after) {
        return new RoleReferences(
                grantees.replace(name, before, after),
                members.replace(name, before, after),
                identities,
                accessKeys);
    }

    /// As [#withRole] if only the role's grant on one resource has changed, without comparing its other grants.
    RoleReferences withGrantOn(Resource resource, Role role) {
        boolean hasGrant =
                role.grants().containsKey(resource) || !role.keyGrantsOn(resource).isEmpty();
        return new RoleReferences(
                hasGrant
                        ? grantees.plus(role.name(), resource)
                        : grantees.minus(role.name(), resource),
                members,
                identities,
                accessKeys);
    }

    RoleReferences withIdentity(String identity, @Nullable String before, @Nullable String after) {
        return new RoleReferences(
                grantees, members, identities.replace(identity, before, after), accessKeys);
    }

    RoleReferences withAccessKey(String id, @Nullable AccessKey before, @Nullable AccessKey after) {
        return new RoleReferences(
                grantees, members, identities, accessKeys.replace(id, before, after));
    }
}
