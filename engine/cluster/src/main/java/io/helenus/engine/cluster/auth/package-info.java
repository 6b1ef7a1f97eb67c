/// Roles and permissions: the model that the metadata log stores, and the checks against it. The values are immutable,
/// and any thread may call the checks. Only `PasswordHashes` and `PasswordPolicy` block.
///
/// | class | job |
/// |---|---|
/// | `RoleCatalog` | all roles, certificate identities and CIDR groups at one epoch; part of the cluster state |
/// | `RoleReferences` | the catalog's reverse indexes, so that a drop visits only the grants, members and keys that it removes |
/// | `Role` | one role with its password hash, memberships and direct grants |
/// | `RoleChange` | one change of the catalog, as the metadata log stores it |
/// | `Resource`, `Permission` | what a grant is about, and what it allows |
/// | `KeyGrant`, `KeyPattern` | a grant that is limited to partition keys, and the keys that it names |
/// | `AttributeScopes` | which limited grants an attribute fills |
/// | `KeyLimit` | the keys of one table that a client may read or write; the only place where keys are checked |
/// | `Claims` | the claims of a client's token |
/// | `ListedGrant` | a whole or limited grant as text, for listings and for the tools that copy roles |
/// | `RoleAccess` | the effective permissions of a role, inherited ones included |
/// | `PagingKey` | the secret that keeps masked primary keys unreadable in paging states |
/// | `AccessKey` | a role's id and secret for signing requests to the DynamoDB API |
/// | `Cidr` | a block of IP addresses |
/// | `Roles` | the current catalog of a running node, and how to change it; implemented in `service` |
/// | `Authorizer`, `AuthorizerOptions` | the checks that this node's settings ask for |
/// | `PasswordHashes` | bcrypt |
/// | `TrivialPasswords` | the passwords that are refused without a policy |
/// | `PasswordValidity`, `Expiry` | when passwords expire, and the replaced passwords of a rotation |
/// | `PasswordPolicy` | checks and generates new passwords |
/// | `AuthTables` | the read-only tables of `system_auth` |
///
/// There is no cache with a validity period. A check reads the current catalog, which computes the `RoleAccess` of a
/// role on first use; a change produces a new catalog. The role statements and the permissions that each statement
/// needs are in [io.helenus.engine.query.access]; the stored format is in [io.helenus.engine.cluster].
///
/// # Grants that are limited to partition keys
///
/// These are stored apart from whole grants, and `RoleAccess.has`, `Authorizer.allows` and `Authorizer.require` ignore them. So code
/// that does not know about keys treats a limited grant as no grant. A path that can name all partitions of a request before it reads
/// or writes opts in: it gets the `KeyLimit` from `Authorizer.keyLimit`, and passes it each key. Results are never filtered, so
/// counts, paging positions and errors cannot depend on another partition.
///
/// A limit applies to the first column of the base table's partition key. A view can be read only if that column is in its
/// own partition key.
@NullMarked
package io.helenus.engine.cluster.auth;

import org.jspecify.annotations.NullMarked;
