package io.helenus.tools.command.backup;

import com.datastax.oss.driver.api.core.cql.Row;
import io.helenus.cql.CqlWords;
import io.helenus.engine.backup.BackupException;
import io.helenus.engine.cluster.auth.ListedGrant;
import io.helenus.engine.cluster.auth.Permission;
import io.helenus.engine.cluster.auth.Resource;
import io.helenus.engine.cluster.auth.Role;
import io.helenus.engine.cluster.auth.RoleCatalog;
import io.helenus.engine.schema.TableSchema;
import io.helenus.engine.util.json.Json;
import io.helenus.tools.lib.admin.AdminClient;
import io.helenus.tools.lib.roles.Grants;
import io.helenus.tools.lib.roles.RoleDefinition;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// The last step of a restore: the source's roles and `ALTER SYSTEM` settings. By default only a new cluster gets them. Any
/// other has made its own decisions about access, and a source cannot tell which of its grants were revoked since.
///
/// @param problems that the restore has met so far; receives more
record AccessRestore(
        RestoreOptions options,
        TargetCluster cluster,
        AdminClient admin,
        PrintWriter out,
        List<String> problems) {

    enum Mode {
        /// Neither roles nor settings, and no word about them.
        REHEARSAL,
        WITHOUT_ROLES,
        DEFAULT,
        /// Also into a cluster that is not new.
        WITH_ROLES
    }

    /// @param hasHistory whether the target is the source's own cluster, or may have dropped a role
    /// @param keys the source from which a node is to restore access keys; null if there are none besides those in `roles`
    record Source(
            RoleCatalog roles,
            Map<String, String> settings,
            boolean hasHistory,
            Json.@Nullable Members keys) {}

    /// Throws if the restore has met a problem. The roles come after the tables, so that applications cannot log in to a
    /// half-restored cluster, and the settings last, so that no guardrail refuses a part of the restore.
    ///
    /// @param tables that were restored
    /// @param hasBegun whether an earlier run may have begun this restore, even without `--resume`
    /// @return the number of restored roles
    int run(Source source, List<TableSchema> tables, boolean hasBegun)
            throws IOException, InterruptedException {
        Mode mode = options.access();
        boolean isWhole = mode != Mode.REHEARSAL && options.selection().isAll();
        Optional<Map<String, RoleDefinition>> existing =
                isWhole ? cluster.roles() : Optional.empty();
        boolean isWanted =
                isWhole
                        && (mode == Mode.WITH_ROLES
                                || (!source.hasHistory()
                                        && existing.filter(AccessRestore::areOperators)
                                                .isPresent()));
        boolean withRoles = isWanted && mode != Mode.WITHOUT_ROLES;
        if (withRoles) {
            restoreRoles(source, existing.orElse(Map.of()));
        } else if (mode == Mode.DEFAULT && !source.roles().isEmpty()) {
            out.println(
                    "Roles, permissions and service levels were not restored: the cluster keeps its own");
            existing.ifPresent(roles -> reportMissingRoles(source.roles(), roles.keySet()));
            reportGrants(source.roles(), tables);
            if (isWhole
                    && !source.hasHistory()
                    && (hasBegun || options.resume())
                    && existing.orElse(Map.of()).values().stream()
                            .anyMatch(role -> isRoleOf(source.roles(), role))) {
                problems.add(
                        "Roles and settings: an earlier run may have restored only some of them. Add --roles to complete them, or --no-roles to leave them as they are");
            }
        }
        if (isWhole) {
            try {
                new SettingsRestore(cluster, out, problems).run(source.settings(), isWanted);
            } catch (IOException e) {
                problems.add("Settings: " + BackupException.describe(e));
            }
        }
        out.flush();
        if (!problems.isEmpty()) {
            if (withRoles && mode == Mode.DEFAULT && !source.roles().isEmpty()) {
                problems.add("The cluster has roles now, so a repeated restore also needs --roles");
            }
            throw new BackupException(
                    "Everything was restored except:%n%s"
                            .formatted(String.join(System.lineSeparator(), problems)));
        }
        return withRoles ? source.roles().roles().size() : 0;
    }

    private void restoreRoles(Source source, Map<String, RoleDefinition> existing) {
        try {
            // The server warns of each grant that a role has already.
            new RoleRestore(cluster.quiet(), admin, problems)
                    .run(
                            source.roles(),
                            existing,
                            source.keys(),
                            warning -> cluster.warnings().println("Warning: " + warning));
        } catch (IOException e) {
            problems.add("Roles: " + BackupException.describe(e));
        }
    }

    private void reportMissingRoles(RoleCatalog roles, Set<String> existing) {
        Set<String> missing = new TreeSet<>(roles.roles().keySet());
        missing.removeAll(existing);
        if (!missing.isEmpty()) {
            out.println(
                    "Only the source has the roles %s. --roles restores them, and also every grant that was revoked since"
                            .formatted(String.join(", ", missing)));
        }
    }

    /// `DROP` removes the grants on a keyspace or table. Only the operator knows whether they had been revoked before that.
    private void reportGrants(RoleCatalog roles, List<TableSchema> tables) throws IOException {
        List<String> statements = new ArrayList<>();
        for (Role role : roles.roles().values()) {
            Grants missing = new Grants(role.name());
            for (Map.Entry<Resource, List<ListedGrant>> grant : role.listedGrants().entrySet()) {
                Resource resource = grant.getKey();
                if (tables.stream().noneMatch(table -> concerns(resource, table))) {
                    continue;
                }
                String list =
                        "LIST ALL PERMISSIONS ON %s OF %s"
                                .formatted(Grants.cql(resource), CqlWords.string(role.name()));
                Set<String> held = cluster.texts(list, "permission");
                grant.getValue().stream()
                        .filter(each -> held != null && !held.contains(each.text()))
                        .forEach(each -> missing.permit(resource, each.text()));
            }
            statements.addAll(missing.statements(true));
        }
        print(
                out,
                "The source had these grants on the restored tables. Run those that still apply:",
                statements);
    }

    private static boolean concerns(Resource resource, TableSchema table) {
        return resource.keyspace().equals(table.keyspace())
                && (resource.kind() != Resource.Kind.TABLE || resource.name().equals(table.name()));
    }

    /// True also if the session may not read the count.
    boolean mayHaveDroppedRole() throws IOException {
        List<Row> count =
                cluster.rows(
                        "SELECT value FROM system_views.metrics WHERE name = 'helenus_dropped_roles'");
        return count == null || count.isEmpty() || count.getFirst().getDouble(0) > 0;
    }

    /// Whether each role is a superuser or can only read metrics, like the one that the Helm chart creates in a new cluster.
    private static boolean areOperators(Map<String, RoleDefinition> roles) {
        var metrics = Map.of(Resource.ALL_MBEANS, Set.of(Permission.SELECT.name()));
        return roles.values().stream()
                .allMatch(role ->
                        role.isSuperuser()
                                || (role.grants().memberOf().isEmpty()
                                        && role.grants().permissions().equals(metrics)));
    }

    /// Whether the source has this role, other than as a superuser, with the same salted hash or none.
    private static boolean isRoleOf(RoleCatalog source, RoleDefinition existing) {
        Role role = source.role(existing.name());
        String hash = existing.passwordHash();
        return role != null
                && !role.superuser()
                && (hash.equals(Objects.requireNonNullElse(role.passwordHash(), ""))
                        || role.validity().replaced().stream()
                                .anyMatch(earlier -> earlier.hash().equals(hash)));
    }

    static void print(PrintWriter out, String heading, List<String> statements) {
        if (!statements.isEmpty()) {
            out.println(heading);
            statements.forEach(statement -> out.println("  " + statement + ";"));
        }
    }
}
