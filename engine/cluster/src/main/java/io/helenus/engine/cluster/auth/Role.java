package io.helenus.engine.cluster.auth;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;

/// A role, without what it inherits. Its sets and its map are sorted.
///
/// @param id assigned by the catalog; a role that is dropped and created again has a new one
/// @param passwordHash a bcrypt hash; null if the role has no password
/// @param datacenters the data centres that the role may use; empty for all
/// @param cidrGroups the CIDR groups that the role may connect from; empty for any address
/// @param memberOf the roles that were granted to this one
/// @param grants the permissions that were granted to this role, for all of their resource
/// @param keyGrants the permissions that were granted for some partition keys only
/// @param attributes the values of `${attribute:name}` in such grants
public record Role(
        String name,
        long id,
        @Nullable String passwordHash,
        PasswordValidity validity,
        boolean canLogin,
        boolean superuser,
        Set<String> datacenters,
        Set<String> cidrGroups,
        Set<String> memberOf,
        Map<Resource, Set<Permission>> grants,
        Set<KeyGrant> keyGrants,
        Map<String, String> attributes) {
    public Role {
        keyGrants = Collections.unmodifiableSet(new TreeSet<>(keyGrants));
        attributes = Collections.unmodifiableMap(new TreeMap<>(attributes));
        datacenters = Collections.unmodifiableSet(new TreeSet<>(datacenters));
        cidrGroups = Collections.unmodifiableSet(new TreeSet<>(cidrGroups));
        memberOf = Collections.unmodifiableSet(new TreeSet<>(memberOf));
        grants = persistent(grants);
    }

    /// A role has a grant on each table and role that it has created, so a change must not copy them all.
    private static TreePMap<Resource, Set<Permission>> persistent(
            Map<Resource, Set<Permission>> grants) {
        return grants instanceof TreePMap<Resource, Set<Permission>> same
                ? same
                : TreePMap.from(grants);
    }

    /// A role without a password or any permission, which cannot log in.
    public static Role named(String name) {
        return new Role(
                name,
                0,
                null,
                PasswordValidity.UNLIMITED,
                false,
                false,
                Set.of(),
                Set.of(),
                Set.of(),
                Map.of(),
                Set.of(),
                Map.of());
    }

    public Role withPasswordHash(@Nullable String value) {
        return edited(draft -> draft.passwordHash = value);
    }

    public Role withValidity(PasswordValidity value) {
        return edited(draft -> draft.validity = value);
    }

    /// The hashes of the current password and of those in their overlap, even if the passwords have expired.
    public List<String> passwordHashesAt(long millis) {
        return Stream.concat(
                        Stream.ofNullable(passwordHash),
                        validity.overlappingAt(millis).stream()
                                .map(PasswordValidity.Replaced::hash))
                .toList();
    }

    public Role withLogin(boolean value) {
        return edited(draft -> draft.canLogin = value);
    }

    public Role withSuperuser(boolean value) {
        return edited(draft -> draft.superuser = value);
    }

    public Role withDatacenters(Set<String> value) {
        return edited(draft -> draft.datacenters = value);
    }

    public Role withCidrGroups(Set<String> value) {
        return edited(draft -> draft.cidrGroups = value);
    }

    public Role withAttributes(Map<String, String> value) {
        return edited(draft -> draft.attributes = value);
    }

    public Role withKeyGrants(Set<KeyGrant> value) {
        return edited(draft -> draft.keyGrants = value);
    }

    Role withId(long value) {
        return edited(draft -> draft.id = value);
    }

    Role withMemberOf(Set<String> value) {
        return edited(draft -> draft.memberOf = value);
    }

    Role withGrants(Map<Resource, Set<Permission>> value) {
        return edited(draft -> draft.grants = value);
    }

    /// @param permissions empty to remove the grant
    Role withGrant(Resource resource, Set<Permission> permissions) {
        var all = persistent(grants);
        return withGrants(
                permissions.isEmpty() ? all.minus(resource) : all.plus(resource, permissions));
    }

    private Role edited(Consumer<Draft> edit) {
        Draft draft = new Draft();
        edit.accept(draft);
        return new Role(
                name,
                draft.id,
                draft.passwordHash,
                draft.validity,
                draft.canLogin,
                draft.superuser,
                draft.datacenters,
                draft.cidrGroups,
                draft.memberOf,
                draft.grants,
                draft.keyGrants,
                draft.attributes);
    }

    /// A mutable copy of the components that can change.
    private final class Draft {
        long id = Role.this.id;
        @Nullable String passwordHash = Role.this.passwordHash;
        PasswordValidity validity = Role.this.validity;
        boolean canLogin = Role.this.canLogin;
        boolean superuser = Role.this.superuser;
        Set<String> datacenters = Role.this.datacenters;
        Set<String> cidrGroups = Role.this.cidrGroups;
        Set<String> memberOf = Role.this.memberOf;
        Map<Resource, Set<Permission>> grants = Role.this.grants;
        Set<KeyGrant> keyGrants = Role.this.keyGrants;
        Map<String, String> attributes = Role.this.attributes;
    }

    /// The permissions that were granted to this role on exactly this resource.
    public Set<Permission> grantedOn(Resource resource) {
        return grants.getOrDefault(resource, Set.of());
    }

    public List<KeyGrant> keyGrantsOn(Resource table) {
        return keyGrants.stream().filter(grant -> grant.table().equals(table)).toList();
    }

    /// All its grants, as listings show them.
    public SortedMap<Resource, List<ListedGrant>> listedGrants() {
        return listed(grants, keyGrants);
    }

    public List<ListedGrant> listedGrantsOn(Resource resource) {
        return listed(Map.of(resource, grantedOn(resource)), keyGrantsOn(resource))
                .getOrDefault(resource, List.of());
    }

    private static SortedMap<Resource, List<ListedGrant>> listed(
            Map<Resource, Set<Permission>> grants, Collection<KeyGrant> keyGrants) {
        SortedMap<Resource, List<ListedGrant>> all = new TreeMap<>();
        grants.forEach((resource, permissions) ->
                all.put(
                        resource,
                        permissions.stream()
                                .sorted()
                                .map(each -> new ListedGrant(each, null))
                                .collect(Collectors.toCollection(ArrayList::new))));
        for (KeyGrant grant : keyGrants) {
            all.computeIfAbsent(grant.table(), _ -> new ArrayList<>())
                    .add(new ListedGrant(grant.permission(), grant.keys()));
        }
        return all;
    }

    /// Leaves out the password hash, so that it reaches no log.
    @Override
    public String toString() {
        return "role " + name;
    }
}
