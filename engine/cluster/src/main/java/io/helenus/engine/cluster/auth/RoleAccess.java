package io.helenus.engine.cluster.auth;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The effective permissions of one role in one catalog: its own and those of all roles that it is a member of.
public final class RoleAccess {
    /// The access of a role that does not exist.
    static final RoleAccess NONE =
            new RoleAccess(Role.named(""), List.of(), Claims.NONE, EffectiveServiceLevel.DEFAULT);

    private final boolean canLogin;
    private final boolean superuser;
    private final EffectiveServiceLevel serviceLevel;
    private final Map<Resource, Integer> masks = new HashMap<>();

    private final Map<Resource, KeyLimit> readLimits = new HashMap<>();
    private final Map<Resource, KeyLimit> writeLimits = new HashMap<>();
    private final boolean hasKeyLimits;
    private final boolean usesClaims;

    private record Found(Resource table, KeyLimit limit) {}

    /// The last read limit that was found. A prepared statement passes the same resource each time, and comparing its
    /// names would be a large part of the check. A race costs at most another search.
    private @Nullable Found lastRead;

    /// @param roles the role, and all roles whose permissions and attributes it has
    RoleAccess(
            Role own, Collection<Role> roles, Claims claims, EffectiveServiceLevel serviceLevel) {
        this.serviceLevel = serviceLevel;
        canLogin = own.canLogin();
        superuser = roles.stream().anyMatch(Role::superuser);
        for (Role role : superuser ? List.<Role>of() : roles) { // a superuser needs no grants
            role.grants()
                    .forEach((resource, permissions) ->
                            masks.merge(resource, Permission.mask(permissions), (a, b) -> a | b));
        }
        AttributeScopes attributes = new AttributeScopes(roles);
        List<KeyGrant> limited = new ArrayList<>();
        for (Role holder : roles) {
            for (KeyGrant grant : holder.keyGrants()) {
                if (!has(grant.permission(), grant.table())) {
                    limited.add(grant);
                    KeyPattern keys = grant.keys();
                    limitOf(own, grant)
                            .add(
                                    keys,
                                    keys.values(
                                            own.name(),
                                            name -> attributes.values(name, holder),
                                            claims));
                }
            }
        }
        hasKeyLimits = !limited.isEmpty();
        usesClaims = limited.stream().anyMatch(grant -> grant.keys().usesClaim());
    }

    private KeyLimit limitOf(Role own, KeyGrant grant) {
        return (grant.permission() == Permission.SELECT ? readLimits : writeLimits)
                .computeIfAbsent(
                        grant.table(),
                        table -> new KeyLimit(own.name(), grant.permission(), table));
    }

    /// Null if the role has the permission for all of the table, or for none of its keys.
    @Nullable KeyLimit keyLimit(Permission permission, Resource table) {
        if (!hasKeyLimits) {
            return null;
        }
        return switch (permission) {
            case SELECT -> readLimit(table);
            case MODIFY -> writeLimits.get(table);
            default -> null;
        };
    }

    @SuppressWarnings("ReferenceEquality")
    private @Nullable KeyLimit readLimit(Resource table) {
        Found last = lastRead;
        if (last != null && last.table == table) {
            return last.limit;
        }
        KeyLimit limit = readLimits.get(table);
        if (limit != null) {
            lastRead = new Found(table, limit);
        }
        return limit;
    }

    /// Whether its key limits depend on the client's token.
    boolean usesClaims() {
        return usesClaims;
    }

    /// LOGIN is not inherited.
    public boolean canLogin() {
        return canLogin;
    }

    public EffectiveServiceLevel serviceLevel() {
        return serviceLevel;
    }

    /// SUPERUSER is inherited.
    public boolean isSuperuser() {
        return superuser;
    }

    /// Whether the role is a superuser or has the permission on the resource or on one of its ancestors. A grant that is
    /// limited to partition keys does not count.
    public boolean has(Permission permission, Resource resource) {
        if (superuser) {
            return true;
        }
        for (Resource each = resource; each != null; each = each.parent()) {
            Integer mask = masks.get(each);
            if (mask != null && (mask & permission.bit()) != 0) {
                return true;
            }
        }
        return false;
    }
}
