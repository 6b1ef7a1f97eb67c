package io.helenus.engine.query.access;

import io.helenus.engine.cluster.auth.Authorizer;
import io.helenus.engine.cluster.auth.Permission;
import io.helenus.engine.cluster.auth.Resource;
import io.helenus.engine.cluster.auth.RoleCatalog;
import io.helenus.engine.schema.Schema;
import org.jspecify.annotations.Nullable;

/// The client of a role statement, with its rights in one catalog.
///
/// @param name its role; null for a caller inside the process, which counts as a superuser
/// @param checksPermissions false with `AllowAllAuthorizer`
record Caller(@Nullable String name, RoleCatalog catalog, boolean checksPermissions) {
    boolean isSuperuser() {
        return name == null || catalog.access(name).isSuperuser();
    }

    /// Whether the role is the caller's own, or granted to it.
    boolean isMemberOf(String role) {
        return name != null && catalog.withInherited(name).containsKey(role);
    }

    /// Whether the catalog gives the caller a permission, whatever the authorizer is.
    boolean holds(Permission permission, Resource resource) {
        return name == null || catalog.access(name).has(permission, resource);
    }

    boolean may(Permission permission, Resource resource) {
        return !checksPermissions || holds(permission, resource);
    }

    /// The check for managing a role. Its error does not reveal whether the role exists.
    void require(Permission permission, Resource resource) {
        if (!may(permission, resource)) {
            throw Authorizer.unauthorized(
                    "User %s does not have sufficient privileges to perform the requested operation"
                            .formatted(name));
        }
    }

    void requireSuperuser(String message) {
        if (!isSuperuser()) {
            throw Authorizer.unauthorized(message);
        }
    }

    boolean exists(Resource resource, Schema schema) {
        return resource.kind() == Resource.Kind.ROLE
                ? catalog.role(resource.name()) != null
                : resource.existsIn(schema);
    }
}
