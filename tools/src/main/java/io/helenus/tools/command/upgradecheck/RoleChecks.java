package io.helenus.tools.command.upgradecheck;

import io.helenus.cql.ast.CqlStatement;
import io.helenus.cql.ast.Modification;
import io.helenus.cql.ast.QualifiedName;
import io.helenus.cql.ast.Select;
import io.helenus.cql.ast.Truncate;
import io.helenus.engine.cluster.auth.Resource;
import io.helenus.tools.command.upgradecheck.Catalog.Table;
import io.helenus.tools.lib.roles.RoleDefinition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Finds the roles that lose access when the nodes begin to enforce the rules that release 1.3 has only stored.
///
/// @param roles by name
record RoleChecks(
        ClusterFacts cluster,
        Catalog catalog,
        Map<String, RoleDefinition> roles,
        Findings findings) {
    void run() {
        boolean enforcesGrants = cluster.anyNode(node -> node.beginsToEnforce("authorizer"));
        for (RoleDefinition role : roles.values()) {
            List<RoleDefinition> held = withInherited(role);
            if (role.canLogin() && held.stream().noneMatch(RoleDefinition::isSuperuser)) {
                checkLimits(role);
                if (enforcesGrants) {
                    checkGrants(role.name(), held);
                }
            }
        }
    }

    private List<RoleDefinition> withInherited(RoleDefinition role) {
        List<RoleDefinition> held = new ArrayList<>(List.of(role));
        for (int i = 0; i < held.size(); i++) {
            for (String name : held.get(i).grants().memberOf()) {
                RoleDefinition granted = roles.get(name);
                if (granted != null && !held.contains(granted)) {
                    held.add(granted);
                }
            }
        }
        return held;
    }

    private void checkLimits(RoleDefinition role) {
        findings.addIf(
                !role.datacenters().isEmpty()
                        && cluster.anyNode(node -> node.beginsToEnforce("network_authorizer")),
                Break.ACCESS_LIMITS,
                "%s is limited to the data centres %s".formatted(role.name(), role.datacenters()));
        findings.addIf(
                !role.cidrGroups().isEmpty() && cluster.anyNode(RoleChecks::beginsToEnforceCidrs),
                Break.ACCESS_LIMITS,
                "%s is limited to the CIDR groups %s".formatted(role.name(), role.cidrGroups()));
    }

    private static boolean beginsToEnforceCidrs(NodeFacts node) {
        return node.isDefault("cidr_authorizer.parameters.cidr_authorizer_mode")
                && (node.beginsToEnforce("cidr_authorizer")
                        || node.text("cidr_authorizer.class_name")
                                .equals("CassandraCIDRAuthorizer"));
    }

    private void checkGrants(String role, List<RoleDefinition> held) {
        if (held.stream().allMatch(each -> each.grants().permissions().isEmpty())) {
            findings.add(Break.MISSING_GRANTS, role + " has no permissions");
        } else {
            findings.add(Break.PERMISSIONS, role);
        }
        for (RecordedStatement recorded : cluster.statements()) {
            if (!recorded.role().equals(role)) {
                continue;
            }
            for (CqlStatement statement : recorded.parts()) {
                switch (statement) {
                    case Select select ->
                            require(held, "SELECT", baseOf(recorded.resolve(select.table())));
                    case Modification write ->
                            checkWrite(held, write, recorded.resolve(write.table()));
                    case Truncate(QualifiedName table) ->
                            require(held, "MODIFY", recorded.resolve(table));
                    default -> {}
                }
            }
        }
    }

    /// A condition reads the table, and so does the update of a view.
    private void checkWrite(List<RoleDefinition> held, Modification write, QualifiedName name) {
        List<Table> views =
                catalog.tables().values().stream()
                        .filter(each -> name.equals(each.base()))
                        .toList();
        require(held, "MODIFY", name);
        views.forEach(view -> require(held, "MODIFY", view.name()));
        if (RecordedStatement.isConditional(write) || !views.isEmpty()) {
            require(held, "SELECT", name);
        }
    }

    private QualifiedName baseOf(QualifiedName name) {
        Table table = catalog.tables().get(name);
        return table == null || table.base() == null ? name : table.base();
    }

    /// @param held a role, followed by those that it inherits
    private void require(List<RoleDefinition> held, String permission, QualifiedName name) {
        Table table = catalog.tables().get(name);
        if (table == null) {
            return; // dropped, or a system table
        }
        Resource needed = Resource.table(table.keyspace(), name.name().text());
        findings.addIf(
                held.stream()
                        .flatMap(role -> role.grants().permissions().entrySet().stream())
                        .noneMatch(grant ->
                                grant.getKey().covers(needed)
                                        && grant.getValue().contains(permission)),
                Break.MISSING_GRANTS,
                "%s lacks %s on %s, which it uses"
                        .formatted(held.getFirst().name(), permission, name));
    }
}
