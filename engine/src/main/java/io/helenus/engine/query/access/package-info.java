/// Authorization of statements, and the statements about roles. Error texts and the order of checks are Cassandra's;
/// `tools/manual/cql/roles.md` has the rules. Any thread.
///
/// | class | job |
/// |---|---|
/// | `Requirement` | the permissions that a bound statement needs |
/// | `DataPermissions` | the requirements of SELECT, INSERT, UPDATE, DELETE and TRUNCATE |
/// | `SchemaPermissions` | the permissions that DDL needs |
/// | `RoleStatements` | executes the statements about roles; the entry point for the next four |
/// | `Caller` | the client of such a statement, with its rights in one catalog |
/// | `RolePlanner` | checks CREATE, ALTER and DROP ROLE, role membership and identities, and computes their changes |
/// | `GrantPlanner` | does the same for GRANT and REVOKE of permissions |
/// | `RoleListings` | LIST ROLES, USERS and PERMISSIONS |
/// | `Grants` | converts permissions and resources from the syntax tree |
///
/// A requirement is computed when a statement is bound, and checked against the current catalog at every execution,
/// which includes every page. DDL and role changes are checked again when they are planned for the metadata log, because
/// the schema or the roles may have changed in between.
@NullMarked
package io.helenus.engine.query.access;

import org.jspecify.annotations.NullMarked;
